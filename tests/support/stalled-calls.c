/*
 * Preloaded into a member (stalled-calls.ts). The file that STALL_FILE names has an operation, a delay in milliseconds and
 * a part of a path. Each such call takes that much longer, or waits until the file is removed if the delay is negative.
 * A call that waits creates the same name with ".hit".
 */
#define _GNU_SOURCE
#include <dirent.h>
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

static int open_directly(const char *name, int flags, int mode) {
  return syscall(SYS_openat, AT_FDCWD, name, flags, mode);
}

/* `name` is NULL for a call on the descriptor `fd`. */
static long delay_ms(const char *operation, const char *name, int fd) {
  const char *control = getenv("STALL_FILE");
  int file = control == NULL ? -1 : open_directly(control, O_RDONLY | O_CLOEXEC, 0);
  if (file < 0) return 0;
  char text[600] = "", wanted[16], part[512], link[32], found[1024] = "";
  long ms;
  ssize_t length = read(file, text, sizeof text - 1);
  close(file);
  if (length <= 0 || sscanf(text, "%15s %ld %511[^\n]", wanted, &ms, part) != 3) return 0;
  if (strcmp(wanted, operation) != 0) return 0;
  snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
  if (name == NULL && readlink(link, found, sizeof found - 1) < 0) return 0;
  if (strstr(name == NULL ? found : name, part) == NULL) return 0;
  snprintf(found, sizeof found, "%s.hit", control);
  close(open_directly(found, O_WRONLY | O_CREAT | O_CLOEXEC, 0644));
  return ms;
}

static void stall(const char *operation, const char *name, int fd) {
  int before = errno;
  long ms;
  while ((ms = delay_ms(operation, name, fd)) < 0) usleep(20000);
  if (ms > 0) usleep(ms * 1000);
  errno = before;
}

int open64(const char *name, int flags, ...) {
  va_list rest;
  va_start(rest, flags);
  int mode = va_arg(rest, int);
  va_end(rest);
  stall("open", name, -1);
  return open_directly(name, flags, mode);
}

ssize_t pread64(int fd, void *bytes, size_t count, off64_t at) {
  stall("read", NULL, fd);
  return syscall(SYS_pread64, fd, bytes, count, at);
}

ssize_t pwrite64(int fd, const void *bytes, size_t count, off64_t at) {
  stall("write", NULL, fd);
  return syscall(SYS_pwrite64, fd, bytes, count, at);
}

int fsync(int fd) {
  stall("sync", NULL, fd);
  return syscall(SYS_fsync, fd);
}

int fdatasync(int fd) {
  stall("sync", NULL, fd);
  return syscall(SYS_fdatasync, fd);
}

int ftruncate64(int fd, off64_t bytes) {
  stall("resize", NULL, fd);
  return syscall(SYS_ftruncate, fd, bytes);
}

int rename(const char *from, const char *to) {
  stall("rename", to, -1);
  return syscall(SYS_renameat2, AT_FDCWD, from, AT_FDCWD, to, 0);
}

int unlink(const char *name) {
  stall("remove", name, -1);
  return syscall(SYS_unlinkat, AT_FDCWD, name, 0);
}

/* Java's File.delete. */
int remove(const char *name) {
  if (unlink(name) == 0) return 0;
  return errno == EISDIR ? rmdir(name) : -1;
}

int scandir64(const char *name, struct dirent64 ***list, int (*filter)(const struct dirent64 *),
              int (*compare)(const struct dirent64 **, const struct dirent64 **)) {
  stall("list", name, -1);
  return ((typeof(scandir64) *)dlsym(RTLD_NEXT, "scandir64"))(name, list, filter, compare);
}

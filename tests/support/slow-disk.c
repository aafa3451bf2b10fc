/*
 * Preloaded into a member (slow-disk.ts). Each durable write waits for the milliseconds in the file that DISK_DELAY_FILE
 * names, or for as long as these are negative. Apache's server makes its log durable with fdatasync, and ours with O_DSYNC.
 */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

static long delay_ms(void) {
  const char *name = getenv("DISK_DELAY_FILE");
  FILE *file = name == NULL ? NULL : fopen(name, "re");
  if (file == NULL) return 0;
  long ms = 0;
  if (fscanf(file, "%ld", &ms) != 1) ms = 0;
  fclose(file);
  return ms;
}

static void wait_for_disk(void) {
  long ms;
  while ((ms = delay_ms()) < 0) usleep(50000);
  struct timespec left = {ms / 1000, ms % 1000 * 1000000};
  while (ms > 0 && nanosleep(&left, &left) != 0 && errno == EINTR) continue;
}

int fdatasync(int fd) {
  wait_for_disk();
  return syscall(SYS_fdatasync, fd);
}

ssize_t pwrite64(int fd, const void *bytes, size_t count, off64_t at) {
  int flags = fcntl(fd, F_GETFL);
  if (flags != -1 && (flags & O_DSYNC) != 0) wait_for_disk();
  return syscall(SYS_pwrite64, fd, bytes, count, at);
}

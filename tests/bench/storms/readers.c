/*
 * readers PORT SESSIONS OUTSTANDING TIMEOUT_MS PATH VALUE_BYTES
 *
 * Sessions on 127.0.0.1 that read one znode without a pause. Once all are connected, it prints the totals of reads
 * and of lost connections ten times a second. It exits with its parent, by SIGPIPE.
 */
#include <arpa/inet.h>
#include <err.h>
#include <netinet/tcp.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <time.h>
#include <unistd.h>

enum { HELLO_BYTES = 49, GREETING_BYTES = 41, REPLY_OVERHEAD = 92, GET_DATA = 4, GROUP = 48, EVENTS = 512 };

struct reader {
  int fd;
  /* All replies have one length, so counting bytes is enough. */
  long partial_bytes;
  long heard_ms;
};

static long reads, lost;

static long now_ms(void) {
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  return now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

static void write_int(char *target, int value) {
  uint32_t bytes = htonl(value);
  memcpy(target, &bytes, 4);
}

static void lose(struct reader *reader) {
  close(reader->fd);
  reader->fd = -1;
  lost++;
}

static void open_sessions(struct reader *readers, int count, int port, int timeout_ms) {
  struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(port), .sin_addr = {htonl(INADDR_LOOPBACK)}};
  char hello[HELLO_BYTES] = {0}, greeting[GREETING_BYTES];
  write_int(hello, HELLO_BYTES - 4);
  write_int(hello + 16, timeout_ms);
  write_int(hello + 28, 16);
  for (int index = 0; index < count; index++) {
    int fd = readers[index].fd = socket(AF_INET, SOCK_STREAM, 0);
    if (fd < 0 || connect(fd, (struct sockaddr *)&address, sizeof address) != 0) err(1, "connect");
    setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &(int){1}, sizeof(int));
    send(fd, hello, HELLO_BYTES, MSG_NOSIGNAL);
  }
  for (int index = 0; index < count; index++)
    if (recv(readers[index].fd, greeting, GREETING_BYTES, MSG_WAITALL) != GREETING_BYTES) errx(1, "a session was refused");
}

int main(int argc, char **argv) {
  if (argc != 7) errx(2, "usage: readers PORT SESSIONS OUTSTANDING TIMEOUT_MS PATH VALUE_BYTES");
  int count = atoi(argv[2]), outstanding = atoi(argv[3]), timeout_ms = atoi(argv[4]), path_bytes = strlen(argv[5]);
  int request_bytes = 17 + path_bytes, reply_bytes = REPLY_OVERHEAD + atoi(argv[6]), epoll = epoll_create1(0);
  char *requests = calloc(outstanding, request_bytes), *input = calloc(outstanding, reply_bytes);
  for (char *at = requests; at < requests + outstanding * request_bytes; at += request_bytes) {
    write_int(at, request_bytes - 4);
    write_int(at + 4, 1);
    write_int(at + 8, GET_DATA);
    write_int(at + 12, path_bytes);
    memcpy(at + 16, argv[5], path_bytes);
  }
  struct reader *readers = calloc(count, sizeof *readers);
  for (int from = 0; from < count; from += GROUP)
    open_sessions(readers + from, count - from < GROUP ? count - from : GROUP, atoi(argv[1]), timeout_ms);
  for (struct reader *reader = readers; reader < readers + count; reader++) {
    reader->heard_ms = now_ms();
    epoll_ctl(epoll, EPOLL_CTL_ADD, reader->fd, &(struct epoll_event){.events = EPOLLIN, .data.ptr = reader});
    send(reader->fd, requests, outstanding * request_bytes, MSG_NOSIGNAL);
  }
  for (long printed_ms = 0;;) {
    struct epoll_event events[EVENTS];
    int ready = epoll_wait(epoll, events, EVENTS, 100);
    long now = now_ms();
    for (int index = 0; index < ready; index++) {
      struct reader *reader = events[index].data.ptr;
      long size = recv(reader->fd, input, outstanding * reply_bytes, 0);
      if (size <= 0) {
        lose(reader);
        continue;
      }
      long replies = (reader->partial_bytes + size) / reply_bytes;
      reader->partial_bytes = (reader->partial_bytes + size) % reply_bytes;
      reader->heard_ms = now;
      reads += replies;
      if (replies > 0) send(reader->fd, requests, replies * request_bytes, MSG_NOSIGNAL);
    }
    /* Replies collect meanwhile, so the member does not pay for waking this process with each one. */
    if (ready < count / 20) usleep(200);
    if (now - printed_ms < 100) continue;
    for (struct reader *reader = readers; reader < readers + count; reader++)
      if (reader->fd >= 0 && now - reader->heard_ms > timeout_ms * 2 / 3) lose(reader);
    printf("%ld %ld\n", reads, lost);
    fflush(stdout);
    printed_ms = now;
  }
}

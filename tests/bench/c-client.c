/*
 * Load from Apache's C client, which sends each request by itself. With THREADED, the library runs two threads for each
 * connection. Without it, one event loop serves all connections.
 *   c-client create|set|get|mix CONNECTIONS OUTSTANDING PORT...
 * For each line on standard input it prints the answers since the last line, and their p50 and p99 in ms where one request is
 * outstanding. At the end of the input it prints how many requests each connection has sent. A wrong answer ends it with code 1.
 */
#include <poll.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>
#include <zookeeper/zookeeper.h>

enum { value_bytes = 1024, nodes = 1000, connections_max = 64, samples_max = 1 << 22 };

struct connection {
  zhandle_t *handle;
  atomic_int sent;
  /* Answers for which the event loop has yet to send a new request. */
  int due;
};

static struct connection connections[connections_max];
static char workload, value[value_bytes];
static atomic_int answers, in_flight, stopping;
static int is_timed;
static double sent_ms, samples[samples_max];

static double now_ms(void) {
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  return now.tv_sec * 1e3 + now.tv_nsec / 1e6;
}

static void require(int code) {
  if (code == ZOK) return;
  fprintf(stderr, "a request failed: %s\n", zerror(code));
  _exit(1);
}

static void ask(struct connection *connection);

static void answered(int code, const void *connection) {
  require(code);
  if (is_timed && answers < samples_max) samples[answers] = now_ms() - sent_ms;
  answers += 1;
  if (stopping) in_flight -= 1;
#ifdef THREADED
  else ask((struct connection *)connection);
#else
  else ((struct connection *)connection)->due += 1;
#endif
}

static void created(int code, const char *path, const void *connection) { answered(code, connection); }
static void written(int code, const struct Stat *stat, const void *connection) { answered(code, connection); }
static void got(int code, const char *data, int length, const struct Stat *stat, const void *connection) {
  answered(code == ZOK && length != value_bytes ? ZMARSHALLINGERROR : code, connection);
}

static void ask(struct connection *connection) {
  int number = connection->sent++, index = connection - connections;
  zhandle_t *handle = connection->handle;
  char path[64];
  if (workload == 'c') sprintf(path, "/bench/c%d/x%08d", index, number);
  else sprintf(path, "/bench/c%d/n%08d", index, number % nodes);
  if (is_timed) sent_ms = now_ms();
  if (workload == 'c')
    require(zoo_acreate(handle, path, value, value_bytes, &ZOO_OPEN_ACL_UNSAFE, 0, created, connection));
  /* With a fixed pattern, all connections would write at the same time and share one log write. */
  else if (workload == 'g' || (workload == 'm' && random() % 10 < 7))
    require(zoo_aget(handle, path, 0, got, connection));
  else
    require(zoo_aset(handle, path, value, value_bytes, -1, written, connection));
}

#ifdef THREADED
static int turn(int count) {
  if (stopping || in_flight == 0) usleep(1000);
  return 1;
}
#else
/* Runs one turn of the event loop. Returns whether standard input is readable. */
static int turn(int count) {
  struct pollfd sockets[connections_max + 1];
  sockets[count] = (struct pollfd){ stopping ? -1 : STDIN_FILENO, POLLIN };
  for (int index = 0; index < count; index += 1) {
    struct timeval unused;
    int interest;
    require(zookeeper_interest(connections[index].handle, &sockets[index].fd, &interest, &unused));
    sockets[index].events = POLLIN | (interest & ZOOKEEPER_WRITE ? POLLOUT : 0);
  }
  poll(sockets, count + 1, 10);
  for (int index = 0; index < count; index += 1) {
    int ready = sockets[index].revents;
    int events = (ready & ~POLLOUT ? ZOOKEEPER_READ : 0) | (ready & POLLOUT ? ZOOKEEPER_WRITE : 0);
    if (events != 0) zookeeper_process(connections[index].handle, events);
  }
  for (struct connection *one = connections; one < connections + count; one += 1)
    for (; one->due > 0; one->due -= 1) ask(one);
  return sockets[count].revents != 0;
}
#endif

static int next_line(int count) {
  char line;
  while (!turn(count)) continue;
  return read(STDIN_FILENO, &line, 1) == 1;
}

static int ascending(const void *left, const void *right) {
  return (*(double *)left > *(double *)right) - (*(double *)left < *(double *)right);
}

static void report(int from, int to) {
  int count = is_timed && to < samples_max ? to - from : 0;
  double *own = count == 0 ? samples : samples + from;
  qsort(own, count, sizeof *own, ascending);
  printf("%d %f %f\n", to - from, own[count / 2], own[(int)(count * 0.99)]);
  fflush(stdout);
}

int main(int argc, char **argv) {
  int count = atoi(argv[2]), outstanding = atoi(argv[3]);
  workload = argv[1][0];
  is_timed = count * outstanding == 1;
  memset(value, 'v', value_bytes);
  zoo_set_debug_level(ZOO_LOG_LEVEL_ERROR);
  for (int index = 0; index < count; index += 1) {
    char address[32];
    sprintf(address, "127.0.0.1:%s", argv[4 + index % (argc - 4)]);
    connections[index].handle = zookeeper_init(address, NULL, 40000, NULL, NULL, 0);
    while (zoo_state(connections[index].handle) != ZOO_CONNECTED_STATE) turn(index + 1);
  }
  in_flight = count * outstanding;
  for (int index = 0; index < count * outstanding; index += 1) ask(&connections[index % count]);
  for (int from = 0, to; next_line(count); from = to) report(from, to = answers);
  stopping = 1;
  while (in_flight > 0) turn(count);
  for (int index = 0; index < count; index += 1) {
    printf("%d ", connections[index].sent);
    zookeeper_close(connections[index].handle);
  }
  puts("");
}

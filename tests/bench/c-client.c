/*
 * Load from Apache's C client, which sends each request by itself.
 *   c-client create|set|get|mix CONNECTIONS OUTSTANDING PORT...
 * For each line on standard input it prints the answers since the last line, and their p50 and p99 in ms where one request is
 * outstanding. At the end of the input it prints how many requests each connection has sent. A wrong answer ends it with code 1.
 */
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
  else ask((struct connection *)connection);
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
  else if (workload == 'g' || (workload == 'm' && number * 7 % 10 < 7))
    require(zoo_aget(handle, path, 0, got, connection));
  else
    require(zoo_aset(handle, path, value, value_bytes, -1, written, connection));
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
  in_flight = count * outstanding;
  is_timed = in_flight == 1;
  memset(value, 'v', value_bytes);
  zoo_set_debug_level(ZOO_LOG_LEVEL_ERROR);
  for (int index = 0; index < count; index += 1) {
    char address[32];
    sprintf(address, "127.0.0.1:%s", argv[4 + index % (argc - 4)]);
    connections[index].handle = zookeeper_init(address, NULL, 40000, NULL, NULL, 0);
    require(zoo_exists(connections[index].handle, "/bench", 0, NULL));
  }
  for (int index = 0; index < count * outstanding; index += 1) ask(&connections[index % count]);
  for (int from = 0, to; getchar() != EOF; from = to) report(from, to = answers);
  stopping = 1;
  while (in_flight > 0) usleep(1000);
  for (int index = 0; index < count; index += 1) {
    printf("%d ", connections[index].sent);
    zookeeper_close(connections[index].handle);
  }
  puts("");
}

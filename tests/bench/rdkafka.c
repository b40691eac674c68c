/* Times librdkafka's own crc32 partitioner on fixed keys: a name and nanoseconds a line.
 * The keys are those of tests/bench/src/lib.rs. */
#include <librdkafka/rdkafka.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

#define COUNT 100000
static volatile long sink;

static double now_ns(void) {
  struct timespec t;
  clock_gettime(CLOCK_MONOTONIC, &t);
  return t.tv_sec * 1e9 + t.tv_nsec;
}

static long place(const char *keys, int length) {
  long sum = 0;
  for (int i = 0; i < COUNT; i++)
    sum += rd_kafka_msg_partitioner_consistent(NULL, keys + (size_t)i * length, length, 48, NULL, NULL);
  return sum;
}

int main(void) {
  int lengths[] = {8, 16, 32, 64};
  // Twenty passes, as on the native side.
  for (int l = 0; l < 20 * 4; l++) {
    int length = lengths[l % 4];
    char *keys = malloc((size_t)COUNT * length);
    long long x = 88172645463325252LL;
    for (size_t i = 0; i < (size_t)COUNT * length; i++) {
      x ^= (long long)((unsigned long long)x << 13);
      x ^= (long long)((unsigned long long)x >> 7);
      x ^= (long long)((unsigned long long)x << 17);
      keys[i] = (char)('a' + ((x % 26) + 26) % 26);
    }
    double end = now_ns() + 1e8, best = 0;
    do {
      double start = now_ns();
      sink += place(keys, length);
      double round = (now_ns() - start) / COUNT;
      if (best == 0 || round < best) best = round;
    } while (now_ns() < end);
    printf("crc32/%d %.2f\n", length, best);
    free(keys);
  }
  return 0;
}

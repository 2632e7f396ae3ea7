/* Copyright 2026 robot_swarm_orch contributors
 * SPDX-License-Identifier: Apache-2.0
 *
 * With LD_PRELOAD, gives the processes of one test machine a wall clock of their own. Linux has no
 * namespace for it. The clock is the real one plus the nanoseconds in the file $CLOCK_OFFSET.
 *
 * Unlike with libfaketime, all processes see a step at once, and a step back prolongs the waits
 * that have a deadline on the wall clock, as the kernel does.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <semaphore.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

#define NS 1000000000LL
#define COND_IS_MONOTONIC 2 /* a flag of glibc's */

static int (*real_gettime)(clockid_t, struct timespec *);
static const volatile int64_t *offset_ns;

__attribute__((constructor)) static void open_clock(void) {
  int file = open(getenv("CLOCK_OFFSET"), O_RDONLY);
  offset_ns = mmap(NULL, sizeof *offset_ns, PROT_READ, MAP_SHARED, file, 0);
  if (offset_ns == MAP_FAILED) abort();
  close(file);
  real_gettime = dlsym(RTLD_NEXT, "clock_gettime");
}

static struct timespec shifted(const struct timespec *moment, int64_t by_ns) {
  int64_t ns = moment->tv_nsec + by_ns % NS + NS;
  return (struct timespec){moment->tv_sec + by_ns / NS - 1 + ns / NS, ns % NS};
}

int clock_gettime(clockid_t clock, struct timespec *now) {
  if (!real_gettime) open_clock();
  int result = real_gettime(clock, now);
  if (clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE) *now = shifted(now, *offset_ns);
  return result;
}

int gettimeofday(struct timeval *now, void *zone) {
  struct timespec exact;
  clock_gettime(CLOCK_REALTIME, &exact);
  *now = (struct timeval){exact.tv_sec, exact.tv_nsec / 1000};
  return 0;
}

time_t time(time_t *also) {
  struct timespec now;
  clock_gettime(CLOCK_REALTIME, &now);
  return also ? *also = now.tv_sec : now.tv_sec;
}

int pthread_cond_timedwait(pthread_cond_t *cond, pthread_mutex_t *mutex,
                           const struct timespec *deadline) {
  if (cond->__data.__wrefs & COND_IS_MONOTONIC)
    return pthread_cond_clockwait(cond, mutex, CLOCK_MONOTONIC, deadline);
  for (;;) {
    int64_t before_ns = *offset_ns;
    struct timespec real = shifted(deadline, -before_ns);
    int result = pthread_cond_clockwait(cond, mutex, CLOCK_REALTIME, &real);
    if (result != ETIMEDOUT || *offset_ns >= before_ns) return result;
  }
}

int pthread_mutex_timedlock(pthread_mutex_t *mutex, const struct timespec *deadline) {
  struct timespec real = shifted(deadline, -*offset_ns);
  return pthread_mutex_clocklock(mutex, CLOCK_REALTIME, &real);
}

int sem_timedwait(sem_t *semaphore, const struct timespec *deadline) {
  struct timespec real = shifted(deadline, -*offset_ns);
  return sem_clockwait(semaphore, CLOCK_REALTIME, &real);
}

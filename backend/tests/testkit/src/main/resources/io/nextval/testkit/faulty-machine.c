/*
 * Disk and clock faults for one process, loaded with LD_PRELOAD. FaultyMachine.java controls them
 * through a memory-mapped file, which FAULTY_CONTROL names. FAULTY_DATA is the data directory.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <limits.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <time.h>
#include <unistd.h>

/* The codes of FaultyMachine.Disk. */
enum { HEALTHY, SLOW, HUNG, FAILING, FULL, VERY_SLOW };

struct control {
    int64_t disk;
    int64_t disk_hits;
    int64_t clock_offset_seconds;
    int64_t clock_hits;
    int64_t armed;
    char hang_pattern[256];
};

static struct control unattached;
static volatile struct control *control = &unattached;
static const char *data = "";

#define REAL(name) \
    static __typeof__(name) *real; \
    if (!real) real = dlsym(RTLD_NEXT, #name)

__attribute__((constructor)) static void attach(void) {
    const char *path = getenv("FAULTY_CONTROL");
    int file = path ? open(path, O_RDWR) : -1;
    void *mapped = mmap(NULL, sizeof unattached, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    if (mapped == MAP_FAILED || !(data = getenv("FAULTY_DATA"))) {
        fprintf(stderr, "faulty-machine: FAULTY_CONTROL or FAULTY_DATA is not usable\n");
        _exit(70);
    }
    close(file);
    control = mapped;
}

static void count(volatile int64_t *hits) { __atomic_add_fetch(hits, 1, __ATOMIC_RELAXED); }

static const char *path_of(int file, char path[PATH_MAX]) {
    char link[32];
    snprintf(link, sizeof link, "/proc/self/fd/%d", file);
    ssize_t length = readlink(link, path, PATH_MAX - 1);
    path[length < 0 ? 0 : length] = 0;
    return path;
}

/* Delays a sync, and returns whether it is to fail. */
static int sync_fails(int file) {
    char path[PATH_MAX];
    if (control->armed && fnmatch((char *) control->hang_pattern, path_of(file, path), 0) == 0) {
        control->disk = HUNG;
        control->armed = 0;
    }
    int64_t disk = control->disk;
    if (disk == HEALTHY || disk == FULL) {
        return 0;
    }
    count(&control->disk_hits);
    if (disk == SLOW) {
        usleep(600000);
    } else if (disk == VERY_SLOW) {
        sleep(2);
    }
    while (control->disk == HUNG) {
        usleep(10000);
    }
    errno = EIO;
    return disk == FAILING;
}

static int write_fails(int file) {
    if (control->disk != FULL) {
        return 0;
    }
    char path[PATH_MAX];
    if (strncmp(path_of(file, path), data, strlen(data)) != 0) {
        return 0;
    }
    count(&control->disk_hits);
    errno = ENOSPC;
    return 1;
}

int fsync(int file) {
    REAL(fsync);
    return sync_fails(file) ? -1 : real(file);
}

int fdatasync(int file) {
    REAL(fdatasync);
    return sync_fails(file) ? -1 : real(file);
}

ssize_t write(int file, const void *bytes, size_t length) {
    REAL(write);
    return write_fails(file) ? -1 : real(file, bytes, length);
}

ssize_t pwrite64(int file, const void *bytes, size_t length, off64_t offset) {
    REAL(pwrite64);
    return write_fails(file) ? -1 : real(file, bytes, length, offset);
}

int clock_gettime(clockid_t clock, struct timespec *time) {
    REAL(clock_gettime);
    int result = real(clock, time);
    int64_t offset = control->clock_offset_seconds;
    if (result == 0 && clock == CLOCK_REALTIME && offset != 0) {
        count(&control->clock_hits);
        time->tv_sec += offset;
    }
    return result;
}

/*
 * Appends a process's operations on its data directory, and what it sends to sockets, to a trace
 * file. Loaded with LD_PRELOAD; FileRecorder.java reads the trace and describes the records.
 * RECORDER_TRACE names the trace file, RECORDER_DATA the data directory.
 *
 * An operation and its record happen under one lock, so the trace has the true order. An fsync
 * runs outside the lock: a reply that overtakes it must show as such.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <netinet/in.h>
#include <pthread.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

/* The codes of FileRecorder.Type. */
enum { CREATE, MKDIR, WRITE, TRUNCATE, SYNC, RENAME, DELETE, SEND, NOTE, LINK };

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static const char *data;
static int trace = -1;

#define REAL(name) \
    static __typeof__(name) *real; \
    if (!real) real = dlsym(RTLD_NEXT, #name)

__attribute__((constructor)) static void attach(void) {
    const char *path = getenv("RECORDER_TRACE");
    /* A high descriptor stays out of the way of the launcher's redirections. */
    int opened = path ? syscall(SYS_openat, AT_FDCWD, path, O_WRONLY | O_APPEND) : -1;
    trace = fcntl(opened, F_DUPFD_CLOEXEC, 200);
    if (trace < 0 || !(data = getenv("RECORDER_DATA"))) {
        fprintf(stderr, "file-recorder: RECORDER_TRACE or RECORDER_DATA is not usable\n");
        _exit(70);
    }
    close(opened);
}

static void record(int64_t type, int64_t inode, int64_t number, const void *bytes, int64_t length) {
    int64_t header[] = {type, inode, number, length};
    struct iovec parts[] = {{header, sizeof header}, {(void *) bytes, length}};
    if (syscall(SYS_writev, trace, parts, 2) != (long) sizeof header + length) {
        abort();
    }
}

static int starts_with(const char *path, const char *directory) {
    size_t length = strlen(directory);
    return strncmp(path, directory, length) == 0 && (path[length] == 0 || path[length] == '/');
}

static int in_data(const char *path) { return data && starts_with(path, data); }

/* The inode of a file in the data directory or of a directory above it, else 0. */
static int64_t watched(int file) {
    char link[32];
    char path[PATH_MAX] = "";
    struct stat status;
    snprintf(link, sizeof link, "/proc/self/fd/%d", file);
    if (!data || readlink(link, path, sizeof path - 1) < 0 || fstat(file, &status) < 0) {
        return 0;
    }
    return in_data(path) || starts_with(data, path) ? status.st_ino : 0;
}

/* Runs a call under the lock, and a statement that records it if it succeeds. */
#define RECORDED(call, statement) \
    pthread_mutex_lock(&lock); \
    ssize_t result = call; \
    int error = errno; \
    if (result >= 0) { \
        statement; \
    } \
    pthread_mutex_unlock(&lock); \
    errno = error; \
    return result

static void opened(int file, const char *path, int flags, int existed) {
    if (!existed) {
        record(CREATE, watched(file), 0, path, strlen(path));
    } else if (flags & O_TRUNC) {
        record(TRUNCATE, watched(file), 0, NULL, 0);
    }
}

int open64(const char *path, int flags, ...) {
    REAL(open64);
    va_list rest;
    va_start(rest, flags);
    int mode = va_arg(rest, int);
    va_end(rest);
    if (!in_data(path)) {
        return real(path, flags, mode);
    }
    int existed;
    RECORDED((existed = access(path, F_OK) == 0, real(path, flags, mode)),
             opened(result, path, flags, existed));
}

static void made(const char *path) {
    struct stat status;
    record(MKDIR, stat(path, &status) == 0 ? status.st_ino : 0, 0, path, strlen(path));
}

int mkdir(const char *path, mode_t mode) {
    REAL(mkdir);
    RECORDED(real(path, mode), if (in_data(path)) made(path));
}

static void two_paths(int type, const char *from, const char *to) {
    char both[2 * PATH_MAX];
    record(type, 0, 0, both, snprintf(both, sizeof both, "%s\n%s", from, to));
}

int rename(const char *from, const char *to) {
    REAL(rename);
    RECORDED(real(from, to), if (in_data(from)) two_paths(RENAME, from, to));
}

int link(const char *from, const char *to) {
    REAL(link);
    RECORDED(real(from, to), if (in_data(from)) two_paths(LINK, from, to));
}

#define DELETING(name) \
    int name(const char *path) { \
        REAL(name); \
        RECORDED(real(path), if (in_data(path)) record(DELETE, 0, 0, path, strlen(path))); \
    }

DELETING(unlink)
DELETING(rmdir)
DELETING(remove)

int ftruncate64(int file, off64_t length) {
    REAL(ftruncate64);
    int64_t inode = watched(file);
    RECORDED(real(file, length), if (inode) record(TRUNCATE, inode, length, NULL, 0));
}

ssize_t pwrite64(int file, const void *bytes, size_t length, off64_t offset) {
    REAL(pwrite64);
    int64_t inode = watched(file);
    RECORDED(real(file, bytes, length, offset),
             if (inode) record(WRITE, inode, offset, bytes, result));
}

static void sent(int socket, int port, const struct iovec *parts, size_t length) {
    struct stat status;
    fstat(socket, &status);
    for (; length > 0; parts++) {
        size_t part = parts->iov_len < length ? parts->iov_len : length;
        record(SEND, status.st_ino, port, parts->iov_base, part);
        length -= part;
    }
}

/* The local port of an IP socket, else 0. IPv4 and IPv6 addresses have it at the same offset. */
static int local_port(int file) {
    struct sockaddr_in6 address;
    socklen_t length = sizeof address;
    return data && getsockname(file, (struct sockaddr *) &address, &length) == 0
                   && (address.sin6_family == AF_INET || address.sin6_family == AF_INET6)
               ? ntohs(address.sin6_port)
               : 0;
}

ssize_t write(int file, const void *bytes, size_t length) {
    REAL(write);
    int port = local_port(file);
    if (port) {
        struct iovec part = {(void *) bytes, length};
        RECORDED(real(file, bytes, length), sent(file, port, &part, result));
    }
    int64_t inode = watched(file);
    if (!inode) {
        return real(file, bytes, length);
    }
    RECORDED(real(file, bytes, length),
             record(WRITE, inode, lseek(file, 0, SEEK_CUR) - result, bytes, result));
}

ssize_t writev(int file, const struct iovec *parts, int count) {
    REAL(writev);
    int port = local_port(file);
    if (!port) {
        return real(file, parts, count);
    }
    RECORDED(real(file, parts, count), sent(file, port, parts, result));
}

static int synced(int file, int (*real)(int)) {
    int64_t inode = watched(file);
    struct stat before;
    if (!inode || fstat(trace, &before) < 0) {
        return real(file);
    }
    int outcome = real(file);
    RECORDED(outcome, record(SYNC, inode, before.st_size, NULL, 0));
}

int fsync(int file) {
    REAL(fsync);
    return synced(file, real);
}

int fdatasync(int file) {
    REAL(fdatasync);
    return synced(file, real);
}

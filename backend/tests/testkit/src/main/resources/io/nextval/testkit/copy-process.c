/* The native methods of CopiedJvmFaultIT.Function. They use no argument, so they need no JNI header. */
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

/* Returns true in a new copy of the process, and false in the original once that copy has ended. */
unsigned char Java_io_nextval_server_cache_CopiedJvmFaultIT_00024Function_copy(void) {
    for (int descriptor = 3; descriptor < 1024; descriptor++) {
        shutdown(descriptor, SHUT_RDWR); /* an image keeps no connection */
    }
    pid_t copy = fork();
    if (copy == 0) {
        alarm(120);
        return 1;
    }
    waitpid(copy, 0, 0);
    return 0;
}

/* A copy has only the thread that made it, so the JVM cannot shut down. */
void Java_io_nextval_server_cache_CopiedJvmFaultIT_00024Function_halt(void) { _exit(0); }

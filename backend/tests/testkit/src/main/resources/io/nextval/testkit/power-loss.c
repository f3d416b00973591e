/* Shuts down the ext4 file systems that hold the given paths, without writing anything back. */
#include <fcntl.h>
#include <stdint.h>
#include <stdio.h>
#include <sys/ioctl.h>

#define EXT4_IOC_SHUTDOWN _IOR('X', 125, uint32_t)
#define EXT4_GOING_FLAGS_NOLOGFLUSH 2

int main(int count, char **paths) {
    for (int i = 1; i < count; i++) {
        uint32_t flags = EXT4_GOING_FLAGS_NOLOGFLUSH;
        int file = open(paths[i], O_RDONLY);
        if (file < 0 || ioctl(file, EXT4_IOC_SHUTDOWN, &flags) != 0) {
            perror(paths[i]);
            return 1;
        }
    }
    return 0;
}

package io.nextval.server.cli.backup.position;

/** How many numbers a sequence issued in the hour and in the day before the dump. */
public record Rate(long lastHour, long lastDay) {
    public static final Rate NONE = new Rate(0, 0);
}

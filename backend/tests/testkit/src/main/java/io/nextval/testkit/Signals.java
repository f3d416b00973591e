package io.nextval.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** Sends signals to processes and sets their limits, through system commands. */
final class Signals {
    private Signals() {}

    /** Lets no file of the process grow beyond this size: its writes fail as on a full disk. */
    static void limitFiles(long bytes, long pid) {
        run(List.of("prlimit", "--pid=" + pid, "--fsize=" + bytes));
    }

    /** Sends one signal to all of these processes in one call. */
    static void send(String signal, long... pids) {
        List<String> command = new ArrayList<>(List.of("kill", "-" + signal));
        for (long pid : pids) {
            command.add(Long.toString(pid));
        }
        run(command);
    }

    private static void run(List<String> command) {
        try {
            int code = new ProcessBuilder(command).inheritIO().start().waitFor();
            if (code != 0) {
                throw new IllegalStateException(command + " ended with " + code);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }
}

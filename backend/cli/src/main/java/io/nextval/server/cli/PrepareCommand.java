package io.nextval.server.cli;

import io.nextval.server.cli.local.ClassArchive;
import io.nextval.server.cli.terminal.Streams;

import picocli.CommandLine.Command;

import java.util.concurrent.Callable;

/** {@code nextval prepare}: see {@link ClassArchive}. */
@Command(
        name = "prepare",
        description = {
            "Have nodes and commands start in half the time.",
            "Writes a file of 50 MB beside the jars, for the installed version of Java. To be run"
                    + " after an installation, and again after a change of Java; it does nothing if"
                    + " the file is there and fits."
        })
final class PrepareCommand implements Callable<Integer> {
    private final Streams streams;

    PrepareCommand(Streams streams) {
        this.streams = streams;
    }

    @Override
    public Integer call() throws Exception {
        streams.out().println("wrote " + ClassArchive.write());
        return 0;
    }
}

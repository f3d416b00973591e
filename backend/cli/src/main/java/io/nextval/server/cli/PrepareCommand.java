package io.nextval.server.cli;

import io.nextval.server.cli.local.ClassArchive;
import io.nextval.server.cli.terminal.Streams;

import picocli.CommandLine.Command;

import java.util.concurrent.Callable;

/** {@code nextval prepare}: see {@link ClassArchive}. */
@Command(
        name = "prepare",
        description = {
            "Create a class data sharing archive, which halves the startup time.",
            "Writes a file of about 50 MB to the lib directory. Run it after"
                    + " installing Nextval and after changing the Java version. It does nothing"
                    + " if the archive is up to date."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:The archive is up to date.",
            "1:The archive could not be written.",
            "2:Invalid arguments, or not run through bin/nextval."
        })
final class PrepareCommand implements Callable<Integer> {
    private final Streams streams;

    PrepareCommand(Streams streams) {
        this.streams = streams;
    }

    @Override
    public Integer call() throws Exception {
        streams.out().println("wrote " + ClassArchive.write(ClassArchiveTraining.class));
        return 0;
    }
}

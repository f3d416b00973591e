package io.nextval.server.consensus.migration;

import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Releases before 0.2.0 let Ratis split the path of the Raft logs at commas and expand variables in
 * it, so they stored the logs outside such a data directory. Stateless.
 */
public final class MisplacedLogs {
    private MisplacedLogs() {}

    /** A remark in parentheses on where the logs may be; empty if Ratis reads the path as it is. */
    public static String hint(Path storage) {
        List<File> intended = List.of(storage.toFile().getAbsoluteFile());
        RaftProperties properties = new RaftProperties();
        RaftServerConfigKeys.setStorageDir(properties, intended);
        List<File> used = RaftServerConfigKeys.storageDir(properties);
        return used.equals(intended)
                ? ""
                : " (if a release before 0.2.0 created it, the logs are in "
                        + used.stream().map(File::getPath).collect(Collectors.joining(" and "))
                        + ", and you only need to move them; see docs/changelog.md)";
    }
}

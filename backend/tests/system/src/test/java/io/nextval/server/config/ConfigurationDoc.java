package io.nextval.server.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Renders {@link Setting} as documentation. */
final class ConfigurationDoc {
    private static final int WIDTH = 98;

    private static final String BEGIN =
            """
            # Configuration of a node

            Each setting of `nextval server` can be given in three ways. In order of precedence:

            1. A command-line option: `--block_validity 5000`
            2. An environment variable: `NEXTVAL_BLOCK_VALIDITY=5000`
            3. A line in the properties file that `--config` names: `block_validity = 5000`. The file
               is in UTF-8, or in UTF-16 with a byte-order mark. `conf/nextval.properties` in the distribution is a template that
               lists the defaults and allowed values.

            In a variable or in the file, a value may be in quotes. Words such as `true` and `scram`
            may be in any case. A comment needs a line of its own.
            A node refuses to start if a name is unknown or a value is invalid.
            See also [installation](../operate/install.md), [authentication](../operate/security.md),
            [TLS](../operate/tls.md), [logging](../operate/monitor.md) and
            [exit codes](../incidents/node-does-not-start.md).

            ## Settings

            | setting | value | default | description |
            |---|---|---|---|
            """;

    private static final String END =
            """

            ## JVM options

            `JAVA_HOME` selects the JVM, unless the archive has its own runtime.
            `NEXTVAL_JAVA_OPTS` adds JVM options, which override those
            in `conf/server.jvm.options`. See [sizing](../operate/sizing.md) for the heap size.

            ## System properties

            These properties tune a node; most clusters need none of them. Set them in
            `NEXTVAL_JAVA_OPTS`, for example `-Dnextval.raft.groups=2`. The node reads them at
            startup. Unlike settings, they are not validated: a misspelled name is ignored, and a
            value that is not a number leaves the default in place.

            | property | default | description |
            |---|---|---|
            | `nextval.raft.groups` | `1` | Number of sequencer \
            groups, the Raft groups over which the sequences are sharded. \
            Applies when a cluster is bootstrapped with `peers`, and must be the same on all \
            initial nodes. While it is set, the cluster [adds no groups](../operate/scaling.md) by itself. \
            A node that starts without `peers` or `join` creates one sequencer group. |
            | `nextval.raft.regroupSeconds` | `30` | Seconds for which a leader \
            must be saturated before the cluster moves slots or adds a group. |
            | `nextval.raft.replaceVoterAfterMillis` | `60000` | Milliseconds for which a voter \
            may fail to follow the log before a learner replaces it. Keep it above the time that \
            a restart takes. |
            | `nextval.raft.snapshotThreshold` | | Number of log entries after which a group \
            takes a snapshot, however large its state is. If it is set, every periodic snapshot \
            is written too. By default, a group writes a snapshot when the log since the last \
            one is a sixteenth of its size. |
            | `nextval.raft.snapshotPeriodMillis` | `600000` | Milliseconds between periodic \
            checks for a snapshot, which compact the logs of groups that have little traffic. |
            | `nextval.raft.logPreserve` | `10000` | Number of recent entries that log compaction \
            keeps, so that a lagging follower can catch up without a snapshot. |
            | `nextval.raft.compareMillis` | `30000` | Milliseconds between two comparisons of \
            a group's replicas, for up to 16 MiB of data. The other times of the \
            [consistency check](../incidents/consistency.md) are in proportion. |
            | `nextval.memory.graceSeconds` | `120` | Seconds for which the heap of an \
            unreachable node still limits the [memory budget](../operate/sizing.md). |
            | `nextval.log.level` | `INFO` | Level of Nextval's own loggers, such as `DEBUG` or \
            `WARN`. Overrides `--verbose`. |

            Other `nextval.*` properties are for the launcher, tests and benchmarks, and may change.
            """;

    private ConfigurationDoc() {}

    static String page() {
        StringBuilder page = new StringBuilder(BEGIN);
        for (Setting setting : Setting.values()) {
            if (setting.allowedInFile()) {
                page.append(
                        String.format(
                                Locale.ROOT,
                                "| `%s` | %s | %s | %s |%n",
                                setting.key(),
                                value(setting.type()),
                                setting.defaultValue().isEmpty()
                                        ? ""
                                        : code(setting.defaultValue()),
                                setting.doc()));
            }
        }
        return page.append(END).toString();
    }

    /** The short form. The properties file has the full description. */
    private static String value(SettingType type) {
        return switch (type) {
            case PATH, ADDRESS, ADDRESSES, ADVERTISED, PEERS, HOSTS, USER ->
                    code(type.placeholder());
            case NODE_ID, ZONE, AUTH, TLS, BOOLEAN, VALIDITY, MILLIS -> type.allowed();
        };
    }

    static String propertiesFile() {
        StringBuilder file = new StringBuilder();
        file.append("# Settings of a Nextval node. Usage: bin/nextval server --config THIS_FILE\n");
        file.append(
                "# Each line shows the default. Options and NEXTVAL_* variables override this"
                        + " file.\n");
        for (Setting setting : Setting.values()) {
            if (setting.allowedInFile()) {
                file.append('\n');
                for (String line : wrap(setting.doc())) {
                    file.append("# ").append(line).append('\n');
                }
                file.append("# Allowed: ").append(setting.type().allowed()).append('\n');
                file.append('#').append(setting.key()).append(" = ");
                file.append(setting.defaultValue()).append('\n');
            }
        }
        return file.toString().replace(" = \n", " =\n");
    }

    private static String code(String text) {
        return "`" + text + "`";
    }

    private static List<String> wrap(String text) {
        List<String> lines = new ArrayList<>();
        StringBuilder line = new StringBuilder();
        for (String word : text.split(" ", -1)) {
            if (line.length() + word.length() + 1 > WIDTH) {
                lines.add(line.toString());
                line.setLength(0);
            }
            line.append(line.isEmpty() ? "" : " ").append(word);
        }
        lines.add(line.toString());
        return lines;
    }
}

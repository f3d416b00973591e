package io.nextval.examples.columndefault;

import java.util.ArrayList;
import java.util.List;

/**
 * An event that could make a database repeat a ticket. Around it, the original takes ids from the
 * part of its reserve that the copy also has.
 */
enum Step {
    ROLLBACK,
    REPEATABLE_READ,
    REFILL,
    RESTART,
    CRASH,
    PROMOTED_STANDBY,
    BASE_BACKUP,
    POINT_IN_TIME_RECOVERY,
    COPY_OF_FILES,
    DUMP,
    DUMP_OVER_ORIGINAL,
    DATA_OVER_ORIGINAL,
    TEMPLATE,
    TEMPLATE_WITH_ORIGINAL_NAME;

    /** The options of the original's server. */
    static final String ARCHIVING =
            "-c archive_mode=on -c archive_command='mkdir -p ../wal && cp %p ../wal/%f'";

    private static final String BACKUP = "pg_basebackup -N -c fast -D ";

    /** Returns every id that an INSERT has returned, even if its row is lost. */
    List<Long> run(Deployment deployment, Database shop, int rows) throws Exception {
        Server server = shop.server();
        List<Long> ids = new ArrayList<>();
        switch (this) {
            case ROLLBACK, REPEATABLE_READ, CRASH -> ids.addAll(withoutCommit(shop, rows));
            case REFILL -> {
                ids.addAll(shop.insert(Math.min(shop.idsLeft(), 1000) + rows));
                shop.refill();
            }
            case RESTART -> {
                server.stop(rows % 2 == 0 ? "fast" : "immediate");
                server.start(ARCHIVING);
            }
            case PROMOTED_STANDBY, BASE_BACKUP, POINT_IN_TIME_RECOVERY, COPY_OF_FILES ->
                    ids.addAll(inOtherServer(deployment.prepareServer(), shop, rows));
            case DUMP, TEMPLATE -> {
                server.run(
                        this == DUMP
                                ? "createdb copy; pg_dump shop | psql -X -v ON_ERROR_STOP=1 copy"
                                : "createdb -T shop copy");
                ids.addAll(inBoth(shop, server.database("copy"), rows));
                server.run("dropdb -f copy");
            }
            case DUMP_OVER_ORIGINAL, DATA_OVER_ORIGINAL -> {
                server.run("pg_dump -Fc -f shop.dump shop");
                ids.addAll(shop.insert(rows));
                String how = this == DUMP_OVER_ORIGINAL ? "--clean" : "-a --disable-triggers";
                server.run("pg_restore -e %s -d shop shop.dump".formatted(how));
            }
            case TEMPLATE_WITH_ORIGINAL_NAME -> {
                server.run("createdb -T shop copy");
                ids.addAll(shop.insert(rows));
                server.run("dropdb -f shop; psql -X -c 'ALTER DATABASE copy RENAME TO shop'");
            }
        }
        ids.addAll(shop.insert(rows));
        return ids;
    }

    private List<Long> withoutCommit(Database shop, int rows) throws Exception {
        Server server = shop.server();
        try (Session session = shop.connect()) {
            session.execute(
                    this == REPEATABLE_READ ? "BEGIN ISOLATION LEVEL REPEATABLE READ" : "BEGIN");
            if (this == CRASH) {
                return lostInACrash(server, session, rows);
            }
            List<Long> ids = new ArrayList<>(session.insert(rows));
            if (this == REPEATABLE_READ) {
                ids.addAll(shop.insert(Math.min(shop.idsLeft(), 1000)));
                shop.refill();
                shop.refill();
                ids.addAll(session.insert(rows));
            }
            session.execute("ROLLBACK");
            return ids;
        }
    }

    /** The WAL writer is stopped, so that the crash loses the progress of the tickets. */
    private static List<Long> lostInACrash(Server server, Session session, int rows)
            throws Exception {
        long writer =
                session.number("SELECT pid FROM pg_stat_activity WHERE backend_type = 'walwriter'");
        server.run("kill -STOP " + writer);
        List<Long> ids = session.insert(rows + 40L);
        server.crash(writer);
        return ids;
    }

    private List<Long> inOtherServer(Server copy, Database shop, int rows) throws Exception {
        Server server = shop.server();
        List<Long> ids = new ArrayList<>();
        switch (this) {
            case PROMOTED_STANDBY -> {
                server.run(BACKUP + copy.name() + " -R");
                copy.start("");
                ids.addAll(shop.insert(rows));
                copy.run("pg_dump -f standby.sql shop; pg_ctl -w promote");
            }
            case BASE_BACKUP -> {
                server.run(BACKUP + copy.name());
                copy.start("");
            }
            case POINT_IN_TIME_RECOVERY -> {
                server.run(BACKUP + copy.name());
                ids.addAll(shop.insert(rows));
                shop.execute("SELECT pg_create_restore_point('" + copy.name() + "')");
                ids.addAll(shop.insert(rows));
                String segment = shop.text("SELECT pg_walfile_name(pg_switch_wal())");
                server.awaitTrue(
                        "SELECT last_archived_wal >= '" + segment + "' FROM pg_stat_archiver");
                copy.run("touch $PGDATA/recovery.signal");
                copy.start(
                        "-c restore_command='cp ../wal/%f %p' -c recovery_target_action=promote -c recovery_target_name="
                                + copy.name());
                copy.awaitTrue("SELECT NOT pg_is_in_recovery()");
            }
            default -> {
                server.stop("fast");
                server.run("cp -a $PGDATA " + copy.name());
                server.start(ARCHIVING);
                copy.start("");
            }
        }
        ids.addAll(inBoth(shop, copy.database("shop"), rows));
        copy.stop("immediate");
        copy.run("rm -r $PGDATA");
        return ids;
    }

    /** The copy inserts before and after its first refill. */
    private static List<Long> inBoth(Database original, Database copy, int rows) throws Exception {
        List<Long> ids = new ArrayList<>(original.insert(rows + 40L));
        ids.addAll(copy.insert(rows));
        copy.refill();
        ids.addAll(copy.insert(rows));
        return ids;
    }
}

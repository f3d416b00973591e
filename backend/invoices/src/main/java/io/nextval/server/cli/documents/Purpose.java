package io.nextval.server.cli.documents;

/** Why a command reads documents. */
public enum Purpose {
    /** Compares them, and changes nothing. */
    AUDIT,
    /** Moves counters past them, in a restore or a recovery. */
    RESTORE,
    /** Loads their keys, and moves no counter. */
    RECONCILE
}

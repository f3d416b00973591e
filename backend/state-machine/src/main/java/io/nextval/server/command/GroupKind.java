package io.nextval.server.command;

/** The groups that apply a command. */
public enum GroupKind {
    /** Every group. */
    ANY,
    /** The group that owns the sequence's slot. Any other group answers that it has moved. */
    SLOT_OWNER,
    /** The sequencer groups. The catalog refuses the command. */
    SEQUENCER,
    /** The catalog. A sequencer group refuses the command. */
    CATALOG
}

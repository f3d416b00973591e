package io.nextval.server.cli.importing.script;

/** A sequence, table or routine of a file. */
abstract class Named {
    /** Changed by {@link Namespace#move} alone, once it is in a namespace. */
    Place place;

    /** Whether a changeset that may not have run has defined it. */
    boolean conditional;

    Named(Place place) {
        this.place = place;
    }
}

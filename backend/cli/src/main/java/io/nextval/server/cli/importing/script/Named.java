package io.nextval.server.cli.importing.script;

/** A sequence, table or routine of a file. */
abstract class Named {
    /** Changed by {@link Namespace#move} alone, once it is in a namespace. */
    Place place;

    Named(Place place) {
        this.place = place;
    }
}

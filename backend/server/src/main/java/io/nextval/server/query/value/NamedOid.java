package io.nextval.server.query.value;

/**
 * A value of a type such as regclass: it is compared as an oid and shown as a name.
 *
 * @param oid of the object
 * @param name as it would be written in SQL; the digits of an unknown oid
 */
public record NamedOid(long oid, String name) {

    /** The value itself, or the number that it is compared by. */
    static Object number(Object value) {
        return value instanceof NamedOid named ? (Object) named.oid : value;
    }

    @Override
    public String toString() {
        return name;
    }
}

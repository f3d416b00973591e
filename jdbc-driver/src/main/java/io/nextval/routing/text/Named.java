package io.nextval.routing.text;

import io.nextval.routing.url.GlobalName;

import org.jspecify.annotations.Nullable;

/**
 * The resolved name of a sequence call.
 *
 * @param sequence the global sequence, or null
 * @param isUnclear whether the database computes the name and the result may be listed
 * @param parameter the 1-based index of the bind parameter that holds the name, or 0
 * @param qualifier the database's schema of a global sequence, if the name has one
 */
public record Named(
        @Nullable GlobalName sequence,
        boolean isUnclear,
        int parameter,
        @Nullable String qualifier) {
    public static final Named LOCAL = new Named(null, false, 0, null);
    static final Named UNCLEAR = new Named(null, true, 0, null);

    static Named of(@Nullable String qualifier, @Nullable GlobalName sequence) {
        return sequence == null ? LOCAL : new Named(sequence, false, 0, qualifier);
    }
}

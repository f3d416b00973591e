package io.nextval.client.settings;

import io.nextval.client.WrongSetting;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;

/**
 * A file with a password on its only line, or with the old and the new one during a rotation. It is
 * read for each login. Thread-safe.
 */
final class PasswordFile {
    private static final int BYTES_MAX = 8_192;
    private static final int LINES_MAX = 2;

    private final String path;
    private volatile Password accepted = Password.NONE;

    PasswordFile(String path) {
        this.path = path;
    }

    /**
     * Returns the passwords in the order of the file, but the last accepted one first. That one
     * stays in use if the file is removed.
     */
    List<Password> read() throws IOException {
        Password last = accepted;
        if (!last.isEmpty() && Files.notExists(Path.of(path))) {
            return List.of(last);
        }

        List<Password> passwords =
                text().lines().filter(line -> !line.isEmpty()).map(Password::of).toList();
        if (passwords.isEmpty()) {
            throw unusable("is empty; write the password on its first line");
        } else if (passwords.size() > LINES_MAX) {
            throw unusable(
                    "has "
                            + passwords.size()
                            + " lines; it must have one password, or the old and the new one");
        }
        return passwords.stream()
                .distinct()
                .sorted(Comparator.comparing(password -> !password.equals(last)))
                .toList();
    }

    void accepted(Password password) {
        accepted = password;
    }

    private String text() throws IOException {
        byte[] bytes = bytes();
        if (bytes.length > BYTES_MAX) {
            throw unusable("is larger than " + BYTES_MAX + " bytes; check the path");
        }
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException e) {
            throw unusable("is not UTF-8; save it in that encoding");
        }
    }

    /** Opens only a regular file, because a pipe would block the login beyond any timeout. */
    private byte[] bytes() throws IOException {
        try {
            Path file = Path.of(path);
            if (Files.isRegularFile(file)) {
                try (InputStream in = Files.newInputStream(file)) {
                    return in.readNBytes(BYTES_MAX + 1);
                }
            }
        } catch (AccessDeniedException e) {
            throw unusable("cannot be read; give this process the permission");
        } catch (IOException | InvalidPathException e) {
            throw unusable("cannot be read: " + e.getMessage());
        }
        throw unusable("does not exist, or is not a regular file; check the path");
    }

    private IOException unusable(String problem) {
        return new WrongSetting("cannot be contacted: passwordFile " + path + " " + problem);
    }
}

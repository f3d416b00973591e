package io.nextval.server.config;

import io.nextval.server.text.NearestName;
import io.nextval.server.text.TextFile;
import io.nextval.server.text.UnreadableTextException;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

/** Reads a properties file with settings. Unknown keys and keys given twice are refused. */
final class ConfigFile {
    private static final int CHARS_MAX = 1 << 22;

    private ConfigFile() {}

    /** The settings in {@code file}, each with its text. */
    static Map<Setting, String> read(Path file) {
        Map<String, String> entries = entries(file);
        List<String> known = new ArrayList<>();
        Map<String, Setting> settings = new TreeMap<>();
        for (Setting setting : Setting.values()) {
            if (setting.allowedInFile()) {
                known.add(setting.key());
                settings.put(setting.key(), setting);
            }
        }
        Map<Setting, String> values = new EnumMap<>(Setting.class);
        entries.forEach(
                (key, value) -> {
                    Setting setting = settings.get(key);
                    if (setting == null) {
                        throw refused(
                                "unknown key '"
                                        + key
                                        + "' in "
                                        + file
                                        + NearestName.hint(key, known)
                                        + " (valid keys: "
                                        + String.join(", ", known)
                                        + ")");
                    }
                    values.put(setting, value.strip());
                });
        return values;
    }

    private static Map<String, String> entries(Path file) {
        UniqueProperties properties = new UniqueProperties();
        try (BufferedReader reader = TextFile.open(file)) {
            StringBuilder text = new StringBuilder();
            for (int c = reader.read(); c >= 0; c = reader.read()) {
                if (text.append((char) c).length() > CHARS_MAX) {
                    throw new UnreadableTextException(
                            file
                                    + " has more than "
                                    + CHARS_MAX
                                    + " characters; check that it is the right file");
                }
            }
            properties.load(new StringReader(text.toString()));
        } catch (NoSuchFileException e) {
            throw new StartupException(
                    StartupException.EXIT_USAGE,
                    "the configuration file " + file + " does not exist",
                    e);
        } catch (UnreadableTextException e) {
            throw new StartupException(
                    StartupException.EXIT_USAGE,
                    "cannot read the configuration file: " + e.getMessage(),
                    e);
        } catch (IOException | IllegalArgumentException e) {
            throw new StartupException(
                    StartupException.EXIT_USAGE,
                    "cannot read the configuration file " + file + ": " + e,
                    e);
        }
        if (!properties.twice.isEmpty()) {
            throw refused("the key '" + properties.twice.get(0) + "' appears twice in " + file);
        }
        Map<String, String> entries = new TreeMap<>();
        for (String key : properties.stringPropertyNames()) {
            entries.put(key, properties.getProperty(key));
        }
        return entries;
    }

    private static StartupException refused(String message) {
        return new StartupException(StartupException.EXIT_USAGE, message);
    }

    /** Properties that remember which keys were given more than once. */
    private static final class UniqueProperties extends Properties {
        private static final long serialVersionUID = 1L;

        private final transient List<String> twice = new ArrayList<>();

        @Override
        public synchronized Object put(Object key, Object value) {
            if (containsKey(key)) {
                twice.add(key.toString());
            }
            return super.put(key, value);
        }
    }
}

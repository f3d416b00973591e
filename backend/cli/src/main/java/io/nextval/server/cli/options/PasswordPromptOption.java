package io.nextval.server.cli.options;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * A picocli converter for a flag that prompts for a password. It rejects a value without echoing
 * it, because the value is probably the password.
 */
public final class PasswordPromptOption implements ITypeConverter<Boolean> {
    /** Picocli also calls this for a flag without a value, with "true" or "false". */
    @Override
    public Boolean convert(String value) {
        if (value.equals("true") || value.equals("false")) {
            return Boolean.valueOf(value);
        }
        throw new TypeConversionException(
                "this option takes no value, because other users could see it; it"
                        + " prompts for the password");
    }
}

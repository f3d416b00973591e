package io.nextval.rules;

/** A format breaks a rule, or cannot print a value. The message names the field and the rule. */
public final class FormatViolation extends RuntimeException {
    private static final long serialVersionUID = 1;

    public FormatViolation(String message) {
        super(message, null, false, false);
    }
}

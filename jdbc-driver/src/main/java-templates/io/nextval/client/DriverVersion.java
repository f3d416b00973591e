package io.nextval.client;

/** The version of this driver. The build fills it in. */
public final class DriverVersion {
    public static final String TEXT = "${project.version}";
    public static final int MAJOR = part(0);
    public static final int MINOR = part(1);

    private DriverVersion() {}

    private static int part(int index) {
        return Integer.parseInt(TEXT.split("[.-]", -1)[index]);
    }
}

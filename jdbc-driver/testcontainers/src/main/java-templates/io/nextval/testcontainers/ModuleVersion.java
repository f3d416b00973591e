package io.nextval.testcontainers;

/** The version of this module. The build fills it in. */
final class ModuleVersion {
    static final String TEXT = "${project.version}";

    private ModuleVersion() {}
}

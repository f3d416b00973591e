package io.nextval.server.soak.testbed;

import io.nextval.testkit.FaultyMachine;
import io.nextval.testkit.LoopDisk;

import java.nio.file.Path;

/** What a fault needs of the machine. Each level includes those before it. */
public enum Equipment {
    NONE("nothing"),
    C_COMPILER("a C compiler"),
    LOOP_DEVICES("root, loop devices and a C compiler");

    private final String description;

    Equipment(String description) {
        this.description = description;
    }

    /** The highest level that this machine supports, probed in a directory of the test. */
    public static Equipment detect(Path directory) {
        if (!FaultyMachine.isPossible()) {
            return NONE;
        }
        return LoopDisk.isPossible(directory) ? LOOP_DEVICES : C_COMPILER;
    }

    public boolean includes(Equipment needed) {
        return compareTo(needed) >= 0;
    }

    public String description() {
        return description;
    }
}

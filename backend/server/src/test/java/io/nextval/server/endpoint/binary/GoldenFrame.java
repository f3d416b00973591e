package io.nextval.server.endpoint.binary;

import io.nextval.testkit.SourceTree;
import io.nextval.wire.FrameType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/** One frame of the driver's frames.golden: its name, its fields as text, its bytes in hex. */
record GoldenFrame(String name, String text, String hex) {
    private static final Path FILE =
            SourceTree.ROOT.resolve(
                    "jdbc-driver/protocol/src/test/resources/io/nextval/wire/frames.golden");
    private static final int TYPE_AT = 4;

    /** The frames that clients send. */
    static List<GoldenFrame> fromClients() throws IOException {
        return all().stream().filter(frame -> !frame.fromServer()).toList();
    }

    /** The frames that servers send. */
    static List<GoldenFrame> fromServers() throws IOException {
        return all().stream().filter(GoldenFrame::fromServer).toList();
    }

    private static List<GoldenFrame> all() throws IOException {
        List<GoldenFrame> frames = new ArrayList<>();
        String[] blocks = Files.readString(FILE).split("(?m)^== ", -1);
        for (int i = 1; i < blocks.length; i++) {
            List<String> lines = blocks[i].lines().toList();
            StringBuilder hex = new StringBuilder();
            for (String line : lines.subList(2, lines.size())) {
                hex.append(line.replaceFirst(";.*", "").replace(" ", ""));
            }
            frames.add(new GoldenFrame(lines.get(0), lines.get(1), hex.toString()));
        }
        return frames;
    }

    byte[] bytes() {
        return HexFormat.of().parseHex(hex);
    }

    private boolean fromServer() {
        return (bytes()[TYPE_AT] & 0xFF) >= FrameType.WELCOME;
    }

    @Override
    public String toString() {
        return name;
    }
}

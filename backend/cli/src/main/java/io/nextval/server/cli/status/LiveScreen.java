package io.nextval.server.cli.status;

import io.nextval.server.threads.DaemonThreads;

import org.jline.terminal.Attributes;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;

/**
 * The full-screen display of {@code status --watch}. It uses the terminal's alternate screen, and
 * overwrites each frame without clearing it, to avoid flicker. One thread draws; the threads that
 * poll the cluster, read keys and handle signals send it events.
 */
public final class LiveScreen implements AutoCloseable {
    private static final String ENTER = "\033[?1049h\033[?25l";
    private static final String LEAVE = "\033[?25h\033[?1049l";
    private static final String HOME = "\033[H";
    private static final String END_OF_LINE = "\033[K";
    private static final String END_OF_SCREEN = "\033[J";
    private static final String RED = "\033[31m";
    private static final String PLAIN = "\033[0m";

    /** Used if the terminal does not report its size. */
    private static final Size DEFAULT_SIZE = new Size(80, 24);

    private final Terminal terminal;
    private final boolean colours;
    private final Attributes before;
    private final Thread atExit = new Thread(this::leave, "leave-screen");
    private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();
    private boolean left;

    private enum Kind {
        LOOKED,
        RESIZED,
        ENDED
    }

    private record Event(Kind kind, @Nullable ClusterStatus status) {}

    private LiveScreen(Terminal terminal, boolean colours) {
        this.terminal = terminal;
        this.colours = colours;
        this.before = terminal.enterRawMode();
        Runtime.getRuntime().addShutdownHook(atExit);
        terminal.handle(Terminal.Signal.INT, signal -> tell(Kind.ENDED, null));
        terminal.handle(Terminal.Signal.WINCH, signal -> tell(Kind.RESIZED, null));
        print(ENTER);
    }

    /** Takes over the terminal of this process. */
    public static LiveScreen open(boolean colours) throws IOException {
        return new LiveScreen(
                TerminalBuilder.builder()
                        .system(true)
                        .provider(TerminalBuilder.PROP_PROVIDER_EXEC)
                        .encoding(StandardCharsets.UTF_8)
                        .nativeSignals(true)
                        .build(),
                colours);
    }

    private void tell(Kind kind, @Nullable ClusterStatus status) {
        events.add(new Event(kind, status));
    }

    /**
     * Displays each status from {@code looks} until the user quits. Returns the last status, or
     * null if none has arrived.
     *
     * @param looks called repeatedly on a separate thread
     */
    public @Nullable ClusterStatus show(Supplier<ClusterStatus> looks, long pauseMillis)
            throws InterruptedException {
        DaemonThreads.unstarted("status-looks", () -> look(looks, pauseMillis)).start();
        DaemonThreads.unstarted("status-keys", this::readKeys).start();
        ClusterStatus last = null;
        while (true) {
            Event event = events.take();
            if (event.kind == Kind.ENDED) {
                return last;
            } else if (event.status != null) {
                last = event.status;
            }
            if (last != null) {
                draw(last);
            }
        }
    }

    private void look(Supplier<ClusterStatus> looks, long pauseMillis) {
        try {
            while (true) {
                tell(Kind.LOOKED, looks.get());
                Thread.sleep(pauseMillis);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void readKeys() {
        try {
            int key = terminal.reader().read();
            while (key >= 0 && key != 'q' && key != 'Q') {
                key = terminal.reader().read();
            }
        } catch (IOException e) {
            tell(Kind.ENDED, null); // the terminal is gone
        }
        tell(Kind.ENDED, null);
    }

    private void draw(ClusterStatus status) {
        Size size = terminal.getSize();
        if (size.getColumns() <= 0 || size.getRows() <= 0) {
            size = DEFAULT_SIZE;
        }
        String clock =
                LocalTime.now(ZoneId.systemDefault()).truncatedTo(ChronoUnit.SECONDS).toString();
        List<String> lines = ScreenText.of(status, clock, size.getColumns(), size.getRows());
        StringBuilder frame = new StringBuilder(HOME);
        for (int i = 0; i < lines.size(); i++) {
            boolean red = colours && lines.get(i).startsWith(StatusText.ACTION_NEEDED);
            frame.append(i == 0 ? "" : "\r\n")
                    .append(red ? RED : "")
                    .append(lines.get(i))
                    .append(red ? PLAIN : "")
                    .append(END_OF_LINE);
        }
        print(frame.append(END_OF_SCREEN).toString());
    }

    private synchronized void print(String text) {
        if (!left) {
            PrintWriter writer = terminal.writer();
            writer.print(text);
            writer.flush();
        }
    }

    private synchronized void leave() {
        print(LEAVE);
        left = true;
        terminal.setAttributes(before);
    }

    @Override
    public void close() throws IOException {
        leave();
        Runtime.getRuntime().removeShutdownHook(atExit);
        terminal.close();
    }
}

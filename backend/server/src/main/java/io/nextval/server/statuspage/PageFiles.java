package io.nextval.server.statuspage;

import io.nextval.server.endpoint.http.HttpPort;
import io.nextval.server.endpoint.http.HttpReply;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/** The page's static files. They are small, so they are read from the jar once. */
final class PageFiles {
    private PageFiles() {}

    static void show(HttpPort http) {
        show(http, "/", "page.html", "text/html; charset=utf-8");
        show(http, "/page.css", "page.css", "text/css; charset=utf-8");
        show(http, "/page.js", "page.js", "text/javascript; charset=utf-8");
        show(http, "/icon.svg", "icon.svg", "image/svg+xml");
    }

    private static void show(HttpPort http, String path, String file, String contentType) {
        try (InputStream in = PageFiles.class.getResourceAsStream(file)) {
            if (in == null) {
                throw new IllegalStateException(file + " is missing from the jar");
            }
            HttpReply answer = HttpReply.ok(contentType, in.readAllBytes());
            http.addPage(path, request -> answer.now());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

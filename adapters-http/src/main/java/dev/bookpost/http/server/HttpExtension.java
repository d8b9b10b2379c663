package dev.bookpost.http.server;

import io.javalin.config.JavalinConfig;
import org.jspecify.annotations.NullMarked;

/** Adds optional routes or server settings without the server depending on them. */
@FunctionalInterface
@NullMarked
public interface HttpExtension {
    /** Is called once, before the server starts. */
    void addTo(JavalinConfig config, Limits limits);
}

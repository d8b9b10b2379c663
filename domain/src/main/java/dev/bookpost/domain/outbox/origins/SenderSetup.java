package dev.bookpost.domain.outbox.origins;

import static java.util.Objects.requireNonNullElse;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The settings that make up a process's origin.
 *
 * @param application its name, or an empty string. Null matches every application
 * @param schema the default schema of its connections, or an empty string. Null matches every schema
 */
@NullMarked
public record SenderSetup(
        @Nullable String application, @Nullable String schema, WayOut wayOut) {

    /** The longest description that is stored. */
    private static final int MAX_DESCRIPTION = 500;

    public Origin origin() {
        return Origin.of(this);
    }

    /** Returns what tells this setup from others for an operator, such as {@code shop, smtp.example.com:587, from shop@example.com}. */
    public String description() {
        String text = Stream.of(
                        requireNonNullElse(application, ""),
                        schema == null || schema.isEmpty() || schema.equals("public") ? "" : "schema " + schema,
                        wayOut.server(),
                        wayOut.sender().isEmpty() ? "" : "from " + wayOut.sender())
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(", "));
        return text.substring(0, Math.min(text.length(), MAX_DESCRIPTION));
    }
}

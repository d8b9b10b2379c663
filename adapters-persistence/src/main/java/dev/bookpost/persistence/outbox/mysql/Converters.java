package dev.bookpost.persistence.outbox.mysql;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import org.jooq.Converter;
import org.jspecify.annotations.NullMarked;

/** How the generated classes read and write times and text. The migrations explain why. */
@NullMarked
public final class Converters {

    private static final long MICROS_PER_SECOND = 1_000_000;

    private Converters() {}

    public static Converter<Long, Instant> time() {
        return Converter.ofNullable(
                Long.class,
                Instant.class,
                micros -> Instant.EPOCH.plus(micros, ChronoUnit.MICROS),
                time -> time.getEpochSecond() * MICROS_PER_SECOND + time.get(ChronoField.MICRO_OF_SECOND));
    }

    public static Converter<byte[], String> text() {
        return Converter.ofNullable(
                byte[].class, String.class, bytes -> new String(bytes, UTF_8), text -> text.getBytes(UTF_8));
    }
}

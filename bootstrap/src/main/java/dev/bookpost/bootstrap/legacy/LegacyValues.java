package dev.bookpost.bootstrap.legacy;

import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.References;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converters that also accept option values as version 0.1 spelled them. */
@NullMarked
public final class LegacyValues {

    private LegacyValues() {}

    /** Accepts {@code booking:ID} and {@code member:ID} as well as a bare ID or an application's own reference. */
    public static final class Reference implements ITypeConverter<UUID> {

        @Override
        public UUID convert(String text) {
            return References.toId(text.replaceFirst("^(booking|member):(?=[\\p{XDigit}-]{36}$)", ""));
        }
    }

    /** Accepts {@code uncertain}, which is now part of {@link Reason#LOST}. */
    public static final class DeadReason implements ITypeConverter<Reason> {

        @Override
        public Reason convert(String text) {
            try {
                return text.equalsIgnoreCase("uncertain") ? Reason.LOST : Reason.valueOf(text.toUpperCase(Locale.ROOT));
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException("'" + text + "' is not one of " + List.of(Reason.values()));
            }
        }
    }
}

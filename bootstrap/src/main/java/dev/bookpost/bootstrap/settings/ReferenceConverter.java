package dev.bookpost.bootstrap.settings;

import dev.bookpost.domain.outbox.contents.References;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.ITypeConverter;

/** Reads the id of a booking or member, or an application's own reference. */
@NullMarked
public final class ReferenceConverter implements ITypeConverter<UUID> {

    @Override
    public UUID convert(String text) {
        return References.toId(text);
    }
}

package dev.bookpost.http.server;

import dev.bookpost.domain.studio.refusal.Refusal;
import io.javalin.http.Context;
import org.jspecify.annotations.NullMarked;

/** Shows a refusal to a person, as a page. */
@FunctionalInterface
@NullMarked
public interface ErrorPages {

    void refuse(Context ctx, Refusal refusal);
}

package dev.bookpost.domain.outbox.providers;

import org.jspecify.annotations.NullMarked;

/** The SMTP header that carries a {@link TrackingTag} to a provider and back in its events. An application may use the same header. */
@NullMarked
public sealed interface TrackingHeader {

    String name();

    /** The provider takes one text. If the application has set it, there is no room for the tag. */
    record Text(String name) implements TrackingHeader {}

    /** The provider merges the JSON objects of all such headers, so the tag gets one of its own. */
    record ExtraJson(String name) implements TrackingHeader {}

    /** The provider reads only the first such header, so the tag joins the application's JSON, in the object of this field. */
    record InJsonObject(String name, String field) implements TrackingHeader {}
}

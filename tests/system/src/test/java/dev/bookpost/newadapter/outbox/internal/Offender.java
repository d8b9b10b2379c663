package dev.bookpost.newadapter.outbox.internal;

import dev.bookpost.persistence.Database;

/** An adapter that no rule names, and that depends on another. */
public record Offender(Database database) {}

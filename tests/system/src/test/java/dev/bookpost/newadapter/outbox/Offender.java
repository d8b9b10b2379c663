package dev.bookpost.newadapter.outbox;

import dev.bookpost.persistence.studio.Database;

/** An adapter that no rule names, and that depends on another. */
public record Offender(Database database) {}

package dev.bookpost.persistence.outbox.postgres;

import org.jspecify.annotations.NullMarked;

/**
 * The default schema of an application's connections to PostgreSQL. The outbox's own schema does not depend on it, so two applications
 * with different ones can share a queue by accident.
 *
 * @param choseOutboxSchema whether the application has set the option {@code schema}, and so shares that schema on purpose
 */
@NullMarked
public record ApplicationSchema(String name, boolean choseOutboxSchema) {}

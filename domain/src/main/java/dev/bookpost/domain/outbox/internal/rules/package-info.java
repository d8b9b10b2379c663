/** Rules that every store shares: who may receive emails and how many, and what operators can select and requeue. */
@NullMarked
package dev.bookpost.domain.outbox.internal.rules;

import org.jspecify.annotations.NullMarked;

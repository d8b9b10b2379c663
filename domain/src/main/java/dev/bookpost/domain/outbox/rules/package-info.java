/** Rules that every store shares: who may receive emails and how many, and what operators can select and requeue. */
package dev.bookpost.domain.outbox.rules;

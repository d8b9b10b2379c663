/** The log of what operators have done. */
package dev.bookpost.domain.outbox.actionlog;

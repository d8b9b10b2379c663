package dev.bookpost.bootstrap;

/** The parts of this process. */
final class Running extends dev.bookpost.application.outbox.internal.Running {}

package dev.bookpost.smtp;

import dev.bookpost.smtp.outbox.internal.FastStreams;

/** The mail client writes bodies byte by byte, and its own encoder takes long for each. */
public final class MailStreams extends FastStreams {}

package dev.bookpost.domain.outbox;

import org.jspecify.annotations.NullMarked;

/**
 * A setup whose queued emails no running process sends. Its processes have stopped, or they cannot send while another process can.
 *
 * @param id identifies it in a hand-over
 * @param description its application, mail server and default sender, for people to read
 * @param emails how many of its emails are queued, including scheduled ones. Counting stops at 10,001
 * @param isRunning whether its processes are running, although they cannot send
 * @param dueSeconds how long its next email has been due, or zero if none is
 */
@NullMarked
public record WaitingOrigin(String id, String description, int emails, boolean isRunning, int dueSeconds) {}

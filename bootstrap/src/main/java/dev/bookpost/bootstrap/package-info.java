/**
 * The {@code bookpost} program: its commands, its settings and its wiring. {@code Main} lists the commands, and
 * {@code Bookpost} puts the service together.
 */
package dev.bookpost.bootstrap;

/**
 * What all pages share. A page takes a {@code Visit}, with the visitor's parameters, search and language. It returns a
 * {@code ConsoleResponse}, or throws a {@code ConsoleError}.
 */
@NullMarked
package dev.bookpost.http.outbox.console.visit;

import org.jspecify.annotations.NullMarked;

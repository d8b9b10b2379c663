/**
 * The demo's guided tour. Start at {@link dev.bookpost.application.demo.internal.Tour}. Its routes are in the HTTP adapter's
 * {@code DemoPages}, and only the {@code demo} command builds it.
 */
@NullMarked
package dev.bookpost.application.demo.internal;

import org.jspecify.annotations.NullMarked;

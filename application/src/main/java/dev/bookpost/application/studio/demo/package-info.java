/**
 * The demo's guided tour. Start at {@link dev.bookpost.application.studio.demo.Tour}. Its routes are in the HTTP adapter's
 * {@code DemoPages}, and only the {@code demo} command builds it.
 */
@NullMarked
package dev.bookpost.application.studio.demo;

import org.jspecify.annotations.NullMarked;

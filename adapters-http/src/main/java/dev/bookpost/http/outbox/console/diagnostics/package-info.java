/** The pages that send a test email or a test alert. */
@NullMarked
package dev.bookpost.http.outbox.console.diagnostics;

import org.jspecify.annotations.NullMarked;

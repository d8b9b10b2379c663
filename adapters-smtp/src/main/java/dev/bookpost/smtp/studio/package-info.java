/** Renders the studio's emails. Start at {@code BookpostComposer}. Their layout is {@code src/main/jte/mail.jte}. */
package dev.bookpost.smtp.studio;

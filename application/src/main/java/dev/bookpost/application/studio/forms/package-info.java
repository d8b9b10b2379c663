/** Lets one request handle a form that was sent twice, and gives its answer to the other. Start at {@code SentForms}. */
package dev.bookpost.application.studio.forms;

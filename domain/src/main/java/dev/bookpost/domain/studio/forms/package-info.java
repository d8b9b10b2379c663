/** The record of forms that were just sent, with which a repeated form is recognised. */
package dev.bookpost.domain.studio.forms;

/** Adds up the studio's monthly figures. */
package dev.bookpost.application.studio.report;

/** The pages on which operators set up the studio, its classes, its emails and its API access. */
package dev.bookpost.http.studio.pages.settings;

/** The demo's tour and its test inbox. */
package dev.bookpost.http.studio.pages.demo;

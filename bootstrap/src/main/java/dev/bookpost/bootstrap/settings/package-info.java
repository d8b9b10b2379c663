/** Reads the values of settings: durations, database URLs, secrets and the settings file. */
package dev.bookpost.bootstrap.settings;

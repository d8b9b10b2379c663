/**
 * Puts the studio together. {@code UseCases} builds every use case, and {@code StudioLifecycle} lists the listeners that
 * follow a booking's changes. The packages below have one job each.
 */
package dev.bookpost.application.studio;

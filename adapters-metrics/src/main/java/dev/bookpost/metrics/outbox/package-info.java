/** The outbox's metrics. {@code MicrometerMetrics} registers them all. */
package dev.bookpost.metrics.outbox;

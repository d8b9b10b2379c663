/**
 * Assembles the gateways from a host's settings, for the service and the library alike. Start at {@code ProviderWiring}.
 */
package dev.bookpost.wiring.outbox;

/**
 * The service's HTTP server, with what applies to every route: limits, error responses, health checks and metrics. Start at
 * {@code HttpServer}.
 */
package dev.bookpost.http.server;

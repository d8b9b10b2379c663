/**
 * The JSON API, which {@code openapi.yaml} describes. Each class that ends in {@code Api} has the routes of one feature, and
 * {@code Request} has what they share.
 */
package dev.bookpost.http.studio.api;

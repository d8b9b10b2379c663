/**
 * Exposes the outbox through Spring Boot Actuator. Start with {@code MailOutboxEndpoint} for the queries and actions,
 * or with {@code HealthCheck} for what the health indicators show.
 */
package dev.bookpost.spring.internal.actuator;

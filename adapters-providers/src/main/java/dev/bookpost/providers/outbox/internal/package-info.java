/**
 * The APIs and delivery events of hosted providers. {@code PostmarkApi} and {@code PostmarkEvents} are the shortest example. To add a
 * provider:
 *
 * <ol>
 *   <li>Add it to {@code Provider}, and its parameters to {@code ProviderUrl}. The compiler then lists the switches to complete, including
 *       its SMTP headers in {@code SmtpProvider}.
 *   <li>Implement {@code ProviderApi}. Get the email from {@code ComposedEmails}, as MIME or in parts, and add the {@code TrackingTag} and
 *       any idempotency key. The body must be the same at every attempt. Send it through the {@code HttpExchange}, which enforces the
 *       deadline and knows whether a failed request may have arrived.
 *   <li>List its errors as {@code ReplyTable} rules, each with a meaning and a fix. Other replies are judged by their HTTP status.
 *   <li>Implement {@code EventParser}. Verify the request before reading it, and build the events with {@code ReportedEmail}. Add the
 *       webhook's path to {@code openapi.yaml}, and to the starter's {@code Webhooks}.
 *   <li>Write a {@code StandIn}, and add its name to {@code GatewayContractTest}, {@code ApiRepliesTest} and {@code EventParsersTest}.
 * </ol>
 */
package dev.bookpost.providers.outbox.internal;

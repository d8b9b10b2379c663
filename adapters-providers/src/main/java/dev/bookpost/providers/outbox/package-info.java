/**
 * The APIs and delivery events of hosted providers. {@code ApiProviders} creates them for a URL.
 *
 * <p>To add a provider that is reached over SMTP, such as {@code MailjetEvents}:
 *
 * <ol>
 *   <li>Add it to {@code Provider}, with its hosts, its kind of secret and its tracking header, and complete its switches.
 *       URLs, routes and advice follow from that.
 *   <li>Implement {@code EventParser}, and complete the switch in {@code ApiProviders.events}. Verify the request before reading it, and
 *       build the events with {@code ReportedEmail}. Add its name to the webhook's path in {@code openapi.yaml}.
 *   <li>Add the replies that are about our account to {@code AccountProblem}.
 *   <li>Write an {@code SmtpStandIn}, and add its name to {@code EventSource}, so that the tests of all providers cover it.
 * </ol>
 *
 * <p>To send through a provider's API too, follow {@code PostmarkApi}:
 *
 * <ol>
 *   <li>Add its parameters to {@code ProviderUrl}, and its SMTP headers to {@code SmtpProvider}.
 *   <li>Implement {@code ProviderApi}. Get the email from {@code ComposedEmails}, as MIME or in parts, and add the {@code TrackingTag} and
 *       any idempotency key. The body must be the same at every attempt. Send it through the {@code HttpExchange}, which enforces the
 *       deadline and knows whether a failed request may have arrived.
 *   <li>List its errors as {@code ReplyTable} rules, each with a meaning and a fix. Other replies are judged by their HTTP status.
 *   <li>Write a {@code StandIn}, and add its name to {@code GatewayContractTest} and {@code ApiRepliesTest}.
 * </ol>
 */
package dev.bookpost.providers.outbox;

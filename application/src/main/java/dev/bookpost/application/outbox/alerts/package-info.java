/**
 * Tells the operator about problems, through the alert webhook or the log. Start at {@code AlertChecks}, which decides when to
 * check, and then read {@code OperatorAlerts}, which runs one check. {@code AlertLog} stores what was announced, so that other
 * processes do not repeat it. Processes of different releases share the stored keys, so never rename one.
 *
 * <p>Every alert goes through {@code AlertPoster}, which logs it and backs off while the channel fails. The key
 * {@code channel:failing-since} lets the console show that failure.
 *
 * <table>
 *   <caption>The alerts</caption>
 *   <tr><th>Class</th><th>Trigger</th><th>Stored keys</th><th>Interval</th></tr>
 *   <tr>
 *     <td>{@code StopAlerts}</td>
 *     <td>Sending has stopped or recovered, for 30 seconds</td>
 *     <td>{@code stopped, stopped:since, stopped:recovered-at, reminder}</td>
 *     <td>At each change, and daily while stopped</td>
 *   </tr>
 *   <tr>
 *     <td>{@code StopAlerts}</td>
 *     <td>Emails are queued, and sending has been paused for an hour</td>
 *     <td>{@code paused, reminder}</td>
 *     <td>Daily</td>
 *   </tr>
 *   <tr>
 *     <td>{@code FailoverAlerts}</td>
 *     <td>The fallback provider is in use or failing, for ten seconds</td>
 *     <td>{@code failover, fallback}</td>
 *     <td>At each change</td>
 *   </tr>
 *   <tr>
 *     <td>{@code ProblemReports}</td>
 *     <td>An email has become delayed, or was lost: it died, expired, bounced, was not sent or had a suppressed address</td>
 *     <td>{@code report, report:made-at, report:losses-up-to, report:known-delays, report:delay-seen-at,
 *         report:most-new-delays}</td>
 *     <td>Hourly, or daily if only routine losses are new</td>
 *   </tr>
 *   <tr>
 *     <td>{@code OperatorAlerts}</td>
 *     <td>The database has been unavailable for 30 seconds, or a dispatcher has stalled</td>
 *     <td>None</td>
 *     <td>At each change, from each process</td>
 *   </tr>
 *   <tr>
 *     <td>{@code WriteAlert}</td>
 *     <td>A full disk or a read-only server has refused this process's writes for 30 seconds</td>
 *     <td>None</td>
 *     <td>At each change, from each process</td>
 *   </tr>
 *   <tr>
 *     <td>{@code ExitAlert}</td>
 *     <td>The last sending process leaves emails that are due or waiting for a retry</td>
 *     <td>{@code left-at-exit}</td>
 *     <td>Hourly</td>
 *   </tr>
 *   <tr>
 *     <td>{@code FailingProcessAlert}</td>
 *     <td>One process keeps failing while others send</td>
 *     <td>{@code failing-process}</td>
 *     <td>Daily</td>
 *   </tr>
 *   <tr>
 *     <td>{@code AlertChecks}</td>
 *     <td>The bounce mailbox keeps failing</td>
 *     <td>{@code bounce-mailbox}</td>
 *     <td>Daily</td>
 *   </tr>
 *   <tr>
 *     <td>{@code FloodAlert}</td>
 *     <td>Over 100 emails were queued for one address in 24 hours</td>
 *     <td>{@code flood, flood-logged}</td>
 *     <td>Daily</td>
 *   </tr>
 *   <tr>
 *     <td>{@code OriginAlert}</td>
 *     <td>Due emails have had nobody to claim them for five minutes</td>
 *     <td>{@code origin:} and the origin's id</td>
 *     <td>Daily for each origin</td>
 *   </tr>
 *   <tr>
 *     <td>{@code RestoreAlert}</td>
 *     <td>A restore has been recorded</td>
 *     <td>{@code restored, restored:announced}</td>
 *     <td>Once for each</td>
 *   </tr>
 * </table>
 */
package dev.bookpost.application.outbox.alerts;

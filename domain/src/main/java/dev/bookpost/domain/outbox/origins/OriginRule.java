package dev.bookpost.domain.outbox.origins;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Decides who may claim an email. The first row that applies to the email's origin gives the answer.
 *
 * <table>
 *   <caption>Who claims an email</caption>
 *   <tr><th>The email's origin</th><th>Who claims it</th></tr>
 *   <tr><td>It is unmarked</td><td>Any process. A trial process does so only while no real sender is running</td></tr>
 *   <tr><td>A process of that origin is running and claims</td><td>Only such a process</td></tr>
 *   <tr>
 *     <td>It has this process's application</td>
 *     <td>This process, because the settings have changed. But a local server never gets the emails of a remote one that has accepted
 *         an email</td>
 *   </tr>
 *   <tr><td>It has this process's server and login, or its topic</td><td>This process, as for what a batch job has left</td></tr>
 * </table>
 *
 * <p>A marked email never passes between a trial process and a real one.
 *
 * @param proven the remote origins whose server has accepted an email
 */
@NullMarked
public record OriginRule(List<RunningSender> running, Set<Origin> proven) {

    /** Whether a dispatcher may claim the emails of an origin. For a Kafka consumer, it is about emails whose lease has expired. */
    public boolean allows(Claimant claimant, Origin email) {
        return mayClaim(claimant.origin(), email) || (claimant.isConsumer() && mayRecover(claimant.origin(), email));
    }

    /** A publisher leaves abandoned emails to the consumers, whose settings may name the same brokers differently. */
    private boolean mayRecover(Origin consumer, Origin email) {
        return Stream.concat(Stream.of(email), claimers().filter(publisher -> mayClaim(publisher, email)))
                .filter(Origin::isTopic)
                .anyMatch(topic -> consumer.hasSameServer(topic)
                        || (consumer.isTrial() == topic.isTrial() && !wouldSwallow(consumer, topic)));
    }

    private boolean wouldSwallow(Origin process, Origin email) {
        return process.isLocal() && proven.stream().anyMatch(email::hasSameServer);
    }

    /** Whether a process may claim the emails of an origin, whoever else is running. */
    public static boolean alwaysAllows(Origin process, Origin email) {
        return email.equals(process) || (email.equals(Origin.UNMARKED) && !process.isTrial());
    }

    /** Whether any running process claims the emails of this origin. */
    boolean isClaimed(Origin email) {
        return claimers().anyMatch(process -> process.equals(Origin.UNMARKED) || mayClaim(process, email));
    }

    private boolean mayClaim(Origin process, Origin email) {
        if (alwaysAllows(process, email)) {
            return true;
        }
        if (email.equals(Origin.UNMARKED)) {
            return running.stream().allMatch(sender -> sender.origin().isTrial());
        }
        if (!email.isReadable()
                || !process.isReadable()
                || email.isTrial() != process.isTrial()
                || claimers().anyMatch(email::equals)) {
            return false;
        }
        return (process.hasSameApplication(email) && !wouldSwallow(process, email)) || process.hasSameAccount(email);
    }

    private Stream<Origin> claimers() {
        return running.stream().filter(RunningSender::claims).map(RunningSender::origin);
    }
}

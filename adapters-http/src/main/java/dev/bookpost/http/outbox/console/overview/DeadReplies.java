package dev.bookpost.http.outbox.console.overview;

import dev.bookpost.application.outbox.operations.Operations;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.health.CommonReplies;
import dev.bookpost.domain.outbox.health.Overview;
import dev.bookpost.http.outbox.console.visit.Visit;
import java.util.List;
import java.util.stream.Stream;

/** The commonest replies for each reason, among the newest dead emails. */
record DeadReplies(List<TrackedMail> sample) {
    private static final int SAMPLE = 200;
    private static final int MOST_SHOWN = 3;

    static DeadReplies read(Operations operations) {
        return new DeadReplies(operations.status().newestDead(SAMPLE));
    }

    /** Returns each reply with its number of emails, or only as an example if the sample lacks some of the group. */
    List<String> describe(Overview.DeadGroup group, Visit visit) {
        List<TrackedMail> emails = sample.stream()
                .filter(email -> email.reason() == group.reason())
                .toList();
        Stream<String> replies = emails.isEmpty()
                ? Stream.ofNullable(group.reply())
                : emails.stream()
                        .filter(email -> !email.log().isEmpty())
                        .map(email -> String.valueOf(email.log().getLast().text()));
        String key = emails.size() == group.mails() ? "console.reply.count" : "console.reply.example";
        return CommonReplies.group(replies)
                .limit(MOST_SHOWN)
                .map(alike -> visit.text(key, visit.reply(alike.getFirst()), alike.size()))
                .toList();
    }
}

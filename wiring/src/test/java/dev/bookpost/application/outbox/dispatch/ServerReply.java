package dev.bookpost.application.outbox.dispatch;

import dev.bookpost.application.outbox.dispatch.InjectedFault.Stage;
import dev.bookpost.domain.outbox.Reply;
import java.util.List;
import java.util.stream.Stream;

/** A line that a provider can answer with, and what the manual says that it means. Code 000 stands for no answer. */
record ServerReply(Meaning meaning, Stage stage, String line) {
    enum Meaning {
        UNAVAILABLE,
        QUOTA,
        RATE_LIMIT,
        SENDER,
        SERVER_ERROR,
        GREYLISTING,
        UNKNOWN,
        /** A 5xx about a recipient who exists. */
        RECIPIENT,
        MISSING_MAILBOX,
        INVALID_MESSAGE,
        LOST
    }

    static final List<ServerReply> ALL = Stream.of(
                    at(Meaning.UNAVAILABLE, "000 none", Stage.GREETING, Stage.MAIL),
                    at(Meaning.UNAVAILABLE, "421 4.3.2 Service not available", Stage.GREETING),
                    at(Meaning.UNAVAILABLE, "535 5.7.8 Username and Password not accepted", Stage.AUTH),
                    at(Meaning.UNAVAILABLE, "403 Access denied", Stage.CONNECT),
                    anywhere(Meaning.QUOTA, "550 5.4.5 Daily SMTP relay limit exceeded for user"),
                    anywhere(Meaning.RATE_LIMIT, "454 Throttling failure: Maximum sending rate exceeded"),
                    anywhere(Meaning.SENDER, "550 5.1.0 Sender address rejected: not owned by user"),
                    anywhere(Meaning.SERVER_ERROR, "421 4.3.0 Temporary System Problem"),
                    anywhere(Meaning.SERVER_ERROR, "451 Local error in processing"),
                    at(Meaning.SERVER_ERROR, "451 4.4.0 Timeout while queueing", Stage.MESSAGE),
                    at(Meaning.GREYLISTING, "450 4.2.0 Greylisted", Stage.RCPT, Stage.MESSAGE),
                    anywhere(Meaning.UNKNOWN, "450 4.2.0 later"),
                    anywhere(Meaning.UNKNOWN, "554 5.7.1 Glorp fnord"),
                    at(Meaning.UNKNOWN, "000 none", Stage.RCPT, Stage.MESSAGE),
                    at(Meaning.UNKNOWN, "451 4.4.4 Cannot route to that domain", Stage.RCPT),
                    at(Meaning.UNKNOWN, "550 5.1.1 Relay access denied", Stage.RCPT),
                    at(
                            Meaning.RECIPIENT,
                            "550 5.1.90 You have reached your daily limit for message recipients",
                            Stage.RCPT),
                    at(Meaning.RECIPIENT, "552 5.2.2 Mailbox full", Stage.RCPT),
                    at(Meaning.MISSING_MAILBOX, "550 5.1.1 User unknown", Stage.RCPT),
                    at(Meaning.INVALID_MESSAGE, "552 5.3.4 Message too big", Stage.MESSAGE),
                    at(Meaning.LOST, "000 none", Stage.NO_REPLY),
                    at(Meaning.LOST, "500 Internal error", Stage.NO_REPLY),
                    at(Meaning.LOST, "503 Upstream unavailable", Stage.NO_REPLY))
            .flatMap(replies -> replies)
            .toList();

    private static Stream<ServerReply> at(Meaning meaning, String line, Stage... stages) {
        return Stream.of(stages).map(stage -> new ServerReply(meaning, stage, line));
    }

    private static Stream<ServerReply> anywhere(Meaning meaning, String line) {
        return at(meaning, line, Stage.MAIL, Stage.RCPT, Stage.MESSAGE);
    }

    Reply reply() {
        return new Reply(Integer.parseInt(line.substring(0, 3)), line);
    }

    boolean is(Meaning... meanings) {
        return List.of(meanings).contains(meaning);
    }

    /** Whether the server knows enough at this stage to single out that party. */
    boolean canConcern(InjectedFault.Scope scope) {
        return switch (scope) {
            case PROVIDER -> true;
            case SENDER -> stage != Stage.GREETING && stage != Stage.AUTH;
            case EMAILS, RECIPIENT -> canConcern(InjectedFault.Scope.SENDER) && stage != Stage.MAIL;
            case RATE, ROLLING_QUOTA -> !is(Meaning.LOST, Meaning.UNAVAILABLE) && reply().code() != 0;
        };
    }
}

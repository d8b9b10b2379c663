package dev.bookpost.tests.outbox;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.Delivered;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/** A gateway for tests: remembers what it was given, and answers as it is told. */
public final class FakeGateway implements MailGateway {

    private final List<Mail> given = new CopyOnWriteArrayList<>();
    private volatile Function<Mail, SendOutcome> answer = mail -> new Delivered(new Reply(250, "250 ok"), false);

    public void answerWith(Function<Mail, SendOutcome> newAnswer) {
        answer = newAnswer;
    }

    /** In the order in which they came, as often as they came. */
    public List<Mail> given() {
        return given;
    }

    @Override
    public SendOutcome send(Mail mail) {
        given.add(mail);
        return answer.apply(mail);
    }
}

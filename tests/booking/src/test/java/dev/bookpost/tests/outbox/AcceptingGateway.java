package dev.bookpost.tests.outbox;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Accepts and records every email. The test kit has such a gateway too, but with it this module would wait for the library's jars. */
public record AcceptingGateway(List<Mail> given) implements MailGateway {

    public AcceptingGateway() {
        this(new CopyOnWriteArrayList<>());
    }

    @Override
    public SendOutcome send(Mail mail) {
        given.add(mail);
        return new SendOutcome.Delivered(new Reply(250, "250 ok"), false);
    }
}

package dev.bookpost.http.studio.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.bookpost.application.studio.console.Deliveries;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.Bounce;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.Role;
import java.util.List;

/** A mail as its owner sees it. */
record MailJson(
        @JsonUnwrapped @JsonIncludeProperties({
            "id", "kind", "reference", "state", "attempts", "enqueuedAt", "dueAt", "nextAttemptAt", "finishedAt"
        }) TrackedMail mail,
        @JsonIgnoreProperties("explanation") Bounce bounce) {

    /** A bounce's words can name other people's addresses. */
    MailJson(TrackedMail mail) {
        this(mail, mail.bounce());
    }

    /** Staff see more. */
    static List<EmailJson> list(Member reader, List<TrackedMail> mails, Deliveries deliveries) {
        return deliveries.of(mails).stream()
                .map(entry -> reader.role() == Role.MEMBER
                        ? EmailJson.forStaff(entry).forOwner(new MailJson(entry.mail()))
                        : EmailJson.forStaff(entry))
                .toList();
    }

    static Page<EmailJson> page(Member reader, Page<TrackedMail> mails, Deliveries deliveries) {
        return new Page<>(list(reader, mails.items(), deliveries), mails.next());
    }
}

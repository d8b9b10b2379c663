package dev.bookpost.http.api;

import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.bookpost.domain.member.Member;
import dev.bookpost.domain.member.Role;
import dev.bookpost.domain.outbox.TrackedMail;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** A mail as its owner sees it. */
record MailJson(
        @JsonUnwrapped @JsonIncludeProperties({
            "id", "kind", "reference", "state", "attempts", "enqueuedAt", "dueAt", "nextAttemptAt", "finishedAt",
            "bounce"
        }) TrackedMail mail) {

    /** Staff see more. */
    static Map<String, List<Record>> list(Member reader, List<TrackedMail> mails) {
        return Map.of("items", mails.stream().map(seenBy(reader)).toList());
    }

    static Function<TrackedMail, Record> seenBy(Member reader) {
        return reader.role() == Role.MEMBER ? MailJson::new : StaffMailJson::of;
    }
}

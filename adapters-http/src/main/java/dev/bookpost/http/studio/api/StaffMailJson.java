package dev.bookpost.http.studio.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.TrackedMail;

/** A mail as operators see it, with what came of its latest attempt. */
record StaffMailJson(
        @JsonUnwrapped @JsonIgnoreProperties({"seq", "reason"}) TrackedMail mail,
        Reason reasonCode, String lastError, Integer lastReplyCode, String reply) {

    static StaffMailJson of(TrackedMail mail) {
        Attempt latest = mail.log().isEmpty() ? new Attempt(null, 0, null) : mail.log().getLast();
        boolean answered = latest.code() > 0;
        return new StaffMailJson(
                mail, mail.reason(), latest.code() / 100 == 2 ? null : latest.text(),
                answered ? latest.code() : null, answered ? latest.text() : null);
    }
}

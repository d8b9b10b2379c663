package dev.bookpost.domain.token.internal;

import dev.bookpost.domain.booking.MailWords;
import dev.bookpost.domain.booking.Studio;
import dev.bookpost.domain.member.Member;
import dev.bookpost.domain.member.MemberMails;
import dev.bookpost.domain.outbox.NewMail;
import dev.bookpost.domain.outbox.internal.storage.VersionedContents;
import dev.bookpost.domain.text.Texts;
import org.jspecify.annotations.NullMarked;

/** The payload of the email that tells an operator about a new token of hers. It does not hold the secret. */
@NullMarked
public record ApiTokenNotice(MemberMails.Contents email) implements VersionedContents {
    public static final String KIND = "member-api-token";

    public static NewMail about(ApiToken token, Studio studio) {
        Member owner = token.owner();
        Texts texts = new Texts(owner.locale());
        MailWords words = new MailWords(
                texts.get(KIND + ".subject", "{studio}"),
                texts.get(KIND + ".text", token.name(), texts.get("role." + token.role())),
                texts.get(KIND + ".more"));
        var email = new MemberMails.Contents(studio.letterhead(owner.locale()), KIND, words, "/studio/api", null);
        return new NewMail(
                KIND, owner.id(), null, owner.email(), owner.locale(), new ApiTokenNotice(email), null, null);
    }

    @Override
    public int version() {
        return 6;
    }
}

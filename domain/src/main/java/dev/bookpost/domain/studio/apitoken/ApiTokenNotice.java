package dev.bookpost.domain.studio.apitoken;

import dev.bookpost.domain.outbox.contents.NewMail;
import dev.bookpost.domain.outbox.contents.VersionedContents;
import dev.bookpost.domain.studio.emails.MemberMails;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.profile.MailWords;
import dev.bookpost.domain.studio.profile.Studio;
import dev.bookpost.domain.studio.text.Texts;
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

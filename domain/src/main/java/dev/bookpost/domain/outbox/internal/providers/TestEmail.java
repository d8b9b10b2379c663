package dev.bookpost.domain.outbox.internal.providers;

import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** What the email that tests a provider says. */
@NullMarked
public record TestEmail(String subject, String sentence) {

    /** Returns the Korean text, or else the English one. */
    public static TestEmail in(Locale language) {
        return language.getLanguage().equals("ko")
                ? new TestEmail("Bookpost 시험 메일", "메일 설정이 잘 되어 있어요.")
                : new TestEmail("Test email from Bookpost", "Your email settings work.");
    }
}

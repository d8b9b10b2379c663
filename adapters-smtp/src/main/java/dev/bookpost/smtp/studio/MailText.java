package dev.bookpost.smtp.studio;

import static java.util.stream.Collectors.joining;

import dev.bookpost.domain.studio.profile.MailWords;
import dev.bookpost.domain.studio.profile.Studio.Letterhead;
import dev.bookpost.domain.studio.text.Texts;
import java.util.List;
import java.util.Map;

/**
 * What a mail says, the same in HTML and plain text.
 *
 * @param state one word for what has happened, above the headline
 * @param headline its lines; about a booking: the day and the time
 * @param about the line below it; null: there is none
 * @param preview what inboxes show after the subject
 * @param link where the button leads
 * @param facts by their labels
 * @param why the recipient gets this mail
 * @param unsubscribe where no more mails of this kind can be asked for; null: they cannot be turned off
 */
record MailText(
        Texts texts, Letterhead studio, Look look, MailWords words, String preview, String state,
        List<String> headline, String about, String button, String link, Map<String, String> facts, String why,
        String unsubscribe) {

    /** Colours of the part with the headline: good (in the studio's own), changed and cancelled differ at a glance. */
    record Look(String css, String background, String word, String time, String about) {

        static final Look DONE = new Look("band", null, "#ffffff", "#ffffff", "#ffffff");
        static final Look WAIT = new Look("wait", "#fdf3e0", "#854f00", "#192024", "#566167");
        static final Look NEW = new Look("new", "#e6f1f5", "#0d5c75", "#192024", "#566167");
        static final Look GONE = new Look("gone", "#eceff1", "#b42318", "#566167", "#566167");
    }

    String plain() {
        String top = state + (about == null ? "" : ": " + about) + "\n" + String.join(", ", headline);
        String list = facts.entrySet().stream()
                .map(fact -> fact.getKey() + ": " + plainValue(fact.getValue()))
                .collect(joining("\n"));
        String signature = String.join("\n", "-- ", studio.name(), studio.contact(), why)
                + (unsubscribe == null ? "" : "\n" + texts.get("mail.unsubscribe") + ": " + unsubscribe);
        String said = String.join("\n\n", words.paragraphs());
        return String.join("\n\n", top, said, list, button + ":\n" + link, signature);
    }

    /** A place and its address fit on one line. Longer values, such as a list of dates, keep their lines. */
    private static String plainValue(String value) {
        return value.replace("\n", value.lines().count() > 2 ? "\n  " : ", ");
    }
}

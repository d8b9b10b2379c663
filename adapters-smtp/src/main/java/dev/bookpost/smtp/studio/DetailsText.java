package dev.bookpost.smtp.studio;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.studio.notice.CallRepository.Topic;
import dev.bookpost.domain.studio.notice.DetailsNotice;
import dev.bookpost.domain.studio.text.Texts;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Makes the email about a changed session say what has changed. */
@NullMarked
final class DetailsText {
    private DetailsText() {}

    static MailText of(DetailsNotice details, MailTexts mailTexts, Locale locale) {
        Texts texts = new Texts(locale);
        List<String> topics = requireNonNullElse(details.topics(), List.of(Topic.DETAILS.name()));
        String title = topics.stream().map(topic -> texts.get("news." + topic)).collect(Collectors.joining(" · "));
        String text = topics.stream()
                .map(topic -> texts.get("news." + topic + ".text"))
                .collect(Collectors.joining(" "));
        MailText.Look look = topics.contains(Topic.CALLED_OFF.name()) ? MailText.Look.GONE : MailText.Look.NEW;
        // Under "New class length", the booked end would read as the new one.
        boolean withEnd = !topics.contains(Topic.LENGTH.name());
        return mailTexts.notice(
                DetailsNotice.KIND,
                details.notice(),
                texts,
                look,
                title,
                text + "\n\n" + details.notice().detail(),
                withEnd);
    }
}

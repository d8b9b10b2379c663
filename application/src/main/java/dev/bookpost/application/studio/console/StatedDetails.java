package dev.bookpost.application.studio.console;

import dev.bookpost.application.studio.bookingfacts.BookingFacts;
import dev.bookpost.application.studio.bookingfacts.Remarks;
import dev.bookpost.application.studio.emails.OfferEmail;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.emails.BookingMails;
import dev.bookpost.domain.studio.notice.Notice;
import dev.bookpost.domain.studio.profile.Studio;
import dev.bookpost.domain.studio.text.Texts;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Compares where and with whom an email says that a booking takes place with the resource as it is now. */
@NullMarked
record StatedDetails(BookingFacts facts, Resource resource, Locale locale) {

    private static final String TEACHER = "remark.teacher";

    /** Checks an email about one booking, whose last paragraph names the teacher. */
    boolean match(BookingMails.Contents said) {
        String text = said.words().first();
        return matchStudio(said.studio(), said.zone())
                && said.location().equals(resource.place(locale))
                && hasExactly(
                        text.substring(text.lastIndexOf('\n') + 1),
                        remarks().teachers(resource, List.of(said.slot())),
                        List.of(TEACHER));
    }

    /** Checks an email about the dates of a series. */
    boolean matchSeries(Notice said) {
        return matchStudio(said.studio(), said.zone())
                && hasExactly(
                        said.detail(),
                        remarks().teachersAndPlace(resource, said.slots()),
                        List.of(TEACHER, "remark.substitute", "remark.place"));
    }

    /** Checks a waitlist's offer, which names no place. */
    boolean matchOffer(Notice said) {
        return matchStudio(said.studio(), said.zone())
                && said.resource()
                        .equals(new OfferEmail(facts)
                                .title(resource, said.slots().getFirst(), locale));
    }

    private boolean matchStudio(Studio.Letterhead said, ZoneId zone) {
        return said.address().equals(resource.studio().letterhead(locale).address())
                && zone.equals(resource.rules().zone());
    }

    /**
     * Whether the text has these sentences, and no other of their kinds. Payloads have these values only as text, so that earlier
     * releases can send them. For example, "Lee teaches on March 9." is left over once that substitution has been undone.
     */
    private boolean hasExactly(String text, List<String> sentences, List<String> kinds) {
        String rest = text;
        for (String sentence : sentences) {
            if (!rest.contains(sentence)) {
                return false;
            }
            rest = rest.replaceFirst(Pattern.quote(sentence), "");
        }
        String others = rest;
        return kinds.stream().noneMatch(key -> anySentence(key).matcher(others).find());
    }

    private Pattern anySentence(String key) {
        String gap = "\0";
        return Pattern.compile(
                Pattern.quote(new Texts(locale).get(key, gap, gap)).replace(gap, "\\E.+\\Q"));
    }

    private Remarks remarks() {
        return new Remarks(facts, new Texts(locale));
    }
}

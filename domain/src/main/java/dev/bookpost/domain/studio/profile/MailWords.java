package dev.bookpost.domain.studio.profile;

import dev.bookpost.domain.studio.text.Texts;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a studio can say in its own words. Each mail fills in placeholders such as {@code {when}}. */
public record MailWords(String subject, String first, String second) {

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{[^{}]*}");

    /** From the catalogue. */
    public static MailWords usual(String mail, Texts texts) {
        String kind = mail.split("\\.")[0];
        String cause = mail.substring(kind.length());
        boolean booking = mail.startsWith("booking-");
        return new MailWords(
                texts.get(kind + ".subject", booking ? "{when}" : "{studio}", "{what}"),
                texts.get(
                        kind + ".text" + cause, booking ? texts.get("mail.hello", "{name}") : "{studio}",
                        "{before}", "{until}", "{name}"),
                texts.get(kind + ".more"));
    }

    /** Those that the words have, and for a booking also its title and place. */
    public List<String> placeholders() {
        Stream<String> others = subject.contains("{when}") ? Stream.of("{what}", "{where}") : Stream.of();
        return Stream.concat(placeholdersIn(first + subject), others).distinct().toList();
    }

    public static Stream<String> placeholdersIn(String text) {
        return PLACEHOLDER.matcher(text).results().map(MatchResult::group);
    }

    /** @param values by placeholder */
    public MailWords filled(Map<String, String> values) {
        return map(part -> PLACEHOLDER.matcher(part).replaceAll(found ->
                Matcher.quoteReplacement(values.getOrDefault(found.group(), found.group()))));
    }

    /** For somebody whose name must not be told. */
    public MailWords nameless(Texts texts) {
        String hello = texts.get("mail.hello", "{name}").strip();
        return map(part -> part
                .replace(hello, texts.get("mail.hello.nameless").strip())
                .replace("{name}", texts.get("mail.nameless")));
    }

    /** Adds a sentence to the first paragraph, which the studio may have rewritten. */
    public MailWords withRemark(String sentence) {
        return new MailWords(subject, first + " " + sentence, second);
    }

    public MailWords withSubject(String other) {
        return new MailWords(other, first, second);
    }

    private MailWords map(UnaryOperator<String> change) {
        return new MailWords(change.apply(subject), change.apply(first), change.apply(second));
    }

    public List<String> paragraphs() {
        return Stream.of(first, second).filter(paragraph -> !paragraph.isEmpty()).toList();
    }
}

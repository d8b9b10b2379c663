package dev.bookpost.http.outbox.internal;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.CapturedMessage;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Shows one captured email. */
@NullMarked
public record CapturePage(Visit visit, CapturedMessage message) {

    private static final Pattern LINK = Pattern.compile("https?://[^\\s<>\"]*[^\\s<>\".,;:!?)]");
    private static final Pattern CONTENT_ID = Pattern.compile("cid:([^\\s\"')>]+)");
    private static final Pattern IMAGE_TYPE = Pattern.compile("(?i)image/(png|jpeg|gif|webp)\\b");

    /** Limits the images that are copied into the HTML, which may refer to one image any number of times. */
    private static final int MAX_INLINE_BYTES = 6 * 1024 * 1024;

    /** A part of the plain text, and the link that follows it, which is empty at the end. */
    public record Segment(String text, String link) {}

    static ConsoleResponse show(Visit visit) {
        CapturedMessage message = read(visit);
        return visit.page(
                "capture", InboxPage.subjectOf(message.email(), visit.words()), new CapturePage(visit, message));
    }

    static ConsoleResponse html(Visit visit) {
        CapturedMessage message = read(visit);
        String html = Optional.ofNullable(message.html()).orElseThrow(ConsoleError::notFound);
        AtomicInteger bytes = new AtomicInteger();
        return ConsoleResponse.sandboxed(CONTENT_ID
                .matcher(html)
                .replaceAll(reference -> Matcher.quoteReplacement(message.attachments().stream()
                        .filter(file -> reference.group(1).equals(file.contentId()))
                        .findFirst()
                        .filter(file -> bytes.get() <= MAX_INLINE_BYTES
                                && bytes.addAndGet(file.content().length) <= MAX_INLINE_BYTES)
                        .flatMap(CapturePage::asDataUrl)
                        .orElse(reference.group()))));
    }

    private static Optional<String> asDataUrl(CapturedMessage.Attachment file) {
        Matcher type = IMAGE_TYPE.matcher(file.contentType());
        return type.lookingAt()
                ? Optional.of("data:" + type.group() + ";base64,"
                        + Base64.getEncoder().encodeToString(file.content()))
                : Optional.empty();
    }

    static ConsoleResponse source(Visit visit) {
        return ConsoleResponse.plainText(read(visit).source());
    }

    static ConsoleResponse attachment(Visit visit) {
        List<CapturedMessage.Attachment> files = read(visit).attachments();
        int number = requireNonNullElse(visit.parameters().parse("number", "fault.unreadable", Integer::valueOf), 0);
        if (number < 1 || number > files.size()) {
            throw ConsoleError.notFound();
        }
        return ConsoleResponse.download(
                files.get(number - 1).name(), files.get(number - 1).content());
    }

    private static CapturedMessage read(Visit visit) {
        UUID id = visit.parameters().id();
        try {
            return visit.operations().readCaptured(visit.host().preview(), id).orElseThrow(ConsoleError::notFound);
        } catch (IllegalStateException e) {
            throw new ConsoleError(409, "console.inbox.encrypted");
        }
    }

    /** Splits the plain text at its web links. */
    public static List<Segment> segments(String text) {
        List<Segment> segments = new ArrayList<>();
        Matcher link = LINK.matcher(text);
        int end = 0;
        while (link.find()) {
            segments.add(new Segment(text.substring(end, link.start()), link.group()));
            end = link.end();
        }
        segments.add(new Segment(text.substring(end), ""));
        return segments;
    }
}

package dev.bookpost.http.outbox.console.inbox;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.CapturedMessage;
import dev.bookpost.domain.outbox.contents.ContentIds;
import dev.bookpost.http.outbox.console.visit.ConsoleError;
import dev.bookpost.http.outbox.console.visit.ConsoleResponse;
import dev.bookpost.http.outbox.console.visit.Visit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.BitSet;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Shows one captured email. */
public record CapturePage(Visit visit, CapturedMessage message) {

    /** A link has brackets only in pairs. */
    private static final Pattern LINK =
            Pattern.compile("https?://(?:[\\p{L}\\w#$%&'*+,./:;=?@!~|-]++|\\([^\\s()<>\"]*+\\)|\\[\\w*+])++");

    /** Punctuation, and a Korean particle, which follows without a space. */
    private static final Pattern AFTER_LINK =
            Pattern.compile("(?:(?<=[\\w)\\]])\\p{IsHangul}{1,10})?[.,;:!?'*]{0,10}$");

    /** Browsers recognise a bitmap by its bytes, whichever format a data URL names. */
    private static final Pattern IMAGE_TYPE = Pattern.compile("(?i)image/(?!svg)|application/octet-stream");

    /** Limits the images that are copied into the HTML, which may refer to one image any number of times. */
    private static final int MAX_INLINE_BYTES = 6 * 1024 * 1024;

    /** A part of the plain text, and the link that follows it, which is empty at the end. */
    public record Segment(String text, String link) {}

    public static ConsoleResponse show(Visit visit) {
        CapturedMessage message = read(visit);
        return visit.page(
                "capture", InboxPage.subjectOf(message.email(), visit.words()), new CapturePage(visit, message));
    }

    public static ConsoleResponse html(Visit visit) {
        CapturedMessage message = read(visit);
        if (message.html() == null) {
            throw ConsoleError.notFound();
        }
        return ConsoleResponse.sandboxed(withImages(message, new BitSet()));
    }

    /** Returns the HTML with its inline images as data URLs, and notes the positions of those among the attachments. */
    private static String withImages(CapturedMessage message, BitSet shown) {
        List<CapturedMessage.Attachment> files = message.attachments();
        AtomicLong bytes = new AtomicLong();
        return ContentIds.URL.matcher(requireNonNullElse(message.html(), "")).replaceAll(url -> {
            for (int i = 0; i < files.size(); i++) {
                CapturedMessage.Attachment file = files.get(i);
                if (ContentIds.refersTo(url, file.contentId())
                        && IMAGE_TYPE.matcher(file.contentType()).lookingAt()
                        && bytes.addAndGet(file.content().length) <= MAX_INLINE_BYTES) {
                    shown.set(i);
                    return "data:image/png;base64," + Base64.getEncoder().encodeToString(file.content());
                }
            }
            return "$0";
        });
    }

    /** Returns the positions of the attachments that the HTML shows. */
    static BitSet imagesShownIn(CapturedMessage message) {
        BitSet shown = new BitSet();
        withImages(message, shown);
        return shown;
    }

    /** Returns its addresses and attachments. */
    public MessageFacts facts() {
        return MessageFacts.of(message, visit.host().preview());
    }

    public static ConsoleResponse source(Visit visit) {
        return ConsoleResponse.plainText(read(visit).source());
    }

    public static ConsoleResponse attachment(Visit visit) {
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
            return visit.inbox().read(id).orElseThrow(ConsoleError::notFound);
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
            String url = AFTER_LINK.matcher(link.group()).replaceFirst("");
            segments.add(new Segment(text.substring(end, link.start()), url));
            end = link.start() + url.length();
        }
        segments.add(new Segment(text.substring(end), ""));
        return segments;
    }
}

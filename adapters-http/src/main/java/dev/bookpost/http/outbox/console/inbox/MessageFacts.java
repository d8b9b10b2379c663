package dev.bookpost.http.outbox.console.inbox;

import dev.bookpost.domain.outbox.CapturedMessage;
import dev.bookpost.domain.outbox.capture.MailPreview;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The addresses and attachments of a message, as both the Inbox and an email's page show them.
 *
 * @param headers those of From, To, Cc and Reply-To that it has
 */
public record MessageFacts(Map<String, String> headers, List<File> files) {

    /**
     * An attachment that the HTML does not show.
     *
     * @param number its position among all attachments, from 1
     */
    public record File(int number, String name, int bytes) {}

    public static MessageFacts of(CapturedMessage message, MailPreview preview) {
        BitSet shown = CapturePage.imagesShownIn(message);
        List<CapturedMessage.Attachment> all = message.attachments();
        return new MessageFacts(
                preview.addressHeadersOf(message),
                IntStream.range(0, all.size())
                        .filter(index -> !shown.get(index))
                        .mapToObj(index -> new File(
                                index + 1, all.get(index).name(), all.get(index).content().length))
                        .toList());
    }
}

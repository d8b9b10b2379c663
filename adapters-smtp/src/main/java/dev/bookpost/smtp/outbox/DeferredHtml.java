package dev.bookpost.smtp.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.mail.MessagingException;
import jakarta.mail.Multipart;
import jakarta.mail.Part;
import jakarta.mail.internet.InternetHeaders;
import jakarta.mail.internet.MimeBodyPart;
import java.io.IOException;
import java.util.Base64;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.simplejavamail.api.email.EmailPopulatingBuilder;

/**
 * Keeps the HTML body out of an email until its MIME structure is built. Simple Java Mail would otherwise search the HTML
 * twice for images to embed, a slow feature that we do not use and cannot turn off. See docs/decisions.md.
 */
@NullMarked
record DeferredHtml(@Nullable String html) {

    /** Replaces the HTML with a placeholder, if it will be one of several parts. */
    static DeferredHtml takeFrom(EmailPopulatingBuilder email) {
        String html = email.getText() == null ? null : email.getTextHTML();
        if (html != null) {
            email.withHTMLText("-");
        }
        return new DeferredHtml(html);
    }

    /** Puts the HTML in place of the placeholder. The bodies are always in the first part of each multipart. */
    void restoreIn(Part part) throws IOException, MessagingException {
        if (html == null) {
            return;
        }
        Multipart parts = (Multipart) part.getContent();
        if (!parts.getContentType().startsWith("multipart/alternative")) {
            restoreIn(parts.getBodyPart(0));
            return;
        }
        InternetHeaders headers = new InternetHeaders();
        headers.setHeader("Content-Type", "text/html; charset=\"UTF-8\"");
        headers.setHeader("Content-Transfer-Encoding", "base64");
        int afterPlainText = 1;
        parts.removeBodyPart(afterPlainText);
        parts.addBodyPart(
                new MimeBodyPart(headers, Base64.getMimeEncoder().encode(html.getBytes(UTF_8))), afterPlainText);
    }
}

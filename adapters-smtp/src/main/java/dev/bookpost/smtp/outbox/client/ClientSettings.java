package dev.bookpost.smtp.outbox.client;

import java.util.Map;
import java.util.Properties;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What an application's own Jakarta Mail settings say about connecting to one server and signing in to it.
 *
 * @param properties those that the mail client applies by itself, such as {@code auth.mechanisms}, without {@code mail.smtp.}
 * @param triesStartTls whether a server that has no encryption setting gets STARTTLS if it offers that. Its certificate is not verified,
 *     because a server that worked without encryption must keep working
 * @param announcesUtf8 whether a server that offers SMTPUTF8 is told that headers may be in raw UTF-8
 * @param localAddress the address of this machine that connections come from, or null for any
 */
@NullMarked
public record ClientSettings(
        Map<String, String> properties,
        boolean triesStartTls,
        boolean announcesUtf8,
        @Nullable String localAddress) {

    public static final ClientSettings DEFAULT = new ClientSettings(Map.of(), false, false, null);

    void applyTo(Properties session) {
        properties.forEach((name, value) -> session.setProperty("mail.smtp." + name, value));
        if (triesStartTls) {
            session.setProperty("mail.smtp.starttls.enable", "true");
            session.setProperty("mail.smtp.ssl.checkserveridentity", "false");
            session.put("mail.smtp.ssl.socketFactory", new SmtpSocket.TlsFactory(AnyCertificate.context()));
        }
    }
}

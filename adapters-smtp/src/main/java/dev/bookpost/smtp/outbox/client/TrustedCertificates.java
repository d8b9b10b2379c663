package dev.bookpost.smtp.outbox.client;

import dev.bookpost.smtp.outbox.mime.PemFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.NullMarked;

/** Reads the certificates of a private certificate authority. */
@NullMarked
public final class TrustedCertificates {

    private TrustedCertificates() {}

    /** Returns a TLS context that trusts only the certificates in this PEM file. */
    public static SSLContext read(Path file) throws IOException {
        return read(file, false);
    }

    /** Returns a TLS context that trusts the certificates in this PEM file, and those that the JVM trusts. */
    public static SSLContext readBesideDefaults(Path file) throws IOException {
        return read(file, true);
    }

    private static SSLContext read(Path file, boolean withDefaults) throws IOException {
        try {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            CertificateFactory factory = CertificateFactory.getInstance("X.509");
            for (byte[] encoded : PemFile.read(file, "CERTIFICATE")) {
                Certificate certificate = factory.generateCertificate(new ByteArrayInputStream(encoded));
                store.setCertificateEntry("certificate-" + store.size(), certificate);
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            if (withDefaults) {
                trust.init((KeyStore) null);
                for (Certificate authority : ((X509TrustManager) trust.getTrustManagers()[0]).getAcceptedIssuers()) {
                    store.setCertificateEntry("certificate-" + store.size(), authority);
                }
            }
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException(file + " contains an invalid certificate.", e);
        }
    }
}

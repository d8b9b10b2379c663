package dev.bookpost.smtp.outbox.client;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A socket that knows the TLS socket on top of it. The mail client creates that one, and does not expose it. */
@NullMarked
final class SmtpSocket extends Socket {

    private @Nullable Socket encrypted;

    boolean isEncrypted() {
        return encrypted != null;
    }

    /** Returns the stream that the mail client also writes to. It fails rather than bypass the configured TLS. */
    OutputStream applicationOutput(Relay.Security security) throws IOException {
        return security == Relay.Security.NONE && !isEncrypted()
                ? getOutputStream()
                : requireNonNull(encrypted, "The connection is not encrypted").getOutputStream();
    }

    /** Puts TLS on top of an {@link SmtpSocket}. It opens no connections of its own. */
    static final class TlsFactory extends SSLSocketFactory {

        private final @Nullable SSLContext context;

        /** Without a context, the JVM's default is used. */
        TlsFactory(@Nullable SSLContext context) {
            this.context = context;
        }

        private SSLSocketFactory delegate() {
            return context == null ? (SSLSocketFactory) getDefault() : context.getSocketFactory();
        }

        @Override
        public Socket createSocket(Socket plain, String host, int port, boolean autoClose) throws IOException {
            Socket encrypted = delegate().createSocket(plain, host, port, autoClose);
            ((SmtpSocket) plain).encrypted = encrypted;
            return encrypted;
        }

        @Override
        public Socket createSocket(String host, int port) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Socket createSocket(String host, int port, InetAddress localHost, int localPort) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Socket createSocket(InetAddress host, int port) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Socket createSocket(InetAddress host, int port, InetAddress localHost, int localPort) {
            throw new UnsupportedOperationException();
        }

        @Override
        public String[] getDefaultCipherSuites() {
            return delegate().getDefaultCipherSuites();
        }

        @Override
        public String[] getSupportedCipherSuites() {
            return delegate().getSupportedCipherSuites();
        }
    }
}

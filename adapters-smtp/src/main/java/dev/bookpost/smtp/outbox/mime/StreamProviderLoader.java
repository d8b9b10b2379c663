package dev.bookpost.smtp.outbox.mime;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.bookpost.domain.outbox.runtime.ContextLoader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Answers Jakarta Mail's search for its {@code StreamProvider} from memory. It searches the whole class path several
 * times for each message, and starts with the thread's context class loader. The only other way to stop that is a
 * system property, which would affect the whole application.
 */
@NullMarked
final class StreamProviderLoader extends ClassLoader {

    private static final String SERVICE_FILE = "META-INF/services/jakarta.mail.util.StreamProvider";
    private static final URL PROVIDER_NAME = inMemory(FastStreams.class.getName());

    StreamProviderLoader() {
        super(ContextLoader.suitable());
    }

    /** Runs the work with this as the context class loader of the current thread. */
    <T> T call(Supplier<T> work) {
        return ContextLoader.call(this, work);
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        return name.equals(SERVICE_FILE) ? Collections.enumeration(List.of(PROVIDER_NAME)) : super.getResources(name);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        return name.equals(FastStreams.class.getName()) ? FastStreams.class : super.loadClass(name, resolve);
    }

    private static URL inMemory(String text) {
        URLStreamHandler handler = new URLStreamHandler() {
            @Override
            protected URLConnection openConnection(URL location) {
                return new URLConnection(location) {
                    @Override
                    public void connect() {}

                    @Override
                    public InputStream getInputStream() {
                        return new ByteArrayInputStream(text.getBytes(UTF_8));
                    }
                };
            }
        };
        try {
            return URL.of(URI.create("bookpost:/" + SERVICE_FILE), handler);
        } catch (MalformedURLException e) {
            throw new IllegalStateException(e);
        }
    }
}

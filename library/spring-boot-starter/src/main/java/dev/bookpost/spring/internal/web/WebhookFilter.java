package dev.bookpost.spring.internal.web;

import dev.bookpost.domain.outbox.providers.Provider;
import dev.bookpost.outbox.JdbcMailOutbox;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.springframework.core.Ordered;

/**
 * Answers the providers' webhooks. It is a filter, so that it runs before Spring Security, which would ask for a
 * login or a CSRF token. The outbox authenticates these requests itself.
 *
 * <p>An application that sends over SMTP may serve {@code /webhooks/sendgrid} itself. So unless the outbox has the secret of such a
 * provider, its requests pass through unread. The paths of the providers with an API are always the outbox's.
 */
@NullMarked
public final class WebhookFilter implements Filter, Ordered {
    /** A filter's order. It leaves room for the filters that set the encoding and observe requests. */
    static final int BEFORE_SECURITY = Ordered.HIGHEST_PRECEDENCE + 100;

    private static final Pattern PATH = Pattern.compile("/webhooks/([a-z]+)");

    private final Supplier<JdbcMailOutbox> outbox;

    private final BiPredicate<Provider, HttpServletRequest> serves;

    /** Takes which requests it may answer. The others pass through unread. */
    public WebhookFilter(Supplier<JdbcMailOutbox> outbox, BiPredicate<Provider, HttpServletRequest> serves) {
        this.serves = serves;
        this.outbox = outbox;
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        if (request instanceof HttpServletRequest http && http.getMethod().equals("POST")) {
            Matcher path = PATH.matcher(
                    http.getRequestURI().substring(http.getContextPath().length()));
            Optional<Provider> provider = path.matches() ? Provider.withId(path.group(1)) : Optional.empty();
            if (provider.isPresent()
                    && serves.test(provider.get(), http)
                    && answer(provider.get(), http, (HttpServletResponse) response)) {
                return;
            }
        }
        chain.doFilter(request, response);
    }

    /** Returns false if the request is left to the application. */
    private boolean answer(Provider provider, HttpServletRequest request, HttpServletResponse response) {
        int status = outbox.get().receiveWebhook(provider.id(), request::getHeader, new UnopenedBody(request));
        if (status == HttpServletResponse.SC_NOT_FOUND && !provider.hasApi()) {
            return false;
        }
        if (status == HttpServletResponse.SC_UNAUTHORIZED) {
            response.setHeader("WWW-Authenticate", "Basic realm=\"bookpost\"");
        }
        response.setStatus(status);
        return true;
    }

    /** Asks for the stream only to read it. Once that has happened, the application could not call {@code getReader}. */
    private static final class UnopenedBody extends InputStream {
        private final ServletRequest request;

        UnopenedBody(ServletRequest request) {
            this.request = request;
        }

        @Override
        public int read() throws IOException {
            return request.getInputStream().read();
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            return request.getInputStream().read(bytes, offset, length);
        }
    }

    @Override
    public int getOrder() {
        return BEFORE_SECURITY;
    }
}

package dev.bookpost.spring;

import dev.bookpost.outbox.JdbcMailOutbox;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;

/** Serves the providers' webhooks, if {@code bookpost.outbox.webhooks} is set. */
@NullMarked
final class Webhooks {
    /** A filter's order. It leaves room for the filters that set the encoding and observe requests. */
    static final int BEFORE_SECURITY = Ordered.HIGHEST_PRECEDENCE + 100;

    private static final String PROPERTY = "bookpost.outbox.webhooks";

    private Webhooks() {}

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    @ConditionalOnProperty(name = PROPERTY, havingValue = "true")
    static class Servlet {
        /** Filters are created before other beans, so the outbox is looked up later. */
        @Bean
        WebhookFilter bookpostWebhookFilter(ObjectProvider<JdbcMailOutbox> outbox) {
            return new WebhookFilter(outbox::getObject);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
    @ConditionalOnProperty(name = PROPERTY, havingValue = "true")
    static class Reactive {
        Reactive() {
            throw new OutboxSetupException(
                    PROPERTY + " needs a servlet application.",
                    "Remove the property, and call JdbcMailOutbox.receiveWebhook from a handler of your own.");
        }
    }

    /**
     * A filter, so that it answers before Spring Security, which would ask for a login or a CSRF token. The outbox
     * authenticates these requests itself.
     */
    static final class WebhookFilter implements Filter, Ordered {
        private static final Pattern PATH = Pattern.compile("/webhooks/(ses|resend|postmark)");

        private final Supplier<JdbcMailOutbox> outbox;

        WebhookFilter(Supplier<JdbcMailOutbox> outbox) {
            this.outbox = outbox;
        }

        @Override
        public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
                throws IOException, ServletException {
            if (request instanceof HttpServletRequest http && http.getMethod().equals("POST")) {
                Matcher path = PATH.matcher(
                        http.getRequestURI().substring(http.getContextPath().length()));
                if (path.matches()) {
                    answer(path.group(1), http, (HttpServletResponse) response);
                    return;
                }
            }
            chain.doFilter(request, response);
        }

        private void answer(String provider, HttpServletRequest request, HttpServletResponse response)
                throws IOException {
            int status = outbox.get().receiveWebhook(provider, request::getHeader, request.getInputStream());
            if (status == HttpServletResponse.SC_UNAUTHORIZED) {
                response.setHeader("WWW-Authenticate", "Basic realm=\"bookpost\"");
            }
            response.setStatus(status);
        }

        @Override
        public int getOrder() {
            return BEFORE_SECURITY;
        }
    }
}

package dev.bookpost.tests.spring.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.tests.http.LogRecorder;
import dev.bookpost.tests.providers.EventSource;
import dev.bookpost.tests.providers.StandIn.Event;
import dev.bookpost.tests.providers.Webhook;
import dev.bookpost.tests.spring.SpringHost;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServlet;
import java.net.InetSocketAddress;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.eclipse.jetty.ee10.servlet.FilterHolder;
import org.eclipse.jetty.ee10.servlet.ServletContextHandler;
import org.eclipse.jetty.server.Server;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.Bean;
import org.springframework.http.HttpStatus;
import org.springframework.mail.javamail.JavaMailSender;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.support.AnnotationConfigWebApplicationContext;
import org.springframework.web.servlet.DispatcherServlet;
import org.springframework.web.servlet.config.annotation.EnableWebMvc;
import org.springframework.web.servlet.config.annotation.ResourceHandlerRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerResponse;

/** The URL has a webhook's secret, and {@code bookpost.outbox.webhooks} is not set. */
@Tag("slow")
@NullMarked
class DefaultWebhooksTest extends SpringHost {

    /** Like Spring Boot's own setup, which answers every other path with static files. */
    @EnableWebMvc
    static class Mvc implements WebMvcConfigurer {
        @Override
        public void addResourceHandlers(ResourceHandlerRegistry registry) {
            registry.addResourceHandler("/**").addResourceLocations("classpath:/static/");
        }
    }

    @RestController
    static class Pages {
        @GetMapping("/**")
        void page() {}
    }

    @RestController
    static class OwnHandler {
        @PostMapping("/webhooks/{provider}")
        @ResponseStatus(HttpStatus.ACCEPTED)
        void receive() {}
    }

    static class OwnRoute {
        @Bean
        RouterFunction<ServerResponse> route() {
            return RouterFunctions.route()
                    .POST(
                            "/webhooks/sendgrid",
                            request -> ServerResponse.accepted().build())
                    .build();
        }
    }

    private static List<Arguments> applications() {
        return List.of(
                Arguments.of(Mvc.class, "unset=", false, 200),
                Arguments.of(Pages.class, "unset=", false, 200),
                Arguments.of(OwnHandler.class, "unset=", false, 202),
                Arguments.of(OwnRoute.class, "unset=", false, 202),
                Arguments.of(OwnHandler.class, "bookpost.outbox.webhooks=true", false, 200),
                Arguments.of(Mvc.class, "bookpost.outbox.webhooks=false", false, 404),
                Arguments.of(Mvc.class, "unset=", true, 404));
    }

    @ParameterizedTest
    @MethodSource("applications")
    void events_are_received_unless_the_application_may_take_them_itself(
            Class<?> beans, String property, boolean hasOtherServlet, int status) throws Exception {
        EventSource sendGrid = closeLater(EventSource.of("sendgrid"));
        LogRecorder log = closeLater(new LogRecorder("dev.bookpost.spring.Webhooks"));
        String base = serve(beans, hasOtherServlet, property, "bookpost.outbox.url=" + sendGrid.url());
        context.getBean(JavaMailSender.class).send(message(ANN));
        context.getBean(JdbcMailOutbox.class).sendDue();

        assertThat(sendGrid.event(Event.SOFT_BOUNCE, sendGrid.accepted().getFirst())
                        .postTo(base))
                .isEqualTo(status);

        assertThat(db.fetch("select email_id from bookpost.email_bounce")).hasSize(status == 200 ? 1 : 0);
        assertThat(log.messages())
                .singleElement()
                .asString()
                .contains(status == 404 ? "does not serve" : "are received");
    }

    @Test
    void the_paths_of_other_providers_are_left_alone() throws Exception {
        String base = serve(
                Pages.class,
                false,
                "bookpost.outbox.url=" + closeLater(EventSource.of("sendgrid")).url());

        assertThat(new Webhook("resend", Map.of(), "{}").postTo(base))
                .as("Spring's own answer")
                .isEqualTo(405);
    }

    /** Returns the application's URL. */
    private String serve(Class<?> beans, boolean hasOtherServlet, String... properties) throws Exception {
        AnnotationConfigWebApplicationContext web = closeLater(new AnnotationConfigWebApplicationContext());
        web.register(Application.class, Mvc.class, beans);
        web.addBeanFactoryPostProcessor(factory -> factory.registerSingleton("dataSource", pool));
        TestPropertyValues.of(properties)
                .and("bookpost.outbox.dispatch=false", "bookpost.outbox.mail-sender=true")
                .applyTo(web);
        context = web;
        ServletContextHandler shop = new ServletContextHandler("/shop");
        shop.addServlet(new DispatcherServlet(web), "/").setInitOrder(1);
        if (hasOtherServlet) {
            shop.addServlet(new HttpServlet() {}, "/api/*");
        }
        Filter ofStarter = (request, response, chain) -> web.getBeanProvider(Filter.class)
                .getIfAvailable(() -> (same, alsoSame, rest) -> rest.doFilter(same, alsoSame))
                .doFilter(request, response, chain);
        shop.addFilter(new FilterHolder(ofStarter), "/*", EnumSet.of(DispatcherType.REQUEST));
        Server jetty = new Server(new InetSocketAddress("127.0.0.1", 0));
        jetty.setHandler(shop);
        jetty.start();
        closeLater(jetty::stop);
        return "http://127.0.0.1:" + jetty.getURI().getPort() + "/shop";
    }
}

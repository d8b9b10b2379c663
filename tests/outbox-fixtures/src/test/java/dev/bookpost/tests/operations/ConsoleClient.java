package dev.bookpost.tests.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.outbox.OutboxConsole;
import java.io.ByteArrayInputStream;
import java.net.URLEncoder;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Calls a console at {@code /outbox} as a browser would, without a server. */
public record ConsoleClient(Supplier<OutboxConsole.Builder> builder, Map<String, String> headers) {

    static final String PASSWORD = "correct horse battery";
    private static final Pattern HIDDEN_FIELD = Pattern.compile("type=\"hidden\" name=\"(\\w+)\" value=\"([^\"]*)");

    public ConsoleClient(Supplier<OutboxConsole.Builder> builder) {
        this(builder, Map.of("Authorization", basic("operator:" + PASSWORD), "Host", "shop.example"));
    }

    static String basic(String credentials) {
        return "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8));
    }

    /** A null value removes the header. */
    ConsoleClient with(String header, String value) {
        Map<String, String> all = new HashMap<>(headers);
        all.put(header, value);
        return new ConsoleClient(builder, all);
    }

    public OutboxConsole.Request request(String method, String url, String form) {
        String[] parts = url.split("\\?", 2);
        return OutboxConsole.Request.of(
                method,
                "/outbox" + parts[0],
                parts.length == 1 ? null : parts[1],
                headers::get,
                new ByteArrayInputStream(form.getBytes(UTF_8)));
    }

    OutboxConsole.Response send(String method, String url, String form) {
        return builder.get().password("operator", PASSWORD).build().handle(request(method, url, form));
    }

    public OutboxConsole.Response get(String url) {
        return send("GET", url, "");
    }

    public OutboxConsole.Response postOnce(String url, String form) {
        return send("POST", url, form);
    }

    /** Also submits each page of progress, as its script would. */
    public OutboxConsole.Response post(String url, String form) {
        OutboxConsole.Response response = postOnce(url, form);
        while (textOf(response).contains("data-continue")) {
            response = postOnce("/mails", hiddenFieldsOf(textOf(response)));
        }
        return response;
    }

    public String page(String url) {
        OutboxConsole.Response response = get(url);
        assertThat(response.status()).as(url).isEqualTo(200);
        return textOf(response);
    }

    public static String textOf(OutboxConsole.Response response) {
        return new String(response.body(), UTF_8);
    }

    public static String hiddenFieldsOf(String page) {
        return HIDDEN_FIELD
                .matcher(page)
                .results()
                .map(field -> field.group(1) + "=" + URLEncoder.encode(field.group(2), UTF_8))
                .collect(Collectors.joining("&"));
    }
}

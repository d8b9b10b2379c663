package dev.bookpost.tests.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.bookpost.http.outbox.console.inbox.CapturePage;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.smtp.outbox.mime.StoredMessage;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.store.StoreFixture;
import jakarta.mail.MessagingException;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How the console shows captured emails. None of it depends on the database. */
@OnDatabases(Dbms.H2)
class ConsoleInboxTest extends StoreFixture {
    private final ConsoleClient console =
            new ConsoleClient(() -> OutboxConsole.builder(outbox).showContents(true));

    @Override
    protected MailOutboxBuilder builder() {
        return super.builder().url("capture://default");
    }

    private String capture(OutgoingEmail email) {
        UUID id = commit(email);
        outbox.sendDue();
        return "/inbox/" + id;
    }

    private String captureParts(String type, String... parts) throws IOException, MessagingException {
        String source = "From: a@shop.example\nTo: " + ANN
                + "\nDate: 1 Jan 2026 00:00 +0000\nMIME-Version: 1.0\nContent-Type: multipart/" + type
                + "; boundary=b\n\n--b\n" + String.join("\n--b\n", parts) + "\n--b--\n";
        return capture(
                OutgoingEmail.of(new StoredMessage(source.replace("\n", "\r\n").getBytes(UTF_8))));
    }

    @Test
    void it_is_searched_by_address_or_subject_and_cleared() {
        String ann = capture(welcome(ANN).subject("Invoice"));
        String joann = capture(welcome("jo" + ANN));

        assertThat(List.of(ANN, "invoice"))
                .allSatisfy(text -> assertThat(console.page("/inbox?q=" + text))
                        .contains(ann)
                        .doesNotContain(joann));
        assertThat(new ConsoleClient(() -> OutboxConsole.builder(outbox)).page("/inbox?q=invoice"))
                .doesNotContain(ANN);
        console.post("/inbox", "do=clear");
        assertThat(outbox.listCaptured(null, 1).items()).isEmpty();
    }

    @Test
    void a_test_reads_it_as_json_only_if_contents_are_shown() throws IOException {
        String page = capture(welcome(ANN).cc("bob@mail.example").replyTo("help@shop.example"));

        assertThat(console.page(page)).contains("hello@shop.example", "bob@mail.example", "help@shop.example");
        JsonNode items = new JsonMapper()
                .readTree(console.with("Accept", "application/json").page("/inbox?q=" + ANN))
                .get("items");
        assertThat(items).hasSize(1);
        assertThat(List.of("/0/subject", "/0/text", "/0/headers/Cc"))
                .map(path -> items.at(path).asText().strip())
                .containsExactly("Welcome", "Hello", "bob@mail.example");
        assertThat(new ConsoleClient(() -> OutboxConsole.builder(outbox))
                        .with("Accept", "application/json")
                        .get("/inbox")
                        .status())
                .isEqualTo(403);
    }

    @ParameterizedTest
    @CsvSource({
        "image/jpg, cid:a+b@c, inline",
        "application/octet-stream, cid:a+b@c, inline",
        "image/png, cid:a+b%40c, attachment",
        "image/png, CID:a+b@c, inline"
    })
    void an_inline_image_is_shown_and_not_listed_as_a_file(String type, String url, String disposition)
            throws Exception {
        String page = captureParts(
                "related",
                "Content-Type: text/html\n\n<img src=\"" + url + "\">",
                "Content-Type: " + type + "\nContent-ID: <a+b@c>\nContent-Disposition: " + disposition + "\n\nGIF89a");

        assertThat(console.page(page + "/html")).contains("src=\"data:image/");
        assertThat(console.page(page)).doesNotContain("/attachments/");
    }

    @Test
    void a_signed_email_shows_its_text() throws Exception {
        assertThat(console.page(captureParts(
                        "signed",
                        "Content-Type: text/plain\n\nSigned words",
                        "Content-Type: application/pkcs7-signature\n\nx")))
                .contains("Signed words");
    }

    @ParameterizedTest
    @ValueSource(strings = {"[%s]", "(%s).", "'%s'", "“%s”", "%s에서", "%s을 누르세요", "「%s」", "[%1$s](%1$s)"})
    void a_link_ends_before_the_text_around_it(String text) {
        for (String link : List.of(
                "https://shop.example/a?b=1",
                "https://shop.example/a_(b)",
                "https://shop.example/?a[]=1",
                "https://shop.example/수업/7")) {
            assertThat(CapturePage.segments(text.formatted(link)).getFirst().link())
                    .isEqualTo(link);
        }
    }
}

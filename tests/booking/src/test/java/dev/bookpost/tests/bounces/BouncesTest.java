package dev.bookpost.tests.bounces;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.icegreen.greenmail.user.GreenMailUser;
import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.GreenMailUtil;
import com.icegreen.greenmail.util.ServerSetupTest;
import dev.bookpost.bootstrap.Bookpost;
import dev.bookpost.bootstrap.Cli;
import dev.bookpost.bootstrap.Inbox;
import dev.bookpost.bootstrap.Settings;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import dev.bookpost.smtp.outbox.client.Relay;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.Program;
import jakarta.mail.Flags;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class BouncesTest {

    private static final Client OPERATOR = Program.staff(Program.newEmail(), "OPERATOR");

    @TempDir
    Path folder;

    private final String address = Program.newEmail();
    private final Client member = Program.signUp(address);
    private String booking;
    private String headers;

    @BeforeEach
    void book() {
        String room = OPERATOR.post("/api/resources", "{'name': 'Room " + UUID.randomUUID() + "'}")
                .text("id");
        booking = member.post("/api/bookings", Program.booking(room, Program.slot(9)))
                .expect(201)
                .text("id");
        OPERATOR.send("DELETE", "/api/resources/" + room, "").expect(204);
        headers = new String(Program.mails(address, 2).getLast().source(), UTF_8).split("\r\n\r\n", 2)[0];
        Eventually.until(() -> emails().at("/0/state").asText().equals("SENT"));
    }

    private JsonNode emails() {
        return member.get("/api/bookings/" + booking + "/mails").json().path("items");
    }

    private boolean isSuppressed() {
        return Program.DB
                .fetch("select 1 from email_suppression where recipient = ?", address)
                .isNotEmpty();
    }

    private String read(String report) throws IOException {
        Path file = Files.writeString(folder.resolve("report.eml"), report);
        return Cli.on(Program.DATABASE, "bounces", "read", "--json", file.toString())
                .succeeded();
    }

    private boolean record(String report) throws IOException {
        return read(report).contains("\"recorded\" : true");
    }

    private void assertIgnored(String report, String reason) throws IOException {
        assertThat(read(report)).contains("\"recorded\" : false", reason);
    }

    @Test
    void a_hard_bounce_suppresses_the_address_once_and_is_shown_everywhere() throws IOException {
        String report = Reports.bounce(address, "failed", "5.1.1\nDiagnostic-Code: smtp; 550 User unknown", headers);
        assertThat(record(report)).isTrue();
        assertThat(isSuppressed()).isTrue();
        assertThat(emails().get(0).toString()).contains("\"SENT\"", "\"type\":\"hard\"", "5.1.1");
        assertThat(emails().get(0).get("bounce").has("explanation")).isFalse();
        assertThat(OPERATOR.get("/api/outbox/" + emails().at("/0/id").asText())
                        .response()
                        .body())
                .contains("\"explanation\":\"550 User unknown\"");
        assertThat(member.get("/bookings/" + booking).response().body())
                .contains("the address does not exist", "/account#part-email");
        assertThat(OPERATOR.get("/console").response().body()).contains("Latest bounces", address);
        Eventually.until(() -> Program.MONITOR
                .get("/metrics")
                .response()
                .body()
                .lines()
                .anyMatch(line -> line.matches("bookpost_bounces.type=\"hard\". [1-9].*")));

        OPERATOR.send("DELETE", "/api/suppressions/" + address, "").expect(204);
        assertIgnored(report, "already recorded");
        assertThat(isSuppressed()).isFalse();
    }

    @Test
    void forged_reports_and_delay_notices_change_nothing() throws IOException {
        TrackingCode code = TrackingCode.findIn(headers).getFirst();
        assertThat(headers).contains("X-Bookpost-Id: " + code.text(), "<" + code.text() + "@", "Reply-To: ");
        assertThat(emails().toString()).doesNotContain(code.secret().toString());
        String guessed =
                headers.replace(code.secret().toString(), UUID.randomUUID().toString());
        assertIgnored(Reports.bounce(address, "failed", "5.1.1", guessed), "matches no email");
        assertIgnored(Reports.bounce("other@mail.example", "failed", "5.1.1", headers), "matches no email");
        assertIgnored(Reports.bounce(address, "failed", "5.1.1", "Subject: Hello"), "X-Bookpost-Id");
        assertIgnored(Reports.bounce(address, "delayed", "4.4.1", headers), "not a bounce");
        assertThat(emails().get(0).has("bounce")).isFalse();
    }

    @Test
    void a_complaint_stops_reminders_only() throws IOException {
        assertThat(record(Reports.complaint("abuse", headers))).isTrue();
        Eventually.until(() -> emails().at("/1/state").asText().equals("WITHDRAWN"));
        assertThat(member.get("/api/members/me").text("reminders")).isEqualTo("false");
        assertThat(isSuppressed()).isFalse();
    }

    @Test
    void a_complaint_without_a_recipient_is_matched_by_its_secret() throws IOException {
        TrackingCode code = TrackingCode.findIn(headers).getFirst();
        String quoted = "X-Bookpost-Id: " + code.text();
        String guessed = "X-Bookpost-Id: " + new TrackingCode(code.emailId(), UUID.randomUUID()).text();
        assertIgnored(Reports.complaint("abuse", guessed), "matches no email");
        assertIgnored(Reports.complaint("abuse", quoted + "\nTo: other@mail.example"), "matches no email");

        assertThat(record(Reports.complaint("abuse", quoted))).isTrue();
        assertThat(member.get("/api/members/me").text("reminders")).isEqualTo("false");
        assertIgnored(Reports.complaint("abuse", quoted + "\nTo: redacted@mail.example"), "already recorded");
    }

    @Test
    void a_mailbox_is_read_without_changing_any_message() throws Exception {
        GreenMail server = new GreenMail(ServerSetupTest.IMAP.dynamicPort());
        server.start();
        GreenMailUser mailbox = server.setUser("studio@hangang.example", "studio", "password");
        mailbox.deliver(GreenMailUtil.newMimeMessage(Reports.text("bob@mail.example", "Hello", "A question")));
        mailbox.deliver(GreenMailUtil.newMimeMessage(Reports.bounce(address, "failed", "5.2.2", headers)));
        try (Inbox inbox = new Inbox()) {
            Bookpost reader = startReader(inbox, server.getImap().getPort());
            try (reader) {
                Eventually.until(() -> emails().at("/0/bounce/type").asText().equals("soft"));
                assertThat(isSuppressed()).isFalse();
                mailbox.deliver(GreenMailUtil.newMimeMessage(Reports.bounce(address, "failed", "5.1.1", headers)));
                Eventually.until(this::isSuppressed);
            }
            assertThat(server.getReceivedMessages())
                    .hasSize(3)
                    .allSatisfy(message ->
                            assertThat(message.getFlags().getSystemFlags()).isSubsetOf(Flags.Flag.RECENT));
        } finally {
            server.stop();
        }
    }

    @Test
    void shutdown_does_not_wait_for_a_silent_mailbox() throws IOException {
        try (Inbox inbox = new Inbox();
                ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            server.setSoTimeout(30_000);
            Bookpost reader = startReader(inbox, server.getLocalPort());
            try (Socket client = server.accept()) {
                reader.close();
                // Had the shutdown waited, the client would have timed out and disconnected by now.
                client.setSoTimeout(50);
                assertThatThrownBy(client.getInputStream()::read).isInstanceOf(SocketTimeoutException.class);
            }
        }
    }

    private static Bookpost startReader(Inbox inbox, int imapPort) {
        return Program.start(Program.DATABASE, inbox, settings -> {
            settings.roles = Set.of(Settings.ProcessRole.HTTP);
            settings.delivery.bounceImapHost = "127.0.0.1";
            settings.delivery.bounceImapPort = imapPort;
            settings.delivery.bounceImapSecurity = Relay.Security.NONE;
            settings.delivery.bounceImapUser = "studio";
            settings.delivery.bounceImapPassword = "password";
            settings.delivery.bouncePoll = Duration.ofMillis(100);
        });
    }
}

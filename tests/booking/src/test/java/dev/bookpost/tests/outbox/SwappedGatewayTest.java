package dev.bookpost.tests.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.Bookpost;
import dev.bookpost.bootstrap.Settings;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.Program;
import dev.bookpost.tests.TestDatabase;
import org.junit.jupiter.api.Test;

class SwappedGatewayTest {

    @Test
    void the_whole_application_runs_with_another_gateway() {
        Settings settings = new Settings();
        settings.dbUrl = TestDatabase.create("swapped");
        settings.httpPort = 0;
        settings.publicUrl = "https://studio.example";
        settings.mailFrom = new EmailAddress("hello@studio.example");
        AcceptingGateway gateway = new AcceptingGateway();

        try (Bookpost bookpost = new Bookpost(settings, null, gateway)) {
            new Client("http://127.0.0.1:" + bookpost.httpPort(), null)
                    .post("/api/members", Program.signUpAs("ann@mail.example"))
                    .expect(201);
            Eventually.until(() -> !gateway.given().isEmpty());
        }

        assertThat(gateway.given()).extracting(Mail::kind).containsExactly("member-welcome");
    }
}

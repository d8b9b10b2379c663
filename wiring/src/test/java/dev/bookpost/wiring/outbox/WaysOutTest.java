package dev.bookpost.wiring.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.CaptureMode;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.origins.Claimant;
import dev.bookpost.domain.outbox.origins.Origin;
import dev.bookpost.domain.outbox.origins.OriginRule;
import dev.bookpost.domain.outbox.origins.RunningSender;
import dev.bookpost.domain.outbox.origins.SenderSetup;
import dev.bookpost.domain.outbox.origins.WayOut;
import dev.bookpost.domain.outbox.providers.ProviderUrl;
import dev.bookpost.smtp.outbox.client.SmtpOptions;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WaysOutTest {

    private static Origin origin(String application, WayOut wayOut) {
        return new SenderSetup(application, "public", wayOut).origin();
    }

    private static WayOut of(String url) {
        ProviderChoice choice = new ProviderChoice(
                null, ProviderUrl.parse(url), null, null, SmtpOptions.DEFAULT, null, null, null, null, null);
        return WaysOut.of(choice, null).orElseThrow();
    }

    private static Origin kafka(String application, String brokers, String topic) {
        return origin(application, WaysOut.ofKafka(brokers, topic, CaptureMode.OFF));
    }

    private static OriginRule beside(Claimant... running) {
        return new OriginRule(
                Stream.of(running)
                        .map(each -> new RunningSender(each, RelayState.REACHABLE))
                        .toList(),
                Set.of());
    }

    @ParameterizedTest
    @CsvSource({
        "smtp://ann:one@mail.example, smtp://ann:two@MAIL.example:587",
        "resend://re_one@default, resend://re_two@default?webhookSecret=whsec_MDEyMzQ1Njc4OTAxMjM0NTY3ODkwMTIz",
        "ses://KEYONE:one@us-east-1, ses://KEYTWO:two@us-east-1"
    })
    void a_new_password_or_key_changes_no_origin(String before, String after) {
        assertThat(origin("shop", of(after))).isEqualTo(origin("shop", of(before)));
    }

    @ParameterizedTest
    @CsvSource({
        "smtp://ann:secret@mail.example, true",
        "smtp://apikey:secret@smtp.sendgrid.net, false",
        "smtp://resend:secret@smtp.resend.com, false",
        "postmark://secret@default, false",
        "ses://KEY:secret@us-east-1, false"
    })
    void another_application_takes_what_a_job_has_left_only_if_the_account_is_known(String url, boolean isTaken) {
        assertThat(beside().allows(new Claimant(origin("shop", of(url)), false), origin("job", of(url))))
                .isEqualTo(isTaken);
        assertThat(new SenderSetup("job", "public", of(url)).description()).doesNotContain("secret", "KEY", "ann");
    }

    @Test
    void loopback_is_local_for_every_kind_of_way_out() {
        assertThat(List.of(
                        of("smtp://localhost:1025?security=none"),
                        of("ses://us-east-1?endpoint=http://127.0.0.1:4566"),
                        WaysOut.ofKafka("localhost:9092, [::1]:9093", "emails", CaptureMode.OFF)))
                .allMatch(WayOut::isLocal);
        assertThat(WaysOut.ofKafka("localhost:9092,kafka.example:9092", "emails", CaptureMode.OFF)
                        .isLocal())
                .isFalse();
    }

    @Test
    void a_publisher_takes_the_emails_of_a_consumer_on_its_topic_but_not_those_of_another_publisher() {
        Claimant publisher = new Claimant(kafka("shop", "a:9092,b:9092", "emails"), false);
        Origin worker = kafka("worker", "b:9092,a:9092", "emails");

        assertThat(beside(new Claimant(worker, true)).allows(publisher, worker)).isTrue();
        assertThat(beside(new Claimant(worker, false)).allows(publisher, worker))
                .isFalse();
        assertThat(beside().allows(publisher, kafka("blog", "a:9092,b:9092", "posts")))
                .isFalse();
    }

    @Test
    void a_consumer_recovers_every_email_that_a_publisher_may_have_claimed() {
        Claimant publisher = new Claimant(kafka("shop", "external:9092", "emails"), false);
        Claimant consumer = new Claimant(kafka("worker", "internal:9092", "emails"), true);
        OriginRule rule = beside(publisher, consumer);

        assertThat(rule.allows(consumer, publisher.origin())).isTrue();
        assertThat(rule.allows(consumer, origin("shop", of("smtp://mail.example"))))
                .isTrue();
        assertThat(rule.allows(consumer, origin("blog", of("smtp://mail.example"))))
                .isFalse();
    }

    @Test
    void a_consumer_on_a_laptop_recovers_no_email_of_production() {
        Origin production = kafka("shop", "kafka.example:9092", "emails");
        Origin capturing = origin("shop", WaysOut.ofKafka("dev.example:9092", "emails", CaptureMode.ALL));
        OriginRule rule = new OriginRule(List.of(), Set.of(production));

        assertThat(rule.allows(new Claimant(capturing, true), production)).isFalse();
        assertThat(rule.allows(new Claimant(kafka("shop", "localhost:9092", "emails"), true), production))
                .isFalse();
    }

    @Test
    void the_program_matches_every_application_and_a_schema_tells_two_apart() {
        WayOut old = of("smtp://old.example");
        WayOut current = of("smtp://new.example");

        assertThat(beside().allows(
                                new Claimant(new SenderSetup(null, null, current).origin(), false),
                                origin("shop", old)))
                .isTrue();
        assertThat(beside().allows(
                                new Claimant(new SenderSetup("shop", "staging", current).origin(), false),
                                origin("shop", old)))
                .isFalse();
    }

    /** Queued emails have it. */
    @Test
    void the_format_of_a_mark_stays_the_same() {
        assertThat(origin("shop", of("smtp://ann:secret@mail.example")).id())
                .isEqualTo("srrxdmoi5siem3lrxzxro8v6fg2tuwnsu");
    }
}

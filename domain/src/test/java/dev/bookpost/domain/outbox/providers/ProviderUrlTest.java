package dev.bookpost.domain.outbox.providers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URLEncoder;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProviderUrlTest {

    private static final String TOPIC = "arn:aws:sns:us-east-1:123456789012:bookpost";

    @ParameterizedTest
    @CsvSource({
        "ses://ap-northeast-2, ses, false, ses://ap-northeast-2",
        "ses://KEY:SECRET@us-gov-west-1/?configurationSet=a, ses, false, ses://us-gov-west-1",
        "RESEND://re_SECRET@default, resend, false, resend://default",
        "postmark://SECRET@default?stream=outbound&webhookSecret=SECRET, postmark, false, postmark://default",
        "smtp://ann:SECRET@mail.example, smtp, true, smtp://mail.example:587",
        "smtp://[::1]?security=none, smtp, true, smtp://[::1]:25",
        "smtps://ann:SECRET@mail.example, smtp, true, smtps://mail.example:465",
        "smtp://KEY:SECRET@email-smtp.eu-west-1.amazonaws.com:2587, ses, true, smtp://email-smtp.eu-west-1.amazonaws.com:2587",
        "smtp://email-smtp.eu-west-1.amazonaws.com.example, smtp, true, smtp://email-smtp.eu-west-1.amazonaws.com.example:587",
        "smtp://SECRET:SECRET@SMTP.postmarkapp.com, postmark, true, smtp://SMTP.postmarkapp.com:587",
        "smtp://resend:SECRET@gateway, resend, true, smtp://gateway:587",
        "smtp://gateway?provider=postmark, postmark, true, smtp://gateway:587",
        "smtp://resend:SECRET@gateway?provider=smtp, smtp, true, smtp://gateway:587",
        "smtp://gateway?topicArn=" + TOPIC + ", ses, true, smtp://gateway:587",
        "smtp://gateway?webhookSecret=whsec_c2VjcmV0, resend, true, smtp://gateway:587",
        "smtp://gateway?webhookSecret=SECRET, postmark, true, smtp://gateway:587",
        "smtp://gateway?stream=news, postmark, true, smtp://gateway:587"
    })
    void the_provider_is_recognised_and_no_secret_is_shown(String text, String name, boolean isSmtp, String shown) {
        ProviderUrl url = ProviderUrl.parse(text);
        assertThat(url.name()).isEqualTo(name);
        assertThat(url.isSmtp()).isEqualTo(isSmtp);
        assertThat(url).hasToString(shown);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a/b", "/ab/", "a+b", "a@b", "@@", "a=b==", "a:b", "a#b", "a://b", "암호", "a\\b$1"})
    void a_secret_is_read_as_it_was_pasted_or_with_escapes(String secret) {
        for (String written : List.of(secret, URLEncoder.encode(secret, UTF_8))) {
            assertThat(ProviderUrl.parse("ses://KEY:" + written + "@us-east-1?topicArn=" + TOPIC)
                            .password())
                    .contains(secret);
            ProviderUrl smtp = ProviderUrl.parse(
                    "smtp://ann@mail.example:" + written + "@host:2525?webhookSecret=" + written + "&stream=a");
            assertThat(smtp.user()).contains("ann@mail.example");
            assertThat(smtp.password()).contains(secret);
            assertThat(smtp.webhookSecret()).contains(secret);
            assertThat(smtp).hasToString("smtp://host:2525");
            assertThat(smtp.withoutSecrets("bad " + secret + ".")).isEqualTo("bad ***.");
        }
    }

    @Test
    void escapes_and_the_edges_of_a_file_are_handled() {
        assertThat(ProviderUrl.parse("\uFEFF smtp://a:%25%3F%26%20@host\r\n").password())
                .contains("%?& ");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "SECRET | must start with",
                "sendgrid://SECRET@default | must start with",
                "\"resend://SECRET@default\" | must start with",
                "resend://SECRET | resend://API_KEY@default",
                "resend://api:SECRET@default | resend://API_KEY@default",
                "resend://SECRET한@default | resend://API_KEY@default",
                "postmark://@default | postmark://API_KEY@default",
                "ses://KEY:SECRET | no valid host",
                "ses://SECRET@us-east-1 | ses://KEY:SECRET@us-east-1",
                "ses://KEY:SECRET@default | ses://KEY:SECRET@us-east-1",
                "ses://us-east-1?topicArn=SECRET | ARN of a topic",
                "ses://us-east-1?webhookSecret=SECRET | takes configurationSet, endpoint, topicArn",
                "ses://us-east-1?configurationSet=a%0D%0ASECRET | not printable",
                "smtp://ann:SECRET%@host | %25",
                "smtp://ann:SECRET%FF@host | %25",
                "smtp://ann:SECRET?x@host | %3F",
                "smtp://ann:123?SECRET=x@host | %3F",
                "smtp://ann:SECRET SECRET@host | %20",
                "smtp://SECRET@host | USER:PASSWORD",
                "smtp://ann:SECRET@host:99999 | 1 to 65535",
                "smtp://ann:SECRET@host/path | no valid host",
                "smtp://host?security=tls | smtps://",
                "smtps://host?security=none | smtps://",
                "smtp://host?provider=SECRET | must be ses, resend",
                "mailgun://SECRET@default | Mailgun is reached over SMTP",
                "smtp://apikey:SECRET@smtp.sendgrid.net?webhookSecret=SG.SECRET | not an API key",
                "smtp://host?provider=sendgrid&webhookSecret=SECRETAA | verification key",
                "smtp://smtp.eu.mailgun.org?webhookSecret=SECRET | signing key",
                "smtp://host?provider=brevo&stream=a | takes provider, security, webhookSecret",
                "smtp://smtp.resend.com?stream=a | unknown parameter",
                "smtp://host?provider=ses&endpoint=https://SECRET.example | loopback",
                "postmark://a@default?webhookSecret=x&SECRET | %26",
                "postmark://a@default?webhookSecret=x&SECRET=y | %26",
                "postmark://a@default?webhookSecret= | without a value",
                "postmark://a@default?webhookSecret=SECRET&webhookSecret=SECRET | repeats",
                "resend://a@default?webhookSecret=whsec_SECRET! | Base64",
                "resend://a@default?endpoint=http://SECRET.example | loopback",
                "resend://a@default?endpoint=https://a:SECRET@api.example | without a login",
                "resend://a@default?endpoint=https://api.example/^SECRET | https://"
            })
    void a_mistake_is_explained_without_quoting_the_url(String text, String advice) {
        assertThatThrownBy(() -> ProviderUrl.parse(text))
                .isExactlyInstanceOf(IllegalArgumentException.class)
                .hasNoCause()
                .hasMessageContaining(advice);
        assertThatThrownBy(() -> ProviderUrl.parse(text.replace("SECRET", "hunter2")))
                .hasMessageNotContaining("hunter2");
    }
}

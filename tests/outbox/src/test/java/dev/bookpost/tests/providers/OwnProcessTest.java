package dev.bookpost.tests.providers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sts.StsClient;

/** What depends on a process's environment, system properties or class path. */
@Tag("full")
@Tag("providers")
class OwnProcessTest {

    private final Map<String, String> environment = new HashMap<>();
    private final List<String> options = new ArrayList<>();
    private String classPath = System.getProperty("java.class.path");

    @TempDir
    Path folder;

    private String send(String url) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                ProcessHandle.current().info().command().orElseThrow(),
                "-XX:TieredStopAtLevel=1",
                "-Duser.home=" + folder,
                "-cp",
                classPath));
        command.addAll(options);
        command.addAll(List.of(SendOnce.class.getName(), url));
        ProcessBuilder process = new ProcessBuilder(command).redirectErrorStream(true);
        process.environment().clear(); // the developer's own credentials and proxy must not be found
        process.environment().put("AWS_EC2_METADATA_DISABLED", "true");
        process.environment().putAll(environment);
        return new String(process.start().getInputStream().readAllBytes(), UTF_8);
    }

    @Test
    void only_the_ses_api_needs_the_aws_sdk() throws IOException {
        classPath = Stream.of(classPath.split(File.pathSeparator))
                .filter(entry -> !entry.contains("awssdk"))
                .collect(Collectors.joining(File.pathSeparator));
        try (StandIn resend = StandIn.of("resend");
                StandIn ses = StandIn.of("ses")) {
            assertThat(send(resend.url())).contains("Delivered");
            assertThat(send(ses.url()))
                    .contains("Add the dependency software.amazon.awssdk:sesv2")
                    .doesNotContain("NoClassDefFoundError");
        }
    }

    @Test
    void a_url_without_a_key_uses_the_default_credentials() throws IOException {
        try (StandIn ses = StandIn.of("ses")) {
            String url = "ses://us-east-1?endpoint=" + ses.origin();
            assertThat(send(url)).contains("Unreachable", "No AWS credentials", "PASSWORD_REFUSED");
            environment.putAll(Map.of("AWS_ACCESS_KEY_ID", SesStandIn.KEY, "AWS_SECRET_ACCESS_KEY", SesStandIn.SECRET));
            assertThat(send(url)).contains("Delivered");
            assertThat(ses.requests()).hasSize(1);
        }
    }

    /** Building the client fails unless the SDK finds an HTTP client. It makes no request. */
    @Test
    void the_client_that_a_web_identity_role_needs_is_available() {
        try (StsClient sts = StsClient.builder()
                .region(Region.US_EAST_1)
                .credentialsProvider(AnonymousCredentialsProvider.create())
                .build()) {
            assertThat(sts.serviceName()).isEqualTo("sts");
        }
    }

    @Test
    void proxies_come_from_the_environment_or_the_jvms_properties() throws Exception {
        trustTheProxy();
        try (StandIn ses = StandIn.of("ses");
                TunnelProxy proxy = new TunnelProxy(ses)) {
            environment.put("HTTPS_PROXY", "http://ann:secret@127.0.0.1:" + proxy.port());
            options.add("-Djdk.http.auth.tunneling.disabledSchemes=");
            assertThat(send(TunnelProxy.urlOf(ses))).contains("Delivered");
            assertThat(proxy.requests.getLast()).containsIgnoringCase("Proxy-Authorization: Basic YW5uOnNlY3JldA==");
            assertThat(ses.requests().getLast().headers()).doesNotContainKey("Proxy-Authorization");

            environment.clear();
            options.addAll(List.of("-Dhttps.proxyHost=127.0.0.1", "-Dhttps.proxyPort=" + proxy.port()));
            assertThat(send(TunnelProxy.urlOf(ses))).contains("Delivered");
        }
    }

    @Test
    void an_unknown_host_is_unreachable() throws IOException {
        options.add("-Djdk.net.hosts.file="
                + Files.writeString(folder.resolve("hosts"), "127.0.0.1 localhost\n")); // instead of DNS
        assertThat(send("resend://key@default?endpoint=https://" + TestCertificate.HOST))
                .contains("Unreachable", "cannot be resolved");
    }

    private void trustTheProxy() throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setCertificateEntry("proxy", TestCertificate.SHARED.certificate());
        try (OutputStream file = Files.newOutputStream(folder.resolve("trusted"))) {
            store.store(file, new char[0]);
        }
        options.add("-Djavax.net.ssl.trustStore=" + folder.resolve("trusted"));
    }
}

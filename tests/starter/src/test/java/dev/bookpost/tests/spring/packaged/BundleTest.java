package dev.bookpost.tests.spring.packaged;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.compatibility.ApiTypes;
import dev.bookpost.tests.install.Shell;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.smtp.MockProvider;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.springframework.util.FileSystemUtils;
import org.w3c.dom.Document;

/** Builds the bundle with a throwaway key, checks the Central Portal's requirements, and builds applications from it. */
@Tag("full")
@Tag("packages")
class BundleTest {

    private static final String VERSION = "0.13.0";
    private static final List<String> ARTIFACTS =
            List.of("bookpost-outbox", "bookpost-outbox-spring-boot-starter", "bookpost-outbox-testkit");
    private static final List<String> JARS = List.of(".jar", "-sources.jar", "-javadoc.jar");
    private static final String PROJECT = "https://project.example/?a=1&b=2";
    private static final String SOURCE = "https://source.example/bookpost.git";
    private static final String DEVELOPER = "R&D </name> $$ ]]> \"개발팀\"";
    private static final String EMAIL = "release@project.example";
    private static final String JAVA_HOME = System.getProperty("java.home");
    private static final Path EXAMPLE = Shell.PROJECT.resolve("library/examples/spring");

    @TempDir
    static Path folder;

    private static Shell shell;
    private static Path bundle;

    @BeforeAll
    static void buildBundle() throws IOException, InterruptedException {
        PublishedLibrary.create();
        bundle = Files.createDirectory(folder.resolve("bundle"));
        shell = new Shell(
                folder,
                Map.of(
                        "JAVA_HOME", JAVA_HOME,
                        "TZ", "America/St_Johns",
                        "GNUPGHOME", folder + "/keys",
                        "RELEASE_KEY", EMAIL,
                        "RELEASE_PROJECT_URL", PROJECT,
                        "RELEASE_SOURCE_URL", SOURCE,
                        "RELEASE_DEVELOPER_NAME", DEVELOPER,
                        "RELEASE_DEVELOPER_EMAIL", EMAIL));
        PublishedLibrary.copyCheckout(folder.resolve("another checkout"));
        shell.run("bash", "-ec", """
                mkdir -m 700 keys
                gpg --batch --passphrase '' --quick-generate-key "$RELEASE_KEY" rsa3072 sign 1d
                chmod -R go= 'another checkout'
                'another checkout/bookpost' package bundle
                cd bundle
                "$JAVA_HOME/bin/jar" --extract --file ../another*/target/dist/central-bundle-*.zip
                """).expect(0);
    }

    @AfterAll
    static void stopKeyAgent() throws IOException, InterruptedException {
        shell.run("gpgconf", "--kill", "gpg-agent").expect(0);
    }

    @Test
    void it_has_the_required_files_each_with_checksums_and_a_signature() throws IOException, InterruptedException {
        List<Path> published = Stream.concat(
                        ARTIFACTS.stream()
                                .flatMap(artifact -> Stream.concat(JARS.stream(), Stream.of(".pom", ".module"))
                                        .map(suffix -> file(bundle, artifact, suffix))),
                        Stream.of(file(bundle, "bookpost-outbox", "-cyclonedx.json")))
                .toList();
        try (Stream<Path> files = Files.walk(bundle)) {
            assertThat(files.filter(Files::isRegularFile).map(Path::toString))
                    .containsExactlyInAnyOrderElementsOf(published.stream()
                            .flatMap(file ->
                                    Stream.of("", ".asc", ".md5", ".sha1").map(suffix -> file + suffix))
                            .toList());
        }
        for (Path file : published) {
            assertThat(file)
                    .hasDigest("MD5", Files.readString(Path.of(file + ".md5")).strip());
            assertThat(file)
                    .hasDigest(
                            "SHA-1", Files.readString(Path.of(file + ".sha1")).strip());
            assertThat(Path.of(file + ".asc")).content().startsWith("-----BEGIN PGP SIGNATURE-----");
            shell.run("gpg", "--verify", file + ".asc", file.toString()).expect(0);
        }
    }

    @ParameterizedTest
    @FieldSource("ARTIFACTS")
    void a_pom_is_complete_and_has_the_details_as_they_were_given(String artifact) throws Exception {
        Path file = file(bundle, artifact, ".pom");
        Document pom = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file.toFile());
        Map<String, String> expected = Map.of(
                "concat(groupId, ':', artifactId, ':', version)",
                "dev.bookpost:" + artifact + ":" + VERSION,
                "name != '' and description != '' and licenses/license/url != ''",
                "true",
                "licenses/license/name",
                "Apache-2.0",
                "url",
                PROJECT,
                "developers/developer/name",
                DEVELOPER,
                "developers/developer/email",
                EMAIL,
                "scm/url",
                SOURCE,
                "scm/connection",
                "scm:git:" + SOURCE,
                "scm/developerConnection",
                "scm:git:" + SOURCE);
        Map<String, String> actual = new HashMap<>();
        for (String path : expected.keySet()) {
            actual.put(path, XPathFactory.newInstance().newXPath().evaluate(path, pom.getDocumentElement()));
        }

        assertThat(actual).isEqualTo(expected);
        assertThat(file).content(UTF_8).doesNotContain("SNAPSHOT", "${", "<parent>", "<repositories>");
        assertThat(file(PublishedLibrary.REPOSITORY, artifact, ".pom"))
                .content()
                .doesNotContain("<scm>");
    }

    @ParameterizedTest
    @FieldSource("ARTIFACTS")
    void the_jars_equal_those_built_at_another_time_in_another_directory(String artifact) throws IOException {
        for (String suffix : JARS) {
            Path file = file(bundle, artifact, suffix);
            assertThat(file).hasSameBinaryContentAs(file(PublishedLibrary.REPOSITORY, artifact, suffix));
            try (JarFile jar = new JarFile(file.toFile())) {
                assertThat(jar.getEntry("META-INF/LICENSE")).as(suffix).isNotNull();
                assertThat(jar.getManifest().getMainAttributes().getValue("Implementation-Version"))
                        .isEqualTo(VERSION);
            }
        }
    }

    @ParameterizedTest
    @FieldSource("ARTIFACTS")
    void every_handwritten_class_has_its_source_and_no_internal_one_has_javadoc(String artifact) throws IOException {
        assertThat(names(artifact, "-sources.jar", ".java"))
                .containsAll(names(artifact, ".jar", ".class").stream()
                        .filter(name -> !name.matches(".*(\\$|/shaded/|/generated/|/templates/).*"))
                        .toList());
        assertThat(names(artifact, "-javadoc.jar", ".html"))
                .isNotEmpty()
                .noneMatch(name -> name.contains("/internal/"));
    }

    @Test
    void the_javadoc_has_exactly_the_types_of_the_api() throws IOException {
        List<String> documented = new ArrayList<>();
        for (String artifact : ARTIFACTS) {
            documented.addAll(names(artifact, "-javadoc.jar", ".html"));
        }

        assertThat(documented)
                .filteredOn(name -> name.matches("(?!.*class-use).*/[A-Z]\\w+"))
                .map(name -> name.replace('/', '.'))
                .containsExactlyInAnyOrderElementsOf(ApiTypes.NAMES);
    }

    @Test
    void an_unknown_key_is_refused_before_the_build() throws IOException, InterruptedException {
        assertThat(shell.run(
                                "env",
                                "RELEASE_KEY=other@project.example",
                                "another checkout/bookpost",
                                "package",
                                "bundle")
                        .expect(1))
                .contains("cannot sign with RELEASE_KEY")
                .doesNotContain("Building");
    }

    @Test
    void a_maven_project_builds_from_it_and_sends_an_email() throws IOException, InterruptedException {
        Path target = PublishedLibrary.build(bundle, folder.resolve("empty-repository"), EXAMPLE, "bundle", "package");

        assertSendsAnEmail("-jar", target + "/spring-example-1.jar");
    }

    @Test
    void a_gradle_project_builds_from_it_and_sends_an_email_but_not_for_java_17()
            throws IOException, InterruptedException {
        Path project = folder.resolve("gradle");
        FileSystemUtils.copyRecursively(Path.of("src/test/resources/gradle"), project);
        FileSystemUtils.copyRecursively(EXAMPLE.resolve("src"), project.resolve("src"));
        String gradle = "gradle --no-daemon --gradle-user-home empty-home -p gradle \"-Pbundle=$PWD/bundle\" install";

        assertThat(shell.run("bash", "-c", gradle + " -Prelease=17").expect(1)).contains("version 25 or newer");
        shell.run("bash", "-c", gradle + " -Prelease=25").expect(0);
        assertSendsAnEmail("-cp", project + "/build/lib/*", "example.spring.ShopApplication");
    }

    private static void assertSendsAnEmail(String... arguments) throws IOException {
        Path log = folder.resolve("application.log");
        ProcessBuilder builder = new ProcessBuilder(JAVA_HOME + "/bin/java", "-XX:TieredStopAtLevel=1");
        builder.command().addAll(List.of(arguments));
        try (MockProvider server = new MockProvider()) {
            builder.environment().put("DATABASE_URL", Sql.emptyDatabase().url());
            builder.environment().put("SMTP_PORT", String.valueOf(server.port()));
            Process application = builder.redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            try {
                application.outputWriter(UTF_8).append("ann@mail.example\n").flush();
                Eventually.within(Duration.ofMinutes(3), () -> !application.isAlive() || !server.accepted.isEmpty());
                assertThat(server.recipients())
                        .as(() -> contentOf(log.toFile()))
                        .containsExactly("ann@mail.example");
            } finally {
                application.destroyForcibly().onExit().join();
            }
        }
    }

    private static List<String> names(String artifact, String suffix, String extension) throws IOException {
        try (JarFile jar = new JarFile(file(bundle, artifact, suffix).toFile())) {
            return jar.stream()
                    .map(ZipEntry::getName)
                    .filter(name -> name.startsWith("dev/") && name.endsWith(extension))
                    .map(name -> name.replace(extension, ""))
                    .toList();
        }
    }

    private static Path file(Path repository, String artifact, String suffix) {
        return repository.resolve("dev/bookpost/%s/%s/%1$s-%2$s%s".formatted(artifact, VERSION, suffix));
    }

    @ParameterizedTest
    @FieldSource("ARTIFACTS")
    void the_javadoc_has_no_broken_links(String artifact) throws IOException {
        Pattern link = Pattern.compile("href=\"([^\":#]+\\.html)");
        try (FileSystem jar = FileSystems.newFileSystem(file(bundle, artifact, "-javadoc.jar"))) {
            for (String name : names(artifact, "-javadoc.jar", ".html")) {
                Path page = jar.getPath(name + ".html");
                String html = Files.readString(page);
                assertThat(html.contains("invalid-tag"))
                        .as("invalid reference in %s", name)
                        .isFalse();
                assertThat(link.matcher(html).results().map(found -> found.group(1)))
                        .as(name)
                        .allMatch(target ->
                                Files.exists(page.resolveSibling(target).normalize()));
            }
        }
    }
}

package dev.bookpost.tests.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.bookpost.tests.install.Shell;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares what the library's jars say about themselves with what they contain. It needs the package phase. */
@Tag("slow")
class PackagedContentsTest {

    private static final String SBOM = "META-INF/sbom/bookpost-outbox.cdx.json";

    @AutoClose
    private final JarFile outbox;

    PackagedContentsTest() throws IOException {
        outbox = new JarFile(PackagedJars.of("outbox").toFile());
    }

    @ParameterizedTest
    @ValueSource(strings = {"outbox", "spring-boot-starter", "testkit"})
    void a_jar_has_its_version_and_our_license(String module) throws IOException {
        Path file = PackagedJars.of(module);
        try (JarFile jar = new JarFile(file.toFile())) {
            assertThat(file.toString()).endsWith("-" + version(jar) + ".jar");
            assertThat(read(jar, "META-INF/LICENSE")).isEqualTo(Files.readString(Shell.PROJECT.resolve("LICENSE")));
        }
    }

    @Test
    void the_shaded_jar_has_the_required_notices_and_no_stray_files() throws IOException {
        assertThat(files("(?!dev/bookpost/|META-INF/services/|META-INF/maven/.*/pom.properties).*"))
                .containsExactlyInAnyOrder(
                        JarFile.MANIFEST_NAME,
                        SBOM,
                        "META-INF/LICENSE",
                        "META-INF/NOTICE",
                        "META-INF/FastDoubleParser-LICENSE",
                        "META-INF/FastDoubleParser-ThirdParty-LICENSE",
                        "META-INF/Flyway-jOOQ-LICENSE",
                        "META-INF/Schubfach-LICENSE");
        assertThat(read(outbox, "META-INF/NOTICE")).contains("Reactive Relational", "Jackson JSON processor");
        assertThat(read(outbox, "META-INF/Flyway-jOOQ-LICENSE")).contains("Red Gate", "jooq.org");
    }

    @Test
    void the_shaded_jar_is_under_ten_megabytes() throws IOException {
        assertThat(Files.size(PackagedJars.of("outbox"))).isLessThan(10_000_000);
    }

    @Test
    void the_shaded_jar_has_nothing_of_the_studio() {
        assertThat(files("dev/bookpost/.*")).isNotEmpty().noneMatch(file -> file.contains("/studio/"));
    }

    /** The shaded jar takes only some packages of our modules, and most tests run with all of them. */
    @Test
    void every_class_of_ours_that_a_jar_uses_is_in_it_or_in_its_dependencies() throws IOException {
        Set<String> packaged = new HashSet<>();
        // Each jar may also use the classes of those before it.
        for (String module : List.of("outbox", "spring-boot-starter", "testkit")) {
            try (JarFile jar = new JarFile(PackagedJars.of(module).toFile())) {
                jar.stream().forEach(entry -> packaged.add(entry.getName()));
                Set<String> used = new ClassFileImporter()
                        .withImportOption(location -> !location.contains("/shaded/")).importJar(jar).stream()
                                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                                .map(use -> use.getTargetClass().getName().replace('.', '/') + ".class")
                                .filter(file -> file.startsWith("dev/bookpost/"))
                                .collect(toSet());
                assertThat(used).as(module).isNotEmpty();
                assertThat(used)
                        .as(module)
                        .filteredOn(file -> !packaged.contains(file))
                        .isEmpty();
            }
        }
    }

    @Test
    void the_notice_and_the_sbom_list_exactly_what_is_bundled() throws IOException {
        JsonNode sbom = new JsonMapper().readTree(read(outbox, SBOM));
        List<String> libraries = new ArrayList<>();
        List<String> lines = new ArrayList<>();
        Set<String> relocations = new TreeSet<>();
        for (JsonNode component : sbom.get("components")) {
            Object[] id = {
                component.get("group").asText(),
                component.get("name").asText(),
                component.get("version").asText()
            };
            JsonNode license = component.at("/licenses/0");
            libraries.add("%s:%s:%s".formatted(id));
            lines.add("  %s (%s)"
                    .formatted(
                            libraries.getLast(),
                            license.at("/license/id")
                                    .asText(license.path("expression").asText())));
            assertThat(component.get("purl").asText()).isEqualTo("pkg:maven/%s/%s@%s".formatted(id));
            String relocation = component.at("/properties/0/value").asText();
            assertThat(id[0].toString()).startsWith(relocation.split(" -> ")[0]);
            relocations.add("  " + relocation);
        }

        assertThat(libraries).containsAll(declaredLibraries());
        assertThat(libraries.stream().map(id -> id.substring(id.indexOf(':') + 1)))
                .containsExactlyInAnyOrderElementsOf(originsOfShadedClasses());
        assertThat(read(outbox, "META-INF/NOTICE").lines().filter(line -> line.matches("  \\S+:\\S+:\\S+ .*")))
                .containsExactlyElementsOf(lines);
        assertThat(read(outbox, "META-INF/NOTICE").lines().filter(line -> line.contains(" -> ")))
                .containsExactlyElementsOf(relocations);
        assertThat(sbom.at("/metadata/component/version").asText()).isEqualTo(version(outbox));
        assertThat(sbom.at("/metadata/component/purl").asText()).endsWith("@" + version(outbox));
    }

    /** Most libraries bring a file with their coordinates. */
    private List<String> declaredLibraries() throws IOException {
        List<String> libraries = new ArrayList<>();
        for (String file : files("META-INF/maven/.*")) {
            Properties id = new Properties();
            id.load(outbox.getInputStream(outbox.getEntry(file)));
            libraries.add(id.get("groupId") + ":" + id.get("artifactId") + ":" + id.get("version"));
        }
        return libraries;
    }

    /** Reverses the relocations in the NOTICE, and finds the artifact and version of each class on the class path. */
    private Set<String> originsOfShadedClasses() throws IOException {
        Map<String, String> originals = Pattern.compile("(\\S+) -> dev.bookpost.shaded.(\\w+)")
                .matcher(read(outbox, "META-INF/NOTICE"))
                .results()
                .collect(toMap(match -> match.group(2), match -> match.group(1).replace('.', '/')));
        Set<String> origins = new TreeSet<>();
        for (String file : files("dev/bookpost/shaded/[^$]*\\.class")) {
            String[] parts = file.split("/", 5);
            URL original = getClass().getResource("/" + originals.get(parts[3]) + "/" + parts[4]);
            assertThat(original).as("the original of %s", file).isNotNull();
            List<String> jar = List.of(original.getPath().split("!/")[0].split("/"));
            origins.add(jar.get(jar.size() - 3) + ":" + jar.get(jar.size() - 2));
        }
        return origins;
    }

    private List<String> files(String pattern) {
        return outbox.stream()
                .filter(entry -> !entry.isDirectory())
                .map(ZipEntry::getName)
                .filter(Pattern.compile(pattern).asMatchPredicate())
                .toList();
    }

    private static String version(JarFile jar) throws IOException {
        return jar.getManifest().getMainAttributes().getValue("Implementation-Version");
    }

    private static String read(JarFile jar, String file) throws IOException {
        assertThat(jar.getEntry(file)).as(file).isNotNull();
        return new String(jar.getInputStream(jar.getEntry(file)).readAllBytes(), UTF_8);
    }
}

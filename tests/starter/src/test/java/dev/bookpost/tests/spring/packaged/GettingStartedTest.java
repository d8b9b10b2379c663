package dev.bookpost.tests.spring.packaged;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.install.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

/** Creates the project of Getting started from the page's own blocks, commits it, and builds a clone with empty caches. */
@Tag("full")
@Tag("packages")
class GettingStartedTest {
    private static final String GRADLE_PROJECT = """
            plugins { id 'java' }
            dependencies {
                implementation platform('org.springframework.boot:spring-boot-dependencies:4.2.1')
                implementation 'org.springframework.boot:spring-boot-starter-webmvc'
                implementation 'org.springframework.boot:spring-boot-starter-jdbc'
            }
            """;

    @TempDir
    static Path folder;

    private static Path clone;

    @BeforeAll
    static void commitAndClone() throws IOException, InterruptedException {
        PublishedLibrary.create();
        Path checkout = folder.resolve("checkout");
        FileSystemUtils.copyRecursively(PublishedLibrary.REPOSITORY, checkout.resolve("target/dist/repository"));
        run(checkout, firstBlock("sh").replace("./bookpost package library\n", ""));
        write("pom.xml", firstBlock("xml"));
        write("build.gradle", GRADLE_PROJECT + firstBlock("groovy"));
        write("src/main/resources/application.properties", firstBlock("properties"));
        write("src/main/java/example/Shop.java", firstBlock("java"));
        write(".gitignore", "*.jar\n"); // as in GitHub's template for Java
        run(folder, """
                git -C shop init
                git -C shop add .
                git -C shop -c user.name=Ann -c user.email=ann@shop.example -c commit.gpgSign=false commit -m Start
                git clone -c core.autocrlf=true shop 'another folder' # the usual setting on Windows
                rm -rf shop checkout
                """);
        clone = folder.resolve("another folder");
    }

    @Test
    void a_clone_builds_with_maven() throws IOException, InterruptedException {
        run(clone, "mvn -B -q --strict-checksums -Dmaven.repo.local=../empty-repository compile");

        assertThat(clone.resolve("target/classes/example/Shop.class")).exists();
    }

    @Test
    void a_clone_builds_with_gradle() throws IOException, InterruptedException {
        run(clone, "gradle --no-daemon --gradle-user-home ../empty-home classes");

        assertThat(clone.resolve("build/classes/java/main/example/Shop.class")).exists();
    }

    private static String firstBlock(String language) throws IOException {
        return Pattern.compile("(?s)```" + language + "\n(.*?)```")
                .matcher(Files.readString(Shell.PROJECT.resolve("docs/using/getting-started.md")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private static void write(String name, String content) throws IOException {
        Path file = folder.resolve("shop").resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, content);
    }

    private static void run(Path directory, String script) throws IOException, InterruptedException {
        new Shell(directory, Map.of("JAVA_HOME", System.getProperty("java.home")))
                .run("bash", "-ec", script)
                .expect(0);
    }
}

package dev.bookpost.tests.spring.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.install.Shell;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplicationAotProcessor;

/** Spring AOT evaluates conditions when the application is built, but its properties can differ when it runs. */
@Tag("full")
@Tag("spring")
class AotSwitchesTest {
    @TempDir
    Path folder;

    private Shell.Result java(String... arguments) throws IOException, InterruptedException {
        Stream<String> start = Stream.of(
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                "." + File.pathSeparator + System.getProperty("java.class.path"));
        return new Shell(folder, Map.of())
                .run(Stream.concat(start, Stream.of(arguments)).toArray(String[]::new));
    }

    private void build(String property) throws IOException, InterruptedException {
        java(
                        SpringApplicationAotProcessor.class.getName(),
                        AotShop.class.getName(),
                        "sources",
                        "resources",
                        "classes",
                        "example",
                        "shop",
                        "--bookpost.outbox." + property)
                .expect(0);
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-d", folder.toString()));
        try (Stream<Path> files = Files.walk(folder.resolve("sources"))) {
            files.filter(Files::isRegularFile).map(Path::toString).forEach(arguments::add);
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .isZero();
    }

    private Shell.Result run(String property) throws IOException, InterruptedException {
        return java("-Dspring.aot.enabled=true", AotShop.class.getName(), "--bookpost.outbox." + property);
    }

    @Test
    void a_change_that_is_safe_to_ignore_is_named_in_a_warning() throws Exception {
        build("dispatch=true");

        assertThat(run("dispatch=yes").expect(0)).contains("sends=true").doesNotContain("Build it with");
        assertThat(run("dispatch=false").expect(0)).contains("sends=false");
        for (String property : List.of("tracing=false", "webhooks=true", "console.enabled=true")) {
            assertThat(run(property).expect(0)).contains("sends=true", "Build it with bookpost.outbox." + property);
        }
        assertThat(run("enabled=false").expect(1)).contains("Build it with bookpost.outbox.enabled=false");
    }

    @Test
    void dispatch_can_be_turned_on_after_the_build() throws Exception {
        build("dispatch=false");

        assertThat(run("dispatch=false").expect(0)).contains("sends=false");
        assertThat(run("dispatch=true").expect(0)).contains("sends=true");
    }

    @Test
    void a_starter_that_the_build_left_out_cannot_be_turned_on() throws Exception {
        build("enabled=false");

        assertThat(run("enabled=false").expect(0)).contains("sends=false");
        assertThat(run("enabled=true").expect(1)).contains("Build it with bookpost.outbox.enabled=true");
    }
}

package dev.bookpost.tests.compatibility;

import dev.bookpost.tests.install.Shell;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.springframework.util.ClassUtils;

/** The types that {@code config/api.properties} lists. */
public final class ApiTypes {

    /** The names of the top-level types. */
    public static final List<String> NAMES = read();

    private ApiTypes() {}

    /** Returns the top-level types, without initializing them. */
    public static Stream<Class<?>> load() {
        return NAMES.stream().map(name -> ClassUtils.resolveClassName(name, ApiTypes.class.getClassLoader()));
    }

    /** Tells whether the class is listed, or is nested in one that is. */
    public static boolean includes(String className) {
        return NAMES.contains(className.replaceFirst("\\$.*", ""));
    }

    private static List<String> read() {
        Properties config = new Properties();
        try (Reader file = Files.newBufferedReader(Shell.PROJECT.resolve("config/api.properties"))) {
            config.load(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Stream.of(config.getProperty("api.sources").split(","))
                .map(source -> source.replace(".java", "").replace('/', '.'))
                .toList();
    }
}

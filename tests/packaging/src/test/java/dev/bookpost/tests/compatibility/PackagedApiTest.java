package dev.bookpost.tests.compatibility;

import java.io.IOException;
import java.lang.module.ModuleFinder;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** A class can exist in its module and still be missing from the jar that applications get. It needs the package phase. */
@Tag("slow")
class PackagedApiTest {

    private static final List<String> MODULES = List.of("outbox", "spring-boot-starter", "testkit");

    @ParameterizedTest
    @FieldSource("MODULES")
    void released_signatures_are_still_in_the_jar(String module) throws IOException {
        try (ZipFile jar = new ZipFile(PackagedJars.of(module).toFile());
                PackagedClasses loader = new PackagedClasses(PackagedJars.of(module), PackagedJars.of("outbox"))) {
            JavaApi api = new JavaApi(jar.stream()
                    .map(ZipEntry::getName)
                    .filter(name ->
                            name.matches("dev/bookpost/.*\\.class") && !name.matches(".*/(shaded|generated)/.*"))
                    .map(loader::loadFile));
            List<String> entries = api.entries().stream()
                    .filter(entry -> !entry.contains("shaded."))
                    .toList();
            Released.assertKept("packaged-" + module + ".txt", entries);
        }
    }

    @Test
    void the_jars_keep_their_module_names() throws IOException {
        List<String> names = new ArrayList<>();
        for (String module : MODULES) {
            ModuleFinder.of(PackagedJars.of(module))
                    .findAll()
                    .forEach(
                            found -> names.add(module + " " + found.descriptor().name()));
        }
        Released.assertKept("module-names.txt", names);
    }

    /** Takes Bookpost's classes only from the jars, and everybody else's from the class path. */
    private static final class PackagedClasses extends URLClassLoader {

        PackagedClasses(Path jar, Path library) throws IOException {
            super(new URL[] {jar.toUri().toURL(), library.toUri().toURL()}, PackagedApiTest.class.getClassLoader());
        }

        Class<?> loadFile(String file) {
            try {
                return loadClass(file.replaceFirst("\\.class$", "").replace('/', '.'));
            } catch (ClassNotFoundException e) {
                throw new AssertionError(e);
            }
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith("dev.bookpost.")) {
                return super.loadClass(name, resolve);
            }
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? findClass(name) : loaded;
        }
    }
}

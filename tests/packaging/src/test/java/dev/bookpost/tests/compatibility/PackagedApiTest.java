package dev.bookpost.tests.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.module.ModuleFinder;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A class can exist in its module and still be missing from the jar that applications get. It needs the package phase. */
@Tag("slow")
class PackagedApiTest {

    private static final List<String> MODULES = List.of("outbox", "spring-boot-starter", "testkit");

    @Test
    void released_signatures_are_still_in_the_jars() throws IOException {
        try (PackagedClasses loader = new PackagedClasses()) {
            JavaApi api = new JavaApi(
                    ApiTypes.NAMES.stream().map(loader::load).flatMap(type -> Stream.of(type.getNestMembers())));

            assertThat(api.entries()).containsAll(Released.lines("java-api.txt"));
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

        PackagedClasses() throws IOException {
            super(new URL[0], PackagedApiTest.class.getClassLoader());
            for (String module : MODULES) {
                addURL(PackagedJars.of(module).toUri().toURL());
            }
        }

        Class<?> load(String name) {
            try {
                return loadClass(name);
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

package dev.bookpost.tests.spring;

import java.lang.reflect.Array;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;

/** Opens pools of the Agroal versions that the build copies to {@code target/lib-agroal}, each in a class loader of its own. */
@NullMarked
public final class AgroalVersions {

    private static final Map<String, ClassLoader> LOADERS = new ConcurrentHashMap<>();

    private AgroalVersions() {}

    /** Takes the settings of Agroal's {@code AgroalPropertiesReader}. */
    public static DataSource open(String version, Map<String, String> settings) {
        ClassLoader loader = LOADERS.computeIfAbsent(version, VersionLoader::new);
        Thread thread = Thread.currentThread();
        ClassLoader previous = thread.getContextClassLoader();
        thread.setContextClassLoader(loader); // Agroal loads the exception sorter with it.
        try {
            Class<?> readerType = loader.loadClass("io.agroal.api.configuration.supplier.AgroalPropertiesReader");
            Object reader = readerType
                    .getMethod("readProperties", Map.class)
                    .invoke(readerType.getConstructor().newInstance(), settings);
            Object noListeners = Array.newInstance(loader.loadClass("io.agroal.api.AgroalDataSourceListener"), 0);
            return (DataSource) loader.loadClass("io.agroal.api.AgroalDataSource")
                    .getMethod("from", Supplier.class, noListeners.getClass())
                    .invoke(null, reader, noListeners);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Could not open a pool of Agroal " + version, e);
        } finally {
            thread.setContextClassLoader(previous);
        }
    }

    /** Hides the Agroal on the class path, and shares everything else, such as the drivers. */
    private static final class VersionLoader extends URLClassLoader {

        VersionLoader(String version) {
            super(new URL[] {jar("api", version), jar("pool", version)}, AgroalVersions.class.getClassLoader());
        }

        private static URL jar(String part, String version) {
            try {
                return Path.of("target", "lib-agroal", "agroal-" + part + "-" + version + ".jar")
                        .toUri()
                        .toURL();
            } catch (MalformedURLException e) {
                throw new IllegalArgumentException(e);
            }
        }

        @Override
        protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith("io.agroal.")) {
                return super.loadClass(name, resolve);
            }
            Class<?> loaded = findLoadedClass(name);
            return loaded != null ? loaded : findClass(name);
        }
    }
}

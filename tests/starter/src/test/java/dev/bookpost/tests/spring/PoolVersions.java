package dev.bookpost.tests.spring;

import java.lang.reflect.Array;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.BeanUtils;
import org.springframework.util.ClassUtils;

/** Opens pools of the versions that the build copies to {@code target/lib-pools}, each in a class loader of its own. */
@NullMarked
public final class PoolVersions {

    private static final Map<String, ClassLoader> LOADERS = new ConcurrentHashMap<>();

    private PoolVersions() {}

    /** Takes the settings of Agroal's {@code AgroalPropertiesReader}. */
    public static DataSource agroal(String version, Map<String, String> settings) {
        ClassLoader loader = LOADERS.computeIfAbsent(
                "Agroal " + version,
                key -> new VersionLoader("io.agroal.", "agroal-api-" + version, "agroal-pool-" + version));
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

    /** Returns a pool that is not configured yet. */
    public static DataSource tomcat(String version) {
        ClassLoader loader = LOADERS.computeIfAbsent(
                "Tomcat " + version, key -> new VersionLoader("org.apache.tomcat.jdbc.", "tomcat-jdbc-" + version));
        return BeanUtils.instantiateClass(
                ClassUtils.resolveClassName("org.apache.tomcat.jdbc.pool.DataSource", loader), DataSource.class);
    }

    /** Hides the version on the class path, and shares everything else, such as the drivers. */
    private static final class VersionLoader extends URLClassLoader {

        private final String ownPackage;

        VersionLoader(String ownPackage, String... jars) {
            super(Stream.of(jars).map(VersionLoader::jar).toArray(URL[]::new), PoolVersions.class.getClassLoader());
            this.ownPackage = ownPackage;
        }

        private static URL jar(String name) {
            try {
                return Path.of("target", "lib-pools", name + ".jar").toUri().toURL();
            } catch (MalformedURLException e) {
                throw new IllegalArgumentException(e);
            }
        }

        @Override
        protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith(ownPackage)) {
                return super.loadClass(name, resolve);
            }
            Class<?> loaded = findLoadedClass(name);
            return loaded != null ? loaded : findClass(name);
        }
    }
}

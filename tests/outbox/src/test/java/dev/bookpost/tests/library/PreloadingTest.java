package dev.bookpost.tests.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.tests.Eventually;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** On Java 25, a thread that still loads classes during the first emails can freeze the application's virtual threads. */
@Tag("slow")
class PreloadingTest {

    @ParameterizedTest
    @ValueSource(strings = {"open", "build", "buildWithoutDatabase"})
    void the_loading_has_ended_when_the_application_gets_the_outbox(String start) throws Exception {
        try (HoldingLoader loader = new HoldingLoader()) {
            AutoCloseable outbox = (AutoCloseable)
                    loader.loadClass(Starts.class.getName()).getMethod(start).invoke(null);
            try {
                assertThat(loader.holds.keySet()).isNotEmpty().noneMatch(Thread::isAlive);
                assertThat(Stream.of(
                                "org.jooq.impl.DSL",
                                "dev.bookpost.smtp.outbox.payload.Payloads",
                                "org.eclipse.angus.mail.handlers.multipart_mixed"))
                        .allMatch(loader::hasLoaded);
            } finally {
                loader.isReleased = true;
                outbox.close();
            }
        }
    }

    /** The ways to get an outbox. They run in the {@link HoldingLoader}. */
    public static final class Starts {
        private Starts() {}

        public static AutoCloseable open() {
            return builder("DB_CLOSE_DELAY=-1").open();
        }

        public static AutoCloseable build() {
            return builder("DB_CLOSE_DELAY=-1").build();
        }

        public static AutoCloseable buildWithoutDatabase() {
            return builder("IFEXISTS=TRUE").skipMigrations().build();
        }

        private static MailOutboxBuilder builder(String setting) {
            JdbcDataSource database = new JdbcDataSource();
            database.setURL("jdbc:h2:mem:preloading;DB_CLOSE_ON_EXIT=FALSE;" + setting);
            return MailOutbox.builder(database).url("capture://default").from("hello@shop.example");
        }
    }

    /** Loads the library anew, and keeps its startup threads alive until they are joined, so that none ends in time by luck. */
    private static final class HoldingLoader extends URLClassLoader {
        static {
            registerAsParallelCapable();
        }

        private final Thread application = Thread.currentThread();
        private final List<Thread> earlierThreads = liveStartupThreads();
        private final Map<Thread, CompletableFuture<Void>> holds = new ConcurrentHashMap<>();
        private volatile boolean isReleased;

        HoldingLoader() throws MalformedURLException {
            super(new URL[0], getPlatformClassLoader());
            for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
                addURL(Path.of(entry).toUri().toURL());
            }
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            for (Thread thread : liveStartupThreads()) {
                if (!earlierThreads.contains(thread)) {
                    holds.computeIfAbsent(thread, this::keepAlive).join();
                }
            }
            return super.loadClass(name, resolve);
        }

        private List<Thread> liveStartupThreads() {
            ThreadGroup group = application.getThreadGroup();
            Thread[] threads = new Thread[2 * group.activeCount() + 10];
            return Arrays.stream(threads, 0, group.enumerate(threads))
                    .filter(thread -> thread.getName().equals("outbox-startup"))
                    .toList();
        }

        /**
         * A thread needs its own monitor to end, and so does a thread that joins it. Holding that monitor lets the work finish, which the
         * start may wait for in other ways. The result is complete once the monitor is held.
         */
        private CompletableFuture<Void> keepAlive(Thread startup) {
            CompletableFuture<Void> isHeld = new CompletableFuture<>();
            Thread.ofPlatform().daemon().start(() -> {
                synchronized (startup) {
                    isHeld.complete(null);
                    Eventually.within(Duration.ofMinutes(5), () -> isReleased || isBlockingApplication());
                }
            });
            return isHeld;
        }

        private boolean isBlockingApplication() {
            ThreadInfo waiting = ManagementFactory.getThreadMXBean().getThreadInfo(application.threadId());
            return waiting.getLockOwnerId() == Thread.currentThread().threadId();
        }

        boolean hasLoaded(String name) {
            return findLoadedClass(name) != null;
        }
    }
}

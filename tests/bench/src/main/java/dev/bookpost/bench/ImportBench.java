package dev.bookpost.bench;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** Compares an import with invitations to one without, and checks that a large import keeps nobody else waiting. */
@NullMarked
final class ImportBench {
    private static final int OPERATOR = 0;

    private final HttpClient http = HttpClient.newHttpClient();
    private final int port;
    private int imported;

    private ImportBench(int port) {
        this.port = port;
    }

    static void run(BenchRun run) throws IOException, InterruptedException {
        try (Installation site = new Installation(run)) {
            site.addMembers(1);
            // Sending would compete for the cores, and would still be going on during the next import.
            site.sql.execute("update outbox_control set paused_since = now()");
            ImportBench bench = new ImportBench(site.serve());
            int rows = run.size(5_000);
            List<Double> without = new ArrayList<>();
            List<Double> with = new ArrayList<>();
            for (int round = 0; round <= run.rounds(); round++) {
                without.add(bench.start(rows, false).join());
                with.add(bench.start(rows, true).join());
            }
            without.removeFirst(); // warm-up
            with.removeFirst();
            run.report("import of %,d rows, seconds".formatted(rows), without);
            run.report("with invitations, seconds", with);
            run.reportRatio("with invitations / without", with, without);
            bench.changeSettingsDuringImport(run, run.size(50_000));
        }
    }

    /** Saving the studio's settings takes the lock that an import is most likely to hold. */
    private void changeSettingsDuringImport(BenchRun run, int rows) throws IOException {
        CompletableFuture<Double> running = start(rows, true);
        long slowest = 0;
        try (HttpConnection desk = new HttpConnection(port)) {
            while (!running.isDone()) {
                long began = System.nanoTime();
                int status = desk.send(OPERATOR, "PATCH /api/studio", "{\"phone\": \"02-000-0000\"}");
                BenchRun.check(status == 200, "A request during the import got " + status);
                slowest = Math.max(slowest, System.nanoTime() - began);
                LockSupport.parkNanos(100_000_000);
            }
        }
        run.report("import of %,d rows with invitations, seconds".formatted(rows), List.of(running.join()));
        run.report("slowest other request meanwhile, seconds", List.of(slowest / 1e9));
    }

    /** Starts an import of new members. The result is its duration in seconds. */
    private CompletableFuture<Double> start(int rows, boolean invite) {
        String csv = IntStream.range(imported, imported + rows)
                .mapToObj(n -> "Guest %d,guest%d@mail.example,010-%08d".formatted(n, n, n))
                .collect(Collectors.joining("\n", "Name,Email,Phone\n", ""));
        imported += rows;
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + port + "/api/members/import?invite=" + invite))
                .header("Authorization", "Bearer " + OPERATOR)
                .header("Content-Type", "text/csv")
                .POST(BodyPublishers.ofString(csv))
                .build();
        long began = System.nanoTime();
        return http.sendAsync(request, BodyHandlers.ofString()).thenApply(response -> {
            BenchRun.check(response.statusCode() == 200, "The import got " + response.body());
            return (System.nanoTime() - began) / 1e9;
        });
    }
}

package dev.bookpost.tests;

import dev.bookpost.db.LocalPostgres;
import dev.bookpost.db.Migrations;
import java.io.IOException;
import org.jooq.DSLContext;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;

/** A PostgreSQL that crashes on demand, and keeps what was committed. */
record ChaosDatabase(LocalPostgres server) implements AutoCloseable {

    static ChaosDatabase start() throws IOException {
        LocalPostgres server = LocalPostgres.temporary("fsync=on", "synchronous_commit=on", "full_page_writes=on");
        Migrations.migrate(server.dataSource("postgres"));
        Migrations.addSample(server.dataSource("postgres"));
        ChaosDatabase database = new ChaosDatabase(server);
        database.db().execute("update resource set capacity = 1000, hours = '{}', lengths = '{}', every_minutes = 0");
        return database;
    }

    /** As after a loss of power: what was not written to the log is gone. */
    void crash() throws IOException, InterruptedException {
        server.crashAndRestart();
    }

    String url() {
        return server.url("postgres");
    }

    DSLContext db() {
        return DSL.using(server.dataSource("postgres"), SQLDialect.POSTGRES);
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}

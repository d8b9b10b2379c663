package dev.bookpost.tests.memberdirectory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.Cli;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.persistence.studio.JooqDirectoryRepository;
import dev.bookpost.tests.jdbc.Sql;
import java.util.List;
import java.util.Map;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class MemberSearchIndexTest {
    private static final String ROWS_READ =
            "select seq_tup_read + idx_tup_fetch from pg_stat_xact_user_tables where relname = 'member'";
    private static final String ADD_MEMBERS = """
            insert into member (id, email, name, phone, locale, time_zone, email_confirmed, role)
            select gen_random_uuid(), i || '@mail.example', 'Zoë ' || i, '010-0000-' || i, 'en', 'UTC', true, 'MEMBER'
            from generate_series(1, 3000) i""";

    @Test
    void a_search_reads_few_members() {
        Sql database = Sql.sampleDatabase();
        database.execute(ADD_MEMBERS);
        database.execute("vacuum analyze member");
        try (var connection = DSL.using(database.url())) {

            connection.transaction(transaction -> {
                for (String query : List.of("1234 zoe", "1234@mail", "0000 1234")) {
                    assertThat(search(transaction.dsl(), query)).containsExactly("Zoë 1234");
                }
                assertThat(transaction.dsl().fetchSingle(ROWS_READ).get(0, Long.class))
                        .isLessThan(100);
            });
            assertThat(search(connection, "12_4")).isEmpty();
            assertThat(search(connection, "z%4")).isEmpty();
        }
    }

    @Test
    void letters_without_a_removable_accent_match_their_plain_spelling_through_the_index() {
        Sql database = Sql.sampleDatabase();
        database.execute(ADD_MEMBERS.replace(
                "3000", "15000")); // In a small table, a long word is found faster without the index.
        Map<String, String> spellings = Map.of(
                "Weiß",
                "weiss",
                "Søren",
                "Soren",
                "Łukasz",
                "Lukasz",
                "Kjær",
                "KJAER",
                "Đorđević",
                "Dordevic",
                "Yılmaz",
                "Yilmaz",
                "Þórsdóttir",
                "Thorsdottir",
                "Strauss",
                "Strauß",
                "Walesa",
                "Wałęsa");
        spellings
                .keySet()
                .forEach(name -> database.execute(ADD_MEMBERS
                        .replace("'Zoë ' || i", "'" + name + "'")
                        .replace("i || '@", "gen_random_uuid() || '@")
                        .replace("3000", "1")));
        database.execute("vacuum analyze member");
        try (var connection = DSL.using(database.url())) {
            connection.transaction(transaction -> {
                spellings.forEach((name, typed) -> {
                    assertThat(search(transaction.dsl(), typed)).containsExactly(name);
                    assertThat(search(transaction.dsl(), name)).containsExactly(name);
                });
                assertThat(transaction.dsl().fetchSingle(ROWS_READ).get(0, Long.class))
                        .isLessThan(100);
            });
        }
    }

    @Test
    void search_works_for_a_user_who_may_not_install_extensions() {
        Sql database = Sql.emptyDatabase();
        String role = "limited" + System.nanoTime();
        database.execute(
                "create extension btree_gist; create role " + role + "; grant all on schema public to " + role);
        Cli.on(database.url() + "&options=-crole=" + role, "migrate").succeeded();
        assertThat(database.count("pg_extension where extname = 'pg_trgm'")).isZero();

        database.execute(ADD_MEMBERS);
        try (var connection = DSL.using(database.url())) {
            assertThat(search(connection, "1234 zoe")).containsExactly("Zoë 1234");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"SQL_ASCII", "LATIN1"})
    void search_works_in_a_database_with_another_encoding(String encoding) {
        Sql server = Sql.emptyDatabase();
        String existing = server.value("select current_database()");
        String name = "encoded" + System.nanoTime();
        server.execute("create database %s template template0 encoding %s locale_provider libc locale 'C'"
                .formatted(name, encoding));
        String url = server.url().replace("/" + existing, "/" + name);
        try (var connection = DSL.using(url)) {
            Cli.on(url, "migrate").succeeded();
            connection.execute(ADD_MEMBERS);
            assertThat(search(connection, "zoë 1234")).containsExactly("Zoë 1234");
        } finally {
            server.execute("drop database " + name + " with (force)");
        }
    }

    private static List<String> search(DSLContext db, String query) {
        return new JooqDirectoryRepository(db)
                .byName(query, 0, 50).stream().map(Member::name).toList();
    }
}

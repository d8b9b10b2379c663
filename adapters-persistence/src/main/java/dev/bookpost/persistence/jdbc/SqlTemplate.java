package dev.bookpost.persistence.jdbc;

import static java.util.Objects.requireNonNull;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Param;
import org.jooq.Query;
import org.jooq.Record;
import org.jooq.SQLDialect;
import org.jooq.Select;
import org.jooq.SelectFieldOrAsterisk;
import org.jooq.exception.DataAccessException;
import org.jooq.exception.DataException;
import org.jooq.exception.IntegrityConstraintViolationException;
import org.jooq.exception.SQLStateClass;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A jOOQ query that is rendered once and then run many times over JDBC. Building and rendering cost more than running a
 * small query, so use this for those that every request, booking or email needs, and ordinary jOOQ for all others.
 *
 * <p>Values that vary are named parameters, made with {@link #parameter} or {@link DSL#param}. All others are inlined.
 * A SELECT must list its columns.
 *
 * <p>jOOQ's execute listeners do not see these queries.
 */
@NullMarked
public final class SqlTemplate {

    /** Builds the queries for templates. It has no connection. */
    public static final DSLContext SQL = DSL.using(SQLDialect.POSTGRES);

    private static final Pattern LITERAL_OR_PARAMETER = Pattern.compile("'[^']*'|\"[^\"]*\"|::|:(\\w+)");

    private record Rendered(String sql, List<Param<?>> parameters) {}

    private interface Execution<T> {
        T run(PreparedStatement statement) throws SQLException;
    }

    private final Query query;
    private final Rendered rendered;
    private final Map<String, Rendered> renderedBySchema = new ConcurrentHashMap<>();
    private final Map<Field<?>, Integer> columns = new HashMap<>();

    public SqlTemplate(Query query) {
        this(query, query instanceof Select<?> select ? select.$select() : List.of());
    }

    /** Takes a query that selects all columns of a subquery, and the fields of that subquery, by which the rows are read. */
    public SqlTemplate(Query query, List<? extends SelectFieldOrAsterisk> selected) {
        this.query = query;
        rendered = render(query, SQL);
        for (int i = 0; i < selected.size(); i++) {
            columns.put((Field<?>) selected.get(i), i + 1);
        }
    }

    /** Returns a parameter with the name and type of a column. */
    public static <T> Param<T> parameter(Field<T> column) {
        return DSL.param(column.getName(), column);
    }

    /** Assigns each column its own parameter, for an INSERT or UPDATE. */
    public static Map<Field<?>, Field<?>> parameters(Field<?>... columns) {
        Map<Field<?>, Field<?>> assignments = new LinkedHashMap<>();
        for (Field<?> column : columns) {
            assignments.put(column, parameter(column));
        }
        return assignments;
    }

    private static Rendered render(Query query, DSLContext db) {
        Map<String, Param<?>> byName = db.extractParams(query);
        List<Param<?>> parameters = new ArrayList<>();
        String sql = LITERAL_OR_PARAMETER
                .matcher(db.renderNamedOrInlinedParams(query))
                .replaceAll(match -> {
                    if (match.group(1) == null) {
                        return Matcher.quoteReplacement(match.group());
                    }
                    parameters.add(requireNonNull(byName.get(match.group(1))));
                    return "?";
                });
        return new Rendered(sql, parameters);
    }

    private Rendered renderedFor(DSLContext db) {
        String schema = QualifiedNames.schemaOf(db);
        if (schema != null) {
            return renderedBySchema.computeIfAbsent(schema, _ -> render(query, db));
        }
        // An application that brings its own context may have mapped our tables to other names.
        return db.settings().getRenderMapping() == null ? rendered : render(query, db);
    }

    /** Begins a call in the transaction of this context. */
    public Call on(DSLContext db) {
        return new Call(db);
    }

    /**
     * Runs queries of one transaction in a single round trip, and passes their rows to {@link Call#onRow}. They run in order, and
     * each sees what was committed while the one before it waited for a lock.
     */
    public static void fetchTogether(List<Call> queries) {
        String sql = queries.stream().map(query -> query.current.sql()).collect(Collectors.joining("; "));
        run(sql, queries, statement -> {
            statement.execute();
            for (Call query : queries) {
                query.read(statement.getResultSet(), query.rowHandler);
                statement.getMoreResults();
            }
            return queries.size();
        });
    }

    /** One execution of the template. Every parameter must be bound. */
    public final class Call {

        private final DSLContext db;
        private final Map<String, @Nullable Object> values = new HashMap<>();
        private final Rendered current;
        private Consumer<ResultRow> rowHandler = row -> {};

        private Call(DSLContext db) {
            this.db = db;
            current = renderedFor(db);
        }

        /** Says what {@link SqlTemplate#fetchTogether} does with each row. The handler must not keep the row. */
        public Call onRow(Consumer<ResultRow> handler) {
            rowHandler = handler;
            return this;
        }

        /** Binds a parameter, or the parameter named after a column. */
        public <T> Call bind(Field<T> parameter, @Nullable T value) {
            values.put(parameter.getName(), value);
            return this;
        }

        /** Binds the parameters named after the columns of a record. */
        public Call bind(Record row) {
            for (int i = 0; i < row.size(); i++) {
                values.put(requireNonNull(row.field(i)).getName(), row.get(i));
            }
            return this;
        }

        /** Returns the number of changed rows. */
        public int execute() {
            return run(current.sql(), List.of(this), PreparedStatement::executeUpdate);
        }

        /**
         * Sends a statement whose result is not needed together with the transaction's next template, which saves a round trip. If
         * anything else comes next, such as a jOOQ query or the commit, it is sent alone just before that. Statements keep their
         * order, but this one's error is thrown by the later call. In a caller's own transaction, it is sent at once.
         */
        public void sendWithNext() {
            TransactionConnection.of(db).ifPresentOrElse(connection -> connection.defer(this), this::sendAlone);
        }

        void sendAlone() {
            run(current.sql(), List.of(this), PreparedStatement::execute);
        }

        /** Maps each row. The mapper must not keep the row. */
        public <T> List<T> fetch(Function<ResultRow, T> mapper) {
            return run(current.sql(), List.of(this), statement -> {
                List<T> mapped = new ArrayList<>();
                read(statement.executeQuery(), row -> mapped.add(mapper.apply(row)));
                return mapped;
            });
        }

        /** Maps the first row, if there is one. */
        public <T> Optional<T> fetchFirst(Function<ResultRow, T> mapper) {
            List<T> rows = fetch(mapper);
            return rows.isEmpty() ? Optional.empty() : Optional.of(rows.getFirst());
        }

        private void read(ResultSet result, Consumer<ResultRow> handler) throws SQLException {
            try (result) {
                ResultRow row = new ResultRow(result, columns);
                while (result.next()) {
                    handler.accept(row);
                }
            }
        }
    }

    /** Runs the calls after their transaction's deferred statement, if there is one. */
    private static <T> T run(String sql, List<Call> calls, Execution<T> execution) {
        Call deferred = TransactionConnection.of(calls.getFirst().db)
                .flatMap(TransactionConnection::takeDeferred)
                .orElse(null);
        if (deferred == null) {
            return send(sql, calls, execution);
        }
        AtomicBoolean isBound = new AtomicBoolean();
        try {
            List<Call> all = Stream.concat(Stream.of(deferred), calls.stream()).toList();
            return send(deferred.current.sql() + "; " + sql, all, statement -> {
                isBound.set(true);
                return execution.run(new PrefixedStatement(statement, 1));
            });
        } finally {
            if (!isBound.get()) { // Nothing has reached the server, so the transaction can still commit.
                deferred.sendWithNext();
            }
        }
    }

    private static <T> T send(String sql, List<Call> calls, Execution<T> execution) {
        DSLContext db = calls.getFirst().db;
        Connection connection =
                requireNonNull(db.configuration().connectionProvider().acquire());
        try (PreparedStatement statement = TransactionSettings.prepare(db, connection, sql)) {
            int index = 1;
            for (Call call : calls) {
                for (Param<?> parameter : call.current.parameters()) {
                    if (!call.values.containsKey(parameter.getName())) {
                        throw new IllegalStateException("Parameter " + parameter.getName() + " is not bound");
                    }
                    JdbcValues.set(statement, index++, parameter, call.values.get(parameter.getName()));
                }
            }
            return execution.run(statement);
        } catch (SQLException e) {
            throw translate("SQL [" + sql + "]; " + e.getMessage(), e);
        } finally {
            db.configuration().connectionProvider().release(connection);
        }
    }

    /** Callers see the same exceptions as from jOOQ. */
    private static DataAccessException translate(String message, SQLException cause) {
        return switch (SQLStateClass.fromCode(cause.getSQLState())) {
            case C22_DATA_EXCEPTION -> new DataException(message, cause);
            case C23_INTEGRITY_CONSTRAINT_VIOLATION -> new IntegrityConstraintViolationException(message, cause);
            default -> new DataAccessException(message, cause);
        };
    }
}

package dev.bookpost.persistence.outbox.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.TableField;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** Splits work on a whole table, so that no statement takes longer as the table grows. */
@NullMarked
public final class KeyRanges {

    /** The number of rows in one range. */
    public static final int ROWS = 2_000;

    /** Runs work in a transaction, which may be a new one each time. */
    public interface Transactions {
        <R> R call(Function<DSLContext, R> work);

        default void run(Consumer<DSLContext> work) {
            call(db -> {
                work.accept(db);
                return true;
            });
        }
    }

    private KeyRanges() {}

    /** Runs all work in the open transaction. */
    public static Transactions within(DSLContext db) {
        return new Transactions() {
            @Override
            public <R> R call(Function<DSLContext, R> work) {
                return work.apply(db);
            }
        };
    }

    /** Runs the work for each range of the key. */
    public static void forEach(
            Transactions transactions, TableField<?, ?> key, BiConsumer<DSLContext, Condition> work) {
        of(transactions, key).forEach(range -> transactions.run(db -> work.accept(db, range)));
    }

    /** Returns conditions that together cover every value of the key. The key needs an index. */
    public static <K> List<Condition> of(Transactions transactions, TableField<?, K> key) {
        List<Condition> ranges = new ArrayList<>();
        Condition rest = DSL.noCondition();
        while (true) {
            Condition unread = rest;
            List<K> last = transactions.call(db -> db.select(key)
                    .from(key.getTable())
                    .where(unread)
                    .orderBy(key)
                    .limit(DSL.inline(1))
                    .offset(DSL.inline(ROWS - 1))
                    .fetch(key));
            if (last.isEmpty()) {
                ranges.add(rest);
                return ranges;
            }
            ranges.add(rest.and(key.le(last.getFirst())));
            rest = key.gt(last.getFirst());
        }
    }
}

package dev.bookpost.application.studio.console;

import dev.bookpost.application.outbox.operations.Operations;
import dev.bookpost.application.outbox.operations.Operator;
import dev.bookpost.application.studio.access.Access;
import dev.bookpost.domain.outbox.ActionResult;
import dev.bookpost.domain.outbox.store.OperatorRepository;
import dev.bookpost.domain.outbox.store.OperatorTransactions;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.domain.studio.refusal.Refusal;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Lets the studio's staff use {@link Operations}. */
@NullMarked
public record StaffOperations(Transactions transactions) implements OperatorTransactions {

    @Override
    public <R> R manage(Function<OperatorRepository, R> work) {
        return transactions.call(tx -> work.apply(tx.emails()));
    }

    /** Runs the work with the member's permissions, and throws a {@link Refusal} if they do not suffice. */
    public <R> R as(Member member, Function<Operations, R> work) {
        Access.toRead(member);
        boolean isOperator = member.role() == Role.OPERATOR;
        try {
            return work.apply(new Operations(this, new Operator(member.email().value(), isOperator, isOperator, true)));
        } catch (Operator.NotPermitted e) {
            throw Refusal.because(Refusal.Code.FORBIDDEN, "console.needsOperator");
        }
    }

    /** Returns operations for a caller that has already checked who may see what it reads. */
    public Operations readOnly() {
        return new Operations(this, new Operator("", false, false));
    }

    public MemberAddresses addresses() {
        return new MemberAddresses(transactions);
    }

    /** Throws the refusal that explains the result, unless the action was done. */
    public static void requireDone(ActionResult result) {
        Map<String, String> objection = Map.of("mail", "objection." + result + ".one");
        switch (result) {
            case DONE -> {}
            case NOT_FOUND -> throw Refusal.notFound();
            case WRONG_STATE -> throw new Refusal(Refusal.Code.WRONG_STATE);
            case EXPIRED, SUPERSEDED -> throw new Refusal(Refusal.Code.WRONG_STATE, objection, List.of());
            case SUPPRESSED -> throw new Refusal(Refusal.Code.SUPPRESSED, objection, List.of());
        }
    }
}

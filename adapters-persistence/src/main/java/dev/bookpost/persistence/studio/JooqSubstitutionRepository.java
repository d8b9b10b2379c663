package dev.bookpost.persistence.studio;

import static dev.bookpost.persistence.generated.tables.TeacherSubstitution.TEACHER_SUBSTITUTION;

import dev.bookpost.domain.studio.booking.Substitution;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.timetable.SubstitutionRepository;
import dev.bookpost.persistence.generated.tables.records.TeacherSubstitutionRecord;
import java.util.List;
import java.util.UUID;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jspecify.annotations.NullMarked;

@NullMarked
record JooqSubstitutionRepository(DSLContext db) implements SubstitutionRepository {
    @Override
    public List<Substitution> during(Slot period) {
        return db.fetch(TEACHER_SUBSTITUTION, overlaps(period))
                .map(row -> new Substitution(
                        row.getResourceId(), new Slot(row.getStartsAt(), row.getEndsAt()), row.getTeacher()));
    }

    @Override
    public void add(Substitution change) {
        db.executeInsert(new TeacherSubstitutionRecord(
                change.resourceId(), change.slot().start(), change.slot().end(), change.teacher()));
    }

    @Override
    public void removeOverlapping(UUID resourceId, Slot period) {
        db.deleteFrom(TEACHER_SUBSTITUTION)
                .where(TEACHER_SUBSTITUTION.RESOURCE_ID.eq(resourceId), overlaps(period))
                .execute();
    }

    private static Condition overlaps(Slot period) {
        return TEACHER_SUBSTITUTION.STARTS_AT.lt(period.end()).and(TEACHER_SUBSTITUTION.ENDS_AT.gt(period.start()));
    }
}

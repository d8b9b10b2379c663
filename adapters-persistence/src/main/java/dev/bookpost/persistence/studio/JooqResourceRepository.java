package dev.bookpost.persistence.studio;

import static dev.bookpost.persistence.generated.Tables.*;
import static org.jooq.impl.DSL.*;

import com.fasterxml.jackson.core.type.TypeReference;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.studio.booking.Requirements;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.booking.Resource.Approval;
import dev.bookpost.domain.studio.booking.ResourceRepository;
import dev.bookpost.domain.studio.hours.Closure;
import dev.bookpost.domain.studio.hours.DayRange;
import dev.bookpost.domain.studio.hours.OpeningHours;
import dev.bookpost.domain.studio.hours.TimeRules;
import dev.bookpost.domain.studio.profile.Colour;
import dev.bookpost.domain.studio.profile.MailWords;
import dev.bookpost.domain.studio.profile.Studio;
import dev.bookpost.domain.studio.profile.Studio.Brand;
import dev.bookpost.domain.studio.refusal.Faults;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.text.Localized;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.persistence.generated.tables.records.ResourceRecord;
import dev.bookpost.persistence.generated.tables.records.StudioLogoRecord;
import dev.bookpost.persistence.generated.tables.records.StudioRecord;
import dev.bookpost.persistence.jdbc.Json;
import dev.bookpost.persistence.jdbc.SqlTemplate;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.JSONB;
import org.jooq.Record;
import org.jooq.ResultQuery;
import org.jooq.SelectConditionStep;

record JooqResourceRepository(DSLContext db) implements ResourceRepository {

    private static final TypeReference<Map<String, String>> TEXTS = new TypeReference<>() {};
    private static final TypeReference<List<Closure>> CLOSURES = new TypeReference<>() {};
    private static final TypeReference<Map<String, MailWords>> WORDS = new TypeReference<>() {};

    @Override
    public Studio studio() {
        return toStudio(db.fetchSingle(STUDIO));
    }

    @Override
    public Studio lockStudio() {
        return db.selectFrom(STUDIO).forUpdate().fetchSingle(JooqResourceRepository::toStudio);
    }

    @Override
    public void save(Studio studio) {
        Brand brand = studio.brand();
        db.update(STUDIO)
                .set(new StudioRecord(
                        null, json(studio.name()), json(studio.intro()), json(studio.address()), studio.phone(),
                        studio.privacyUrl(), studio.zone().getId(), Json.write(studio.closures()),
                        brand.colour().code(), brand.logo(), json(brand.footer()), Json.write(brand.words())))
                .execute();
    }

    @Override
    public Optional<byte[]> logo() {
        return db.fetchOptional(STUDIO_LOGO).map(StudioLogoRecord::getPng);
    }

    @Override
    public void saveLogo(byte[] png) {
        db.insertInto(STUDIO_LOGO).set(STUDIO_LOGO.PNG, png).onDuplicateKeyUpdate().set(STUDIO_LOGO.PNG, png).execute();
    }

    @Override
    public Page<Resource> list(boolean archived, Page.Request page) {
        UUID after = Faults.readOne("cursor", page.after(), null, "fault.cursor", UUID::fromString);
        Field<Integer> position = field(select(RESOURCE.POSITION).from(RESOURCE).where(RESOURCE.ID.eq(after)));
        return Page.of(
                resources(RESOURCE.ARCHIVED.eq(archived).and(RESOURCE.POSITION.gt(coalesce(position, 0))))
                        .orderBy(RESOURCE.POSITION)
                        .limit(page.limit() + 1)
                        .fetch(JooqResourceRepository::toResource),
                page, resource -> resource.id().toString());
    }

    @Override
    public List<Resource> all() {
        ResourceRows rows = new ResourceRows();
        SqlTemplate.fetchTogether(List.of(BookingQueries.ALL_RESOURCES.on(db).onRow(rows::add)));
        return rows.toList();
    }

    @Override
    public Resource get(UUID id) {
        return BookingQueries.FIND_RESOURCE.on(db)
                .bind(RESOURCE.ID, id)
                .fetchFirst(row -> toResource(row.into(new ResourceRecord()), toStudio(row.into(new StudioRecord()))))
                .orElseThrow(Refusal::notFound);
    }

    @Override
    public Resource lock(UUID id) {
        // Not "for update", which would wait for every transaction that inserts a booking.
        return one(resources(RESOURCE.ID.eq(id)).forNoKeyUpdate().of(RESOURCE));
    }

    /** A substitute can connect any two resources, so all that name a teacher or room are locked together. */
    @Override
    public List<Resource> lockWithShared(Collection<UUID> ids) {
        return new ScheduleLocks(db).lockWithShared(ids);
    }

    @Override
    public List<Resource> lockDuring(UUID id, List<Slot> slots) {
        return new ScheduleLocks(db).lockDuring(id, slots);
    }

    @Override
    public Function<UUID, Resource> lookupOf(Stream<UUID> ids) {
        UUID[] wanted = ids.distinct().toArray(UUID[]::new);
        ResourceRows rows = new ResourceRows();
        if (wanted.length > 0) {
            SqlTemplate.fetchTogether(List.of(
                    BookingQueries.FIND_RESOURCES.on(db).bind(BookingQueries.RESOURCE_IDS, wanted).onRow(rows::add)));
        }
        Map<UUID, Resource> found = rows.toList().stream().collect(Collectors.toMap(Resource::id, resource -> resource));
        return id -> Optional.ofNullable(found.get(id)).orElseThrow(Refusal::notFound);
    }

    private static Resource one(ResultQuery<Record> resource) {
        return resource.fetchOptional(JooqResourceRepository::toResource).orElseThrow(Refusal::notFound);
    }

    private SelectConditionStep<Record> resources(Condition condition) {
        return db.select(RESOURCE.fields()).select(STUDIO.fields()).from(RESOURCE, STUDIO).where(condition);
    }

    @Override
    public void save(Resource resource) {
        TimeRules rules = resource.ownRules();
        ResourceRecord row = new ResourceRecord(
                resource.id(), null, json(resource.name()), json(resource.section()), json(resource.description()),
                json(resource.location()), resource.capacity(), resource.approval().name(),
                resource.holdTime().toSeconds(), resource.reminderLead().toSeconds(), resource.archived(),
                rules.zone().getId(), Json.write(rules.hours().text()), Json.write(rules.closures()),
                rules.lengths().toArray(Integer[]::new), rules.everyMinutes(), rules.breakMinutes(),
                rules.noticeHours(), rules.horizonDays(), resource.freeCancelHours(), resource.maxPerMember(),
                resource.requirements().pass(), resource.requirements().teacher(), resource.requirements().room(),
                rules.days().first(), rules.days().last(), rules.course());
        db.insertInto(RESOURCE).set(row).onConflict(RESOURCE.ID).doUpdate().set(row).execute();
    }

    static Studio toStudio(StudioRecord row) {
        return new Studio(
                text(row.getNames()), text(row.getIntro()), text(row.getAddress()), row.getPhone(), row.getPrivacyUrl(),
                ZoneId.of(row.getTimeZone()), Json.read(row.getClosures(), CLOSURES), new Brand(
                        new Colour(row.getColour()), row.getLogo(), text(row.getFooter()),
                        Json.read(row.getMailWords(), WORDS)));
    }

    private static Resource toResource(Record resourceAndStudio) {
        return toResource(resourceAndStudio.into(RESOURCE), toStudio(resourceAndStudio.into(STUDIO)));
    }

    static Resource toResource(ResourceRecord row, Studio studio) {
        TimeRules rules = new TimeRules(
                ZoneId.of(row.getTimeZone()), new OpeningHours(Json.read(row.getHours(), TEXTS)),
                new DayRange(row.getFirstDay(), row.getLastDay()), Json.read(row.getClosures(), CLOSURES), List.of(row.getLengths()),
                row.getEveryMinutes(), row.getBreakMinutes(), row.getNoticeHours(), row.getHorizonDays(), row.getCourse());
        return new Resource(
                row.getId(), studio, text(row.getNames()), text(row.getSection()),
                text(row.getDescriptions()), text(row.getLocations()), row.getCapacity(), row.getFreeCancelHours(),
                Approval.valueOf(row.getApproval()), Duration.ofSeconds(row.getHoldTime()),
                Duration.ofSeconds(row.getReminderLead()), row.getArchived(), row.getMaxPerMember(), rules,
                new Requirements(row.getRequiresPass(), row.getTeacher(), row.getRoom()));
    }

    private static JSONB json(Localized text) {
        return Json.write(text.byLanguage());
    }

    private static Localized text(JSONB json) {
        return new Localized(Json.read(json, TEXTS));
    }
}

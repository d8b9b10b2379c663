package dev.bookpost.application.outbox.bounces;

import dev.bookpost.domain.outbox.bounces.BounceRepository;
import dev.bookpost.domain.outbox.bounces.KnownEmail;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The emails that some tracking codes name, read together. */
@NullMarked
record KnownEmails(Map<UUID, KnownEmail> byId) {

    static KnownEmails read(BounceRepository bounces, Stream<TrackingCode> codes) {
        return new KnownEmails(bounces.find(codes.map(TrackingCode::emailId).collect(Collectors.toSet())));
    }

    /** Leaves out a code whose secret is wrong. */
    List<KnownEmail> of(List<TrackingCode> codes) {
        return codes.stream()
                .flatMap(code -> Stream.ofNullable(byId.get(code.emailId()))
                        .filter(email -> email.code().equals(code)))
                .toList();
    }
}

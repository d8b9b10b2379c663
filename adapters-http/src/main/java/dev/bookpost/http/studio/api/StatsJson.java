package dev.bookpost.http.studio.api;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.bookpost.application.studio.console.Mails;
import dev.bookpost.domain.outbox.ProviderStatus;
import dev.bookpost.domain.outbox.Stats;
import dev.bookpost.domain.studio.member.Member;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The outbox's statistics in the API, with the state of each provider. */
@NullMarked
public record StatsJson(@JsonUnwrapped Stats stats, List<ProviderStatus> providers) {
    /** Reads both for this member. */
    public static StatsJson read(Mails mails, Member reader) {
        return new StatsJson(mails.stats(reader), mails.deliveries().providers(reader));
    }
}

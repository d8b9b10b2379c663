package dev.bookpost.spring.internal.sender;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.mail.MailSender;

/** Logs at startup which of the application's mail senders are known to reach the outbox, and warns about the others. */
@NullMarked
public record SenderReport(ConfigurableListableBeanFactory beans, MailSenders senders) {

    private static final Logger log = LoggerFactory.getLogger(SenderReport.class);

    /** Without capture or an allow-list, a sender that the application left out is no surprise, and gets no warning. */
    public void log() {
        List<String> direct = new ArrayList<>();
        for (String name : beans.getBeanNamesForType(MailSender.class)) {
            if (senders.isWrapped(name) || senders.delegatesToWrapped(name)) {
                describe(name);
            } else if (!name.startsWith("scopedTarget.") && !senders.isCapturedSpy(name)) {
                direct.add(name);
            }
        }
        if (senders.restrictsDelivery() && !direct.isEmpty()) {
            log.warn(
                    "The mail senders {} bypass the outbox, so capture and allowed-recipients do not apply to their emails."
                            + " With bookpost.outbox.mail-sender=true, one JavaMailSender goes through the outbox",
                    direct);
        }
    }

    private void describe(String name) {
        BeanUsage usage = new BeanUsage(beans);
        if (!senders.isWrapped(name) || !OutboxMailSender.isQueueingProxy(beans.getBean(name))) {
            log.warn(
                    "The mail sender '{}' is a {}, and the outbox cannot check that it passes emails on to the queued sender."
                            + " If it has its own connections, they are sent directly, despite rollbacks, capture and allowed-recipients",
                    name,
                    usage.typeOf(name).getName());
        } else if (usage.isUsedByApplication(name)) {
            log.info("Emails sent through the mail sender '{}' are queued in the outbox", name);
        } else {
            log.warn(
                    "No bean injects the queued mail sender '{}'. If your code creates its own sender, its emails are sent"
                            + " directly, despite rollbacks, capture and allowed-recipients. Inject JavaMailSender instead",
                    name);
        }
    }
}

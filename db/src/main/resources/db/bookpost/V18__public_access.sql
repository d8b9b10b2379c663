-- The outbox's migration of the same name explains this.
call outbox_revoke_public_access(
    'api_token', 'booking', 'booking_change', 'booking_notice', 'booking_terms', 'calendar_feed', 'closure_check',
    'event_webhook', 'family_contact', 'flyway_bookpost', 'flyway_sample', 'member', 'member_call', 'member_pass', 'member_token',
    'reminder_refresh', 'resource', 'resource_archive', 'resource_revision', 'session_successor', 'staff_subscription', 'studio',
    'studio_event', 'studio_logo', 'teacher_substitution', 'waitlist_entry', 'waitlist_request');

-- True if an operator has discarded the reminder of the booking's current time. The email history shows that only until it expires.
alter table booking_terms add column reminder_discarded boolean not null default false;

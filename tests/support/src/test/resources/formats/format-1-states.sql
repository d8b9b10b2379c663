-- Puts rows of format-1.sql into the states that the dump does not contain.
update outbox_control set paused_since = now();
update member set created_at = now() - interval '1 year';
update email_outbox set version = 1, payload = payload - 'unsubscribeToken', next_attempt_at = now() where seq = 3;
update email_outbox set kind = 'member-password-reset', payload = jsonb_build_object('resetToken', repeat('r', 43))
where seq = 17;
update email_outbox set claimed_by = 'crashed', claimed_as = 'sender' where seq in (18, 19);
update email_outbox set withdraw_requested = true where seq = 19;
update email_outbox set published_at = now(), next_attempt_at = now() + interval '10 minutes' where seq = 20;
update email_outbox set dead = true, reason_code = 'uncertain', uncertain = true where seq = 24;
update email_outbox set published_at = now(), delivered_late = true where seq = 25;
update email_outbox set payload = payload || jsonb_build_object('holdUntil', payload -> 'previousStart') where seq = 27;
update email_outbox set payload = '{"booking": "damaged"}' where seq = 30;
insert into password_reset
select sha256(repeat('r', 43)::bytea), id, now() + interval '1 hour' from member where email = 'ann@example.test';
insert into member_session
select sha256(repeat('s', 43)::bytea), id, now(), now() + interval '1 day' from member where email = 'ann@example.test';

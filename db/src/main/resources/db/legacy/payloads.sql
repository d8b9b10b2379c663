-- Rewrites the payloads of version 0.1 as payload version 1. Values are moved without casts, so a damaged payload
-- makes only its own email unsendable.

-- The earliest reminders had no unsubscribe token.
with updated as (
    update old_email_outbox
    set payload = payload || jsonb_build_object(
        'unsubscribeToken', left(encode(sha256(uuid_send(gen_random_uuid())), 'hex'), 43))
    where kind = 'booking-reminder' and payload ->> 'unsubscribeToken' is null
    returning reference, payload ->> 'unsubscribeToken' as token)
insert into member_token (digest, member_id, purpose, expires_at)
select sha256(convert_to(token, 'UTF8')), member_id, 'UNSUBSCRIBE', starts_at + interval '60 days'
from updated join booking on reference = 'booking:' || booking.id;

-- A request that was moved before its approval is now announced as a request.
update old_email_outbox set kind = 'booking-received'
where kind = 'booking-changed' and payload ->> 'holdUntil' is not null;

update old_email_outbox
set payload = jsonb_build_object(
    'text', kind,
    'page', case kind when 'member-welcome' then '/confirm' else '/reset' end,
    'token', coalesce(payload -> 'confirmToken', payload -> 'resetToken'))
where kind in ('member-welcome', 'member-password-reset');

update old_email_outbox
set payload = jsonb_build_object(
    'bookingId', payload #> '{booking,bookingId,value}',
    'revision', payload #> '{booking,revision}',
    'memberName', payload #> '{booking,memberName}',
    'memberZone', payload #> '{booking,memberZone}',
    'resource', payload #> '{booking,resourceName}',
    'location', '',
    'zone', payload #> '{booking,venueZone}',
    'slot', jsonb_build_object('start', payload #> '{booking,start}', 'end', payload #> '{booking,end}'),
    'before', case kind when 'booking-changed' then
        jsonb_build_object('start', payload -> 'previousStart', 'end', payload -> 'previousEnd') end,
    'freeCancelUntil', payload #> '{booking,start}',
    'token', payload -> 'unsubscribeToken',
    'state', jsonb_build_object(
        'status', case kind
            when 'booking-received' then 'PENDING'
            when 'booking-failed' then 'FAILED'
            when 'booking-cancelled' then 'CANCELLED'
            else 'CONFIRMED' end,
        'cancelledBy', case kind when 'booking-cancelled' then
            case payload ->> 'byOperator' when 'true' then 'OPERATOR' else 'MEMBER' end end,
        'failure', payload -> 'failure',
        'reason', payload -> 'reason',
        'holdUntil', payload -> 'holdUntil',
        'fixedAt', payload #> '{booking,statusFixedAt}'))
where kind like 'booking-%';

-- Payloads now carry their own text and letterhead.
update old_email_outbox email
set payload = payload || jsonb_build_object(
    'words', jsonb_build_object('subject', words.subject, 'first', words.body, 'second', ''),
    'studio', jsonb_build_object(
        'name', studio.names -> 'en', 'colour', jsonb_build_object('code', studio.colour),
        'address', '', 'phone', '', 'footer', ''))
from studio, (values
    ('member-welcome', 'en', 'Welcome to {studio}',
     'This address was used to sign up at {studio}. If that was you, please confirm it.'),
    ('member-welcome', 'ko', '{studio}에 오신 것을 환영해요',
     '이 주소로 {studio}에 가입한 분이 있어요. 본인이라면 버튼을 눌러 확인해 주세요.'),
    ('member-password-reset', 'en', 'Reset your {studio} password',
     'Use the button to choose a new password. If you did not ask for this, ignore this email.'),
    ('member-password-reset', 'ko', '{studio} 비밀번호 바꾸기',
     '버튼을 눌러 새 비밀번호를 만들어 주세요. 요청하지 않으셨다면 그대로 두세요.'),
    ('booking-received', 'en', 'Request received: {when}',
     'We have received your request and will reply by {until}.'),
    ('booking-received', 'ko', '예약 요청: {when}',
     '예약 요청을 받았어요. {until}까지 알려 드려요.'),
    ('booking-confirmed', 'en', 'Confirmed: {when}',
     'Your booking is confirmed.'),
    ('booking-confirmed', 'ko', '{when}에 만나요',
     '예약이 확정됐어요.'),
    ('booking-failed', 'en', 'Not booked: {when}',
     'Sorry, we could not confirm this booking.'),
    ('booking-failed', 'ko', '예약되지 않았어요: {when}',
     '죄송해요. 이 예약은 확정되지 않았어요.'),
    ('booking-changed', 'en', 'New time: {when}',
     'Your booking has been moved from {before}.'),
    ('booking-changed', 'ko', '시간 변경: {when}',
     '예약 시간이 바뀌었어요. 원래 시간은 {before}이었어요.'),
    ('booking-cancelled', 'en', 'Cancelled: {when}',
     'This booking has been cancelled.'),
    ('booking-cancelled', 'ko', '예약 취소: {when}',
     '예약이 취소됐어요.'),
    ('booking-reminder', 'en', 'Reminder: {when}',
     'Your booking is coming up. If you cannot attend, please cancel it.'),
    ('booking-reminder', 'ko', '곧 만나요: {when}',
     '곧 예약한 시간이에요. 못 오신다면 지금 취소해 주세요.')
) words (kind, language, subject, body)
where words.kind = email.kind and words.language = case when email.locale like 'ko%' then 'ko' else 'en' end;

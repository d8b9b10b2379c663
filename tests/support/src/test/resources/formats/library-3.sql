SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;
CREATE SCHEMA bookpost;
CREATE FUNCTION bookpost.outbox_enqueue(recipient text, subject text, body text, html text DEFAULT NULL::text, kind text DEFAULT NULL::text, reference text DEFAULT NULL::text, group_key text DEFAULT NULL::text, due_at timestamp with time zone DEFAULT NULL::timestamp with time zone, expires_at timestamp with time zone DEFAULT NULL::timestamp with time zone, dedup_key text DEFAULT NULL::text) RETURNS uuid
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'bookpost', 'pg_temp'
    AS $_$
declare
    address  text := lower(btrim(recipient, E' \t\r\n') collate "C");
    atom     constant text := '[a-z0-9!#$%&''*+/=?^_`{|}~-]+';
    label    constant text := '([a-z0-9-]{0,61}[a-z0-9])?';
    one_line constant text := '^[^\x01-\x1f\x7f-\x9f]+$';
    problem  text;
begin
    problem := case
        when address is null or length(address) > 254 or strpos(address, '@') > 65
            or address !~ format('^%1$s(\.%1$s)*@([a-z0-9]%2$s\.)+[a-z]%2$s$', atom, label)
            then 'recipient must be one email address in ASCII, without a display name'
        when subject is null or length(subject) > 500 or subject !~ one_line
            then 'subject must be one line of 1 to 500 characters'
        when body is null and html is null then 'body or html is required'
        when octet_length(body) > 1048576 then 'body must be at most 1 MiB'
        when octet_length(html) > 1048576 then 'html must be at most 1 MiB'
        when length(kind) > 200 or kind !~ one_line then 'kind must be one line of 1 to 200 characters'
        when length(reference) > 200 or reference !~ one_line then 'reference must be one line of 1 to 200 characters'
        when length(group_key) > 200 or group_key !~ one_line then 'group_key must be one line of 1 to 200 characters'
        when length(dedup_key) > 200 or dedup_key !~ one_line then 'dedup_key must be one line of 1 to 200 characters'
        when due_at < '1970-01-01Z' or due_at >= '10000-01-01Z' then 'due_at must be in the years 1970 to 9999'
        when expires_at < '1970-01-01Z' or expires_at >= '10000-01-01Z'
            then 'expires_at must be in the years 1970 to 9999'
        when expires_at <= due_at then 'expires_at must be after due_at'
    end;
    if problem is not null then
        raise invalid_parameter_value using message = problem;
    end if;
    return outbox_insert(
        address, jsonb_build_object('message', jsonb_build_object('subject', subject, 'text', body, 'html', html)),
        coalesce(kind, 'email'), reference, group_key, due_at, expires_at, dedup_key, false);
end $_$;
CREATE FUNCTION bookpost.outbox_insert(recipient text, payload jsonb, kind text, reference text, group_key text, due_at timestamp with time zone, expires_at timestamp with time zone, dedup_key text, bulk boolean) RETURNS uuid
    LANGUAGE plpgsql
    SET search_path TO 'bookpost', 'pg_temp'
    AS $_$
declare
    new_id   uuid := gen_random_uuid();
    first_id uuid;
begin
    if dedup_key is not null then
        -- DO UPDATE waits for a concurrent transaction with the same key, and then returns its row.
        insert into email_dedup values (dedup_key, new_id)
        on conflict (key) do update set email_id = email_dedup.email_id
        returning email_id into first_id;
        if first_id <> new_id then
            return first_id;
        end if;
    end if;
    insert into email_outbox (id, kind, version, reference, reference_text, group_key, recipient, locale, payload,
                              due_at, next_attempt_at, expires_at, bulk)
    values (new_id, kind, 2,
            case when reference is null then new_id
                 when reference ~* '^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$' then reference::uuid
                 else md5(convert_to(reference, 'UTF8'))::uuid end,
            reference, group_key, recipient, 'en', payload,
            greatest(due_at, now()), greatest(due_at, now()), expires_at, bulk);
    return new_id;
end $_$;
SET default_tablespace = '';
SET default_table_access_method = heap;
CREATE TABLE bookpost.email_history (
    id uuid NOT NULL,
    seq bigint NOT NULL,
    kind text NOT NULL,
    reference uuid NOT NULL,
    group_key text,
    recipient text NOT NULL,
    locale text NOT NULL,
    enqueued_at timestamp with time zone NOT NULL,
    due_at timestamp with time zone NOT NULL,
    finished_at timestamp with time zone DEFAULT now() NOT NULL,
    attempt_count integer NOT NULL,
    uncertain boolean NOT NULL,
    state text NOT NULL,
    reason text,
    log jsonb NOT NULL,
    act uuid,
    tracking_id uuid,
    reference_text text,
    CONSTRAINT only_finished_mails_are_here CHECK ((state = ANY (ARRAY['SENT'::text, 'WITHDRAWN'::text, 'EXPIRED'::text, 'DISCARDED'::text])))
);
CREATE TABLE bookpost.email_outbox (
    id uuid DEFAULT gen_random_uuid() NOT NULL,
    seq bigint NOT NULL,
    kind text NOT NULL,
    version integer NOT NULL,
    reference uuid NOT NULL,
    group_key text,
    recipient text NOT NULL,
    locale text NOT NULL,
    payload jsonb NOT NULL,
    enqueued_at timestamp with time zone DEFAULT now() NOT NULL,
    due_at timestamp with time zone DEFAULT now() NOT NULL,
    expires_at timestamp with time zone,
    next_attempt_at timestamp with time zone DEFAULT now() NOT NULL,
    lease uuid,
    published_at timestamp with time zone,
    attempt_count integer DEFAULT 0 NOT NULL,
    failing_since timestamp with time zone,
    uncertain boolean DEFAULT false NOT NULL,
    dead boolean DEFAULT false NOT NULL,
    reason text,
    log jsonb DEFAULT '[]'::jsonb NOT NULL,
    act uuid,
    state text GENERATED ALWAYS AS (
CASE
    WHEN dead THEN 'DEAD'::text
    WHEN (lease IS NOT NULL) THEN 'SENDING'::text
    WHEN (published_at IS NOT NULL) THEN 'PUBLISHED'::text
    ELSE 'PENDING'::text
END) STORED NOT NULL,
    bulk boolean DEFAULT false NOT NULL,
    tracking_id uuid DEFAULT gen_random_uuid(),
    published_position text,
    republish_count integer DEFAULT 0 NOT NULL,
    reference_text text,
    CONSTRAINT a_dead_mail_has_a_reason CHECK ((dead = (reason IS NOT NULL))),
    CONSTRAINT a_dead_mail_is_in_no_hands CHECK (((NOT dead) OR (lease IS NULL))),
    CONSTRAINT a_published_mail_is_in_no_hands CHECK (((published_at IS NULL) OR (lease IS NULL))),
    CONSTRAINT only_unfinished_mails_are_here CHECK ((state = ANY (ARRAY['PENDING'::text, 'SENDING'::text, 'PUBLISHED'::text, 'DEAD'::text])))
)
WITH (fillfactor='70', autovacuum_vacuum_scale_factor='0.01', autovacuum_vacuum_threshold='1000', autovacuum_vacuum_cost_delay='0');
CREATE VIEW bookpost.email AS
 SELECT email_outbox.id,
    email_outbox.seq,
    email_outbox.kind,
    email_outbox.reference,
    email_outbox.group_key,
    email_outbox.recipient,
    email_outbox.locale,
    email_outbox.enqueued_at,
    email_outbox.due_at,
        CASE
            WHEN ((NOT email_outbox.dead) AND (email_outbox.lease IS NULL)) THEN email_outbox.next_attempt_at
            ELSE NULL::timestamp with time zone
        END AS next_attempt_at,
    NULL::timestamp with time zone AS finished_at,
    email_outbox.attempt_count,
    email_outbox.uncertain,
    email_outbox.state,
    email_outbox.reason,
    email_outbox.log,
    email_outbox.act,
    email_outbox.reference_text
   FROM bookpost.email_outbox
UNION ALL
 SELECT email_history.id,
    email_history.seq,
    email_history.kind,
    email_history.reference,
    email_history.group_key,
    email_history.recipient,
    email_history.locale,
    email_history.enqueued_at,
    email_history.due_at,
    NULL::timestamp with time zone AS next_attempt_at,
    email_history.finished_at,
    email_history.attempt_count,
    email_history.uncertain,
    email_history.state,
    email_history.reason,
    email_history.log,
    email_history.act,
    email_history.reference_text
   FROM bookpost.email_history;
CREATE TABLE bookpost.email_bounce (
    email_id uuid NOT NULL,
    type text NOT NULL,
    status text,
    received_at timestamp with time zone DEFAULT now() NOT NULL,
    CONSTRAINT email_bounce_type_check CHECK ((type = ANY (ARRAY['SOFT'::text, 'COMPLAINT'::text, 'HARD'::text])))
);
CREATE TABLE bookpost.email_dedup (
    key text NOT NULL,
    email_id uuid NOT NULL
);
ALTER TABLE bookpost.email_outbox ALTER COLUMN seq ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME bookpost.email_outbox_seq_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE bookpost.email_suppression (
    recipient text NOT NULL,
    reference uuid,
    reply text NOT NULL,
    suppressed_at timestamp with time zone DEFAULT now() NOT NULL,
    email_id uuid
);
CREATE TABLE bookpost.flyway_outbox (
    installed_rank integer NOT NULL,
    version character varying(50),
    description character varying(200) NOT NULL,
    type character varying(20) NOT NULL,
    script character varying(1000) NOT NULL,
    checksum integer,
    installed_by character varying(100) NOT NULL,
    installed_on timestamp without time zone DEFAULT now() NOT NULL,
    execution_time integer NOT NULL,
    success boolean NOT NULL
);
CREATE TABLE bookpost.outbox_act (
    id uuid NOT NULL,
    at timestamp with time zone DEFAULT now() NOT NULL,
    operator text NOT NULL,
    kind text NOT NULL,
    mails integer NOT NULL
);
CREATE TABLE bookpost.outbox_alert (
    kind text NOT NULL,
    active boolean DEFAULT false NOT NULL,
    claimed_until timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE bookpost.outbox_control (
    only_row boolean DEFAULT true NOT NULL,
    paused_since timestamp with time zone,
    retry_at timestamp with time zone,
    CONSTRAINT outbox_control_only_row_check CHECK (only_row)
);
CREATE TABLE bookpost.outbox_dispatcher (
    id uuid NOT NULL,
    seen_at timestamp with time zone DEFAULT now() NOT NULL,
    relay_state text NOT NULL,
    relay_since timestamp with time zone DEFAULT now() NOT NULL,
    last_error text,
    exact_state text,
    sends_per_second double precision DEFAULT 0 NOT NULL,
    slow_sends integer DEFAULT 0 NOT NULL
);
INSERT INTO bookpost.email_dedup VALUES ('welcome:sent', '8d7e4be1-e2e7-4bd2-bc3b-4e169015b1ec');
INSERT INTO bookpost.email_dedup VALUES ('welcome:gone', '260ea7e1-1eb5-4aec-9376-830c2877e551');
INSERT INTO bookpost.email_dedup VALUES ('welcome:refused', '88b505aa-c58a-41fa-a4c6-7678bc8c794a');
INSERT INTO bookpost.email_dedup VALUES ('welcome:retried', 'fbbefc57-f78e-42cd-ab6e-0d57c1ccce38');
INSERT INTO bookpost.email_history VALUES ('8d7e4be1-e2e7-4bd2-bc3b-4e169015b1ec', 1, 'email', 'e00ad74e-9e19-9b1f-c902-d8743089514d', NULL, 'sent@example.test', 'en', '2026-12-25 23:29:43.377121+00', '2026-12-25 23:29:43.377121+00', '2026-12-25 23:29:43.770701+00', 0, false, 'SENT', NULL, '[{"at": "2026-12-25T23:29:43.580699Z", "code": 250, "text": "250 OK"}]', NULL, '2521a412-05d3-4bb7-b98d-eec403c08a5a', 'user:sent');
INSERT INTO bookpost.email_outbox OVERRIDING SYSTEM VALUE VALUES ('260ea7e1-1eb5-4aec-9376-830c2877e551', 2, 'email', 2, '7cccc146-c16f-d050-652c-adb4855d18ea', NULL, 'gone@example.test', 'en', '{"message": {"from": "hello@shop.example", "html": null, "mime": null, "text": "Hello gone", "headers": [], "replyTo": null, "subject": "For gone", "fromName": "Shop", "attachments": []}}', '2026-12-25 23:29:43.822614+00', '2026-12-25 23:29:43.822614+00', NULL, '2026-12-25 23:29:43.850554+00', NULL, NULL, 1, '2026-12-25 23:29:43.83438+00', false, true, 'NO_SUCH_ADDRESS', '[{"at": "2026-12-25T23:29:43.834380Z", "code": 550, "text": "550 5.1.1 no such user"}]', NULL, DEFAULT, false, '1fb4c421-70c1-4f67-bd4f-95601901c8b4', NULL, 0, 'user:gone');
INSERT INTO bookpost.email_outbox OVERRIDING SYSTEM VALUE VALUES ('88b505aa-c58a-41fa-a4c6-7678bc8c794a', 3, 'email', 2, 'fe955c24-de81-9c78-afb7-7e4f660b7f22', NULL, 'refused@example.test', 'en', '{"message": {"from": "hello@shop.example", "html": null, "mime": null, "text": "Hello refused", "headers": [], "replyTo": null, "subject": "For refused", "fromName": "Shop", "attachments": []}}', '2026-12-25 23:29:43.889952+00', '2026-12-25 23:29:43.889952+00', NULL, '2026-12-25 23:29:43.91509+00', NULL, NULL, 1, '2026-12-25 23:29:43.901208+00', false, true, 'REFUSED', '[{"at": "2026-12-25T23:29:43.901208Z", "code": 554, "text": "554 5.6.0 bad content"}]', NULL, DEFAULT, false, 'd9b503fb-97a4-4caf-8928-e14d815a4f3e', NULL, 0, 'user:refused');
INSERT INTO bookpost.email_outbox OVERRIDING SYSTEM VALUE VALUES ('fbbefc57-f78e-42cd-ab6e-0d57c1ccce38', 4, 'email', 2, 'cb06318f-4819-ce24-bbdf-af48d2e3b00e', NULL, 'retried@example.test', 'en', '{"message": {"from": "hello@shop.example", "html": null, "mime": null, "text": "Hello retried", "headers": [], "replyTo": null, "subject": "For retried", "fromName": "Shop", "attachments": []}}', '2026-12-25 23:29:43.944421+00', '2026-12-25 23:29:43.944421+00', NULL, '2026-12-25 23:30:43.968237+00', NULL, NULL, 1, '2026-12-25 23:29:43.956614+00', false, false, NULL, '[{"at": "2026-12-25T23:29:43.956614Z", "code": 450, "text": "450 4.2.0 later"}]', NULL, DEFAULT, false, 'c2d69c72-cce3-4cff-9781-047fc4268689', NULL, 0, 'user:retried');
INSERT INTO bookpost.email_outbox OVERRIDING SYSTEM VALUE VALUES ('8788e1aa-56ad-4e8d-8118-cfdb89db5c43', 5, 'email', 2, 'c1963a03-a292-7341-9473-fa594acf31c3', NULL, 'crashed@example.test', 'en', '{"message": {"from": null, "html": null, "mime": null, "text": "Hello crashed", "headers": [], "replyTo": null, "subject": "For crashed", "fromName": null, "attachments": []}}', '2026-12-25 23:29:44.044828+00', '2026-12-25 23:29:44.044828+00', NULL, '2026-12-25 23:30:44.05758+00', '5595fb8a-560e-4af9-b5a2-027afb25d1fd', NULL, 0, NULL, false, false, NULL, '[]', NULL, DEFAULT, false, '8cdf6f51-a7b2-4f91-91df-cefa2564a39c', NULL, 0, 'user:crashed');
INSERT INTO bookpost.email_outbox OVERRIDING SYSTEM VALUE VALUES ('09c38dba-f333-4b10-aa9c-69e0b4539257', 6, 'email', 2, '3f2e98d4-4fc3-8233-18c6-4c6287f58fde', NULL, 'plain@example.test', 'en', '{"message": {"from": null, "html": null, "mime": null, "text": "Hello plain", "headers": [], "replyTo": null, "subject": "For plain", "fromName": null, "attachments": []}}', '2026-12-25 23:29:47.506172+00', '2026-12-25 23:29:47.506172+00', NULL, '2026-12-25 23:29:47.506172+00', NULL, NULL, 0, NULL, false, false, NULL, '[]', NULL, DEFAULT, false, 'd139500b-aa4b-4ee5-ba14-bde9de6752dc', NULL, 0, 'user:plain');
INSERT INTO bookpost.email_outbox OVERRIDING SYSTEM VALUE VALUES ('7d5c3c3f-c2d0-4e81-85d0-b65c39b3cdb7', 7, 'receipt', 2, '3d7b4ab4-9511-7feb-a0d2-5a91d5794f81', NULL, 'rich@example.test', 'en', '{"message": {"from": "sales@shop.example", "html": "<p>감사합니다</p>", "mime": null, "text": "Hello rich", "headers": [{"name": "X-Order", "value": "42"}], "replyTo": "help@shop.example", "subject": "주문 확인", "fromName": "판매팀", "attachments": [{"name": "영수증.pdf", "base64": "AAEC/w==", "contentType": "application/pdf"}]}}', '2026-12-25 23:29:47.527693+00', '2026-12-25 23:29:47.527693+00', NULL, '2026-12-25 23:29:47.527693+00', NULL, NULL, 0, NULL, false, false, NULL, '[]', NULL, DEFAULT, false, 'efc260cb-460e-4f02-96fd-294aae1f5692', NULL, 0, 'user:rich');
INSERT INTO bookpost.email_outbox OVERRIDING SYSTEM VALUE VALUES ('76853b19-bb78-45b7-9092-9fa5fff90b48', 8, 'email', 2, '76853b19-bb78-45b7-9092-9fa5fff90b48', NULL, 'prebuilt@example.test', 'en', '{"message": {"from": "news@shop.example", "html": null, "mime": "RGF0ZTogRnJpLCAyNSBEZWMgMjAyNiAyMzoyOTo0NyArMDAwMCAoVVRDKQ0KRnJvbTogbmV3c0BzaG9wLmV4YW1wbGUNClRvOiBwcmVidWlsdEBleGFtcGxlLnRlc3QNCk1lc3NhZ2UtSUQ6IDwxNjA4MTAzNTIzLjEuMTc5ODI0MTM4NzYxMUBsb2NhbGhvc3Q+DQpTdWJqZWN0OiBQcmVidWlsdA0KTUlNRS1WZXJzaW9uOiAxLjANCkNvbnRlbnQtVHlwZTogdGV4dC9wbGFpbjsgY2hhcnNldD1VVEYtOA0KQ29udGVudC1UcmFuc2Zlci1FbmNvZGluZzogN2JpdA0KDQpCdWlsdCBieSB0aGUgYXBwbGljYXRpb24=", "text": null, "headers": [], "replyTo": null, "subject": null, "fromName": null, "attachments": []}}', '2026-12-25 23:29:47.621223+00', '2026-12-25 23:29:47.621223+00', NULL, '2026-12-25 23:29:47.621223+00', NULL, NULL, 0, NULL, false, false, NULL, '[]', NULL, DEFAULT, false, '8cb44776-e039-4aa7-87cf-86a124c5a8e5', NULL, 0, NULL);
INSERT INTO bookpost.email_outbox OVERRIDING SYSTEM VALUE VALUES ('ceb39785-ed33-4d5d-8e68-ab3d9cb4318d', 9, 'email', 2, 'ceb39785-ed33-4d5d-8e68-ab3d9cb4318d', NULL, 'hidden@example.test', 'en', '{"message": {"from": "news@shop.example", "html": null, "mime": "RGF0ZTogRnJpLCAyNSBEZWMgMjAyNiAyMzoyOTo0NyArMDAwMCAoVVRDKQ0KRnJvbTogbmV3c0BzaG9wLmV4YW1wbGUNClRvOiBwcmVidWlsdEBleGFtcGxlLnRlc3QNCk1lc3NhZ2UtSUQ6IDwxNjA4MTAzNTIzLjEuMTc5ODI0MTM4NzYxMUBsb2NhbGhvc3Q+DQpTdWJqZWN0OiBQcmVidWlsdA0KTUlNRS1WZXJzaW9uOiAxLjANCkNvbnRlbnQtVHlwZTogdGV4dC9wbGFpbjsgY2hhcnNldD1VVEYtOA0KQ29udGVudC1UcmFuc2Zlci1FbmNvZGluZzogN2JpdA0KDQpCdWlsdCBieSB0aGUgYXBwbGljYXRpb24=", "text": null, "headers": [], "replyTo": null, "subject": null, "fromName": null, "attachments": []}}', '2026-12-25 23:29:47.635134+00', '2026-12-25 23:29:47.635134+00', NULL, '2026-12-25 23:29:47.635134+00', NULL, NULL, 0, NULL, false, false, NULL, '[]', NULL, DEFAULT, false, '29fdb36f-e954-4059-a33a-4b53dba9c83e', NULL, 0, NULL);
INSERT INTO bookpost.email_outbox OVERRIDING SYSTEM VALUE VALUES ('f55951af-9619-4368-a6f0-93cb484fc4c0', 10, 'email', 2, 'dbae7069-78c1-a22f-8a96-c26b16c57a9a', 'order:42', 'first@example.test', 'en', '{"message": {"from": null, "html": null, "mime": null, "text": "Hello first", "headers": [], "replyTo": null, "subject": "For first", "fromName": null, "attachments": []}}', '2026-12-25 23:29:47.652514+00', '2026-12-25 23:29:47.652514+00', NULL, '2026-12-25 23:29:47.652514+00', NULL, NULL, 0, NULL, false, false, NULL, '[]', NULL, DEFAULT, true, '0a0f5996-3a50-439c-adf8-82116f71f9d7', NULL, 0, 'user:first');
INSERT INTO bookpost.email_outbox OVERRIDING SYSTEM VALUE VALUES ('37b1e9d5-5b62-4c21-a563-bc408a2b0f3c', 11, 'email', 2, 'ac669f65-652c-e99f-52de-dffe7a02dd35', 'order:42', 'second@example.test', 'en', '{"message": {"from": null, "html": null, "mime": null, "text": "Hello second", "headers": [], "replyTo": null, "subject": "For second", "fromName": null, "attachments": []}}', '2026-12-25 23:29:47.668564+00', '2026-12-25 23:29:47.668564+00', NULL, '2026-12-25 23:29:47.668564+00', NULL, NULL, 0, NULL, false, false, NULL, '[]', NULL, DEFAULT, false, '39e4c91a-fd41-437f-af4f-4947f6f0834d', NULL, 0, 'user:second');
INSERT INTO bookpost.email_outbox OVERRIDING SYSTEM VALUE VALUES ('96d9585b-6ff3-4abf-ba48-8f000995cba9', 12, 'email', 2, '1132bee8-51d1-b7f6-d13d-7758f88627c4', NULL, 'later@example.test', 'en', '{"message": {"from": null, "html": null, "mime": null, "text": "Hello later", "headers": [], "replyTo": null, "subject": "For later", "fromName": null, "attachments": []}}', '2026-12-25 23:29:47.683714+00', '2027-10-21 23:29:47.675373+00', NULL, '2027-10-21 23:29:47.675373+00', NULL, NULL, 0, NULL, false, false, NULL, '[]', NULL, DEFAULT, false, '5fa4efb3-29fc-41d0-b757-43f7a71cdb5a', NULL, 0, 'user:later');
INSERT INTO bookpost.email_outbox OVERRIDING SYSTEM VALUE VALUES ('2856d189-8efe-4c24-9b41-84d70c9877bd', 13, 'email', 2, 'afc0d1f2-a094-0725-29e8-7d66cbac1643', NULL, 'expired@example.test', 'en', '{"message": {"from": null, "html": null, "mime": null, "text": "Hello expired", "headers": [], "replyTo": null, "subject": "For expired", "fromName": null, "attachments": []}}', '2026-12-25 23:29:47.698962+00', '2026-12-25 23:29:47.698962+00', '2026-12-26 00:29:47.689984+00', '2026-12-25 23:29:47.698962+00', NULL, NULL, 0, NULL, false, false, NULL, '[]', NULL, DEFAULT, false, 'f4f1f101-539a-4684-a33a-f44c285ad1b0', NULL, 0, 'user:expired');
INSERT INTO bookpost.email_outbox OVERRIDING SYSTEM VALUE VALUES ('81d9fe02-eca6-419d-8c59-34a89053e831', 14, 'email', 2, 'b9fa20a3-7e70-14c6-d32d-c788190d84bd', NULL, 'gone@example.test', 'en', '{"message": {"from": null, "html": null, "mime": null, "text": "Hello gone", "headers": [], "replyTo": null, "subject": "For gone", "fromName": null, "attachments": []}}', '2026-12-25 23:29:47.715874+00', '2026-12-25 23:29:47.715874+00', NULL, '2026-12-25 23:29:47.715874+00', NULL, NULL, 0, NULL, false, false, NULL, '[]', NULL, DEFAULT, false, '9a5b4618-7e0b-46de-831a-b2215998723b', NULL, 0, 'user:gone-again');
INSERT INTO bookpost.email_outbox OVERRIDING SYSTEM VALUE VALUES ('144410fd-df31-402d-9a15-28b1c61c983a', 15, 'email', 2, '144410fd-df31-402d-9a15-28b1c61c983a', NULL, 'sql@example.test', 'en', '{"message": {"html": null, "text": "Hello sql", "subject": "For sql"}}', '2026-12-25 23:29:47.731239+00', '2026-12-25 23:29:47.731239+00', NULL, '2026-12-25 23:29:47.731239+00', NULL, NULL, 0, NULL, false, false, NULL, '[]', NULL, DEFAULT, false, 'b7e8b772-a21b-449f-9082-7407eda720c6', NULL, 0, NULL);
INSERT INTO bookpost.email_suppression VALUES ('gone@example.test', '7cccc146-c16f-d050-652c-adb4855d18ea', '550 5.1.1 no such user', '2026-12-25 23:29:43.850554+00', '260ea7e1-1eb5-4aec-9376-830c2877e551');
INSERT INTO bookpost.flyway_outbox VALUES (1, '1', 'outbox', 'SQL', 'V1__outbox.sql', 493129038, 'postgres', '2026-12-25 23:29:42.099955', 0, true);
INSERT INTO bookpost.flyway_outbox VALUES (2, '2', 'delivery', 'SQL', 'V2__delivery.sql', -1390857322, 'postgres', '2026-12-25 23:29:42.099955', 16, true);
INSERT INTO bookpost.flyway_outbox VALUES (3, '3', 'enqueue', 'SQL', 'V3__enqueue.sql', 129773205, 'postgres', '2026-12-25 23:29:42.099955', 12, true);
INSERT INTO bookpost.flyway_outbox VALUES (4, '4', 'urgent claims', 'SQL', 'V4__urgent_claims.sql', 1147824945, 'postgres', '2026-12-25 23:29:42.099955', 3, true);
INSERT INTO bookpost.outbox_control VALUES (true, NULL, NULL);
SELECT pg_catalog.setval('bookpost.email_outbox_seq_seq', 15, true);
ALTER TABLE ONLY bookpost.email_bounce
    ADD CONSTRAINT email_bounce_pkey PRIMARY KEY (email_id, type);
ALTER TABLE ONLY bookpost.email_dedup
    ADD CONSTRAINT email_dedup_email_id_key UNIQUE (email_id);
ALTER TABLE ONLY bookpost.email_dedup
    ADD CONSTRAINT email_dedup_pkey PRIMARY KEY (key);
ALTER TABLE ONLY bookpost.email_history
    ADD CONSTRAINT email_history_pkey PRIMARY KEY (id);
ALTER TABLE ONLY bookpost.email_outbox
    ADD CONSTRAINT email_outbox_pkey PRIMARY KEY (id);
ALTER TABLE ONLY bookpost.email_suppression
    ADD CONSTRAINT email_suppression_pkey PRIMARY KEY (recipient);
ALTER TABLE ONLY bookpost.flyway_outbox
    ADD CONSTRAINT flyway_outbox_pk PRIMARY KEY (installed_rank);
ALTER TABLE ONLY bookpost.outbox_act
    ADD CONSTRAINT outbox_act_pkey PRIMARY KEY (id);
ALTER TABLE ONLY bookpost.outbox_alert
    ADD CONSTRAINT outbox_alert_pkey PRIMARY KEY (kind);
ALTER TABLE ONLY bookpost.outbox_control
    ADD CONSTRAINT outbox_control_pkey PRIMARY KEY (only_row);
ALTER TABLE ONLY bookpost.outbox_dispatcher
    ADD CONSTRAINT outbox_dispatcher_pkey PRIMARY KEY (id);
CREATE INDEX email_bounce_received ON bookpost.email_bounce USING btree (received_at);
CREATE INDEX email_history_finished ON bookpost.email_history USING btree (finished_at) INCLUDE (state, due_at);
CREATE INDEX email_history_group ON bookpost.email_history USING btree (group_key, seq) WHERE (group_key IS NOT NULL);
CREATE INDEX email_history_kind ON bookpost.email_history USING btree (kind, seq);
CREATE INDEX email_history_newest ON bookpost.email_history USING btree (seq, state, enqueued_at, kind);
CREATE INDEX email_history_recipient ON bookpost.email_history USING btree (recipient text_pattern_ops);
CREATE INDEX email_history_reference ON bookpost.email_history USING btree (reference);
CREATE INDEX email_outbox_dead ON bookpost.email_outbox USING btree (seq) WHERE (state = 'DEAD'::text);
CREATE INDEX email_outbox_due ON bookpost.email_outbox USING btree (next_attempt_at, seq) INCLUDE (state, due_at) WHERE ((lease IS NULL) AND (NOT dead));
CREATE INDEX email_outbox_group ON bookpost.email_outbox USING btree (group_key, seq) WHERE (group_key IS NOT NULL);
CREATE INDEX email_outbox_kind ON bookpost.email_outbox USING btree (kind, seq);
CREATE INDEX email_outbox_leased ON bookpost.email_outbox USING btree (next_attempt_at) WHERE (lease IS NOT NULL);
CREATE INDEX email_outbox_newest ON bookpost.email_outbox USING btree (seq, state, enqueued_at, kind);
CREATE INDEX email_outbox_published ON bookpost.email_outbox USING btree (published_at) WHERE (published_at IS NOT NULL);
CREATE INDEX email_outbox_recipient ON bookpost.email_outbox USING btree (recipient text_pattern_ops);
CREATE INDEX email_outbox_reference ON bookpost.email_outbox USING btree (reference);
CREATE INDEX email_outbox_retried ON bookpost.email_outbox USING btree (next_attempt_at) WHERE ((failing_since IS NOT NULL) AND (NOT dead));
CREATE INDEX email_outbox_urgent ON bookpost.email_outbox USING btree (next_attempt_at, seq) WHERE ((lease IS NULL) AND (NOT dead) AND (NOT bulk));
CREATE INDEX email_outbox_urgent_claim ON bookpost.email_outbox USING btree (next_attempt_at, seq) WHERE COALESCE(((lease IS NULL) AND (NOT dead) AND (NOT bulk)), false);
CREATE INDEX flyway_outbox_s_idx ON bookpost.flyway_outbox USING btree (success);
CREATE INDEX outbox_act_at ON bookpost.outbox_act USING btree (at);
REVOKE ALL ON FUNCTION bookpost.outbox_enqueue(recipient text, subject text, body text, html text, kind text, reference text, group_key text, due_at timestamp with time zone, expires_at timestamp with time zone, dedup_key text) FROM PUBLIC;

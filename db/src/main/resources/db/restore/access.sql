-- Runs when a marked restore is recorded. It ends the access that may have been ended since the backup.

delete from member_token where purpose = 'SESSION';
delete from api_token;

-- A link may have been used or revoked since the backup, so only those in unsent emails stay valid. The payloads are
-- encrypted and the key may not be here yet, so a link is matched to its email by their timestamps.
delete from member_token token
where purpose in ('RESET', 'CONFIRM')
  and not exists ( -- An account email expires with its link.
      select from email_outbox email
      where email.reference = token.member_id and email.expires_at = token.expires_at)
  and not exists ( -- A booking email is enqueued in the transaction that creates its link.
      select from email_outbox email
      where email.recipient = token.about and email.enqueued_at = token.created_at);

update outbox_control set must_end_access = false;

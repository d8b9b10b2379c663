-- Finds the email of an event that has only the provider's message id.
create index if not exists email_delivery_provider_id on email_delivery (provider_id) where provider_id is not null;

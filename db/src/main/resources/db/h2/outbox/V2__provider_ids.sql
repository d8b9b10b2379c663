create index if not exists ${prefix}delivery_by_provider_id on ${prefix}delivery (provider_id);

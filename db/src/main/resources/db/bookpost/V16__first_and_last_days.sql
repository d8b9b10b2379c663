-- Local dates, both included. The previous release ignores them, and keeps them when it saves a resource.
alter table resource
    add column first_day date,
    add column last_day  date,
    add constraint days_in_order check (first_day <= last_day);

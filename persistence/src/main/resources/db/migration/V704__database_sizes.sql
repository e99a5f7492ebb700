create table database_sizes (hour timestamptz primary key, measured timestamptz not null, bytes bigint not null);
comment on table database_sizes is 'The size of this database in each of the last 24 hours. No export has these rows';

create function note_database_size() returns bigint language plpgsql as $$
declare
    size bigint := pg_database_size(current_database());
begin
    delete from database_sizes where hour < date_trunc('hour', now()) - interval '24 hours';
    insert into database_sizes values (date_trunc('hour', now()), now(), size) on conflict do nothing;
    return size;
end
$$;

create function database_growth() returns bigint language sql as $$
    select ((pg_database_size(current_database()) - bytes)::numeric * 86400 / extract(epoch from now() - measured))::bigint
    from database_sizes where measured < now() - interval '10 minutes' order by hour limit 1
$$;
comment on function database_growth is 'Bytes per day since the oldest measurement, or null during the first ten minutes';

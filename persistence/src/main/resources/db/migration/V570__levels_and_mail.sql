create table levels (
    level bigint primary key,
    name text not null,
    may_trade boolean not null,
    may_deposit boolean not null,
    may_withdraw boolean not null
);
comment on table levels is 'What the users of a verification level may do';

create table level_limits (
    level bigint,
    asset text,
    per_day bigint not null,
    primary key (level, asset)
);

create table verifications (
    account_id bigint primary key,
    user_id uuid not null,
    level bigint not null,
    reference text not null,
    changed timestamptz not null
);
comment on table verifications is 'The level of each user; one without a row has level 0';

create table mailboxes (
    user_id uuid primary key,
    address text not null,
    confirmed timestamptz not null
);

create table mail_codes (
    user_id uuid,
    kind text,
    code_id uuid not null,
    address text not null,
    created timestamptz not null,
    primary key (user_id, kind)
);

create table notices (
    user_id uuid,
    number bigint,
    kind text not null,
    address text not null,
    details text[] not null,
    created timestamptz not null,
    attempts integer not null,
    due timestamptz not null,
    primary key (user_id, number)
);
comment on table notices is 'Mails that no mail server has taken yet';

do $$
declare
    name text;
begin
    foreach name in array array['levels', 'level_limits', 'verifications', 'mailboxes', 'mail_codes', 'notices'] loop
        execute format('create trigger only_projected before insert or update or delete or truncate on %I'
            ' for each statement execute function refuse_others()', name);
    end loop;
end
$$;

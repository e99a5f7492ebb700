-- Password reset without an operator. Listen keys that end at every gateway. Concurrent requests for one withdrawal.

create table recovery_codes (
    user_id uuid not null references users,
    code_hash bytea not null check (octet_length(code_hash) = 32),
    primary key (user_id, code_hash)
);
comment on table recovery_codes is 'Unused codes that reset a password, as SHA-256';

alter table api_keys add listen_epoch integer not null default 0;
comment on column api_keys.listen_epoch is 'Listen keys that were created with a lower value are invalid';

alter table withdrawal_targets add requests integer not null default 1;
comment on column withdrawal_targets.requests is 'Requests with this id that the engine has not rejected; at 0 the row is removed';

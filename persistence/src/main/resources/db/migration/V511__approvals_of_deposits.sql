-- A large deposit is credited when two operators have sent it.

alter table withdrawal_limits add deposit_approval_above bigint check (deposit_approval_above >= 0);
comment on column withdrawal_limits.deposit_approval_above is 'A larger deposit needs two operators';

create table deposit_approvals (
    idempotency_id uuid not null,
    amount bigint not null,
    user_id uuid not null references users,
    approved timestamptz not null default now(),
    primary key (idempotency_id, amount, user_id)
);
comment on table deposit_approvals is 'Which operators have sent a large deposit, and with which amount';

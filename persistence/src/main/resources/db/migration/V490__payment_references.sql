-- The engine executes an id once per account. A reference of an operator or a custodian is valid once for all accounts.

create table payment_references (
    idempotency_id uuid primary key,
    account_id bigint not null
);
comment on table payment_references is 'The only account to which a deposit or a payment of fees with this id may go';

-- A reference that is typed or pasted again with other blanks, dashes or capitals still names the same payment.

create function plain_reference(reference text) returns text language plpgsql stable strict as $$
begin
    if getdatabaseencoding() = 'UTF8' then
        reference := normalize(reference, nfkc);
    end if;
    reference := regexp_replace(reference,
        '[\u0001-\u0020\u007f-\u00a0\u00ad\u034f\u061c\u1680\u180e\u2000-\u200f\u2028-\u202f\u205f-\u206f\u3000\ufe00-\ufe0f\ufeff]',
        '', 'g');
    return lower(regexp_replace(reference, '[\u2010-\u2015\u2212]', '-', 'g') collate "C");
end
$$;
comment on function plain_reference is 'Without blanks and invisible characters; one width, one dash, and a to z for A to Z';

create table payment_spellings (
    kind text not null,
    asset text not null,
    plain text not null,
    reference text not null,
    primary key (kind, asset, plain)
);
comment on table payment_spellings is 'The only spelling in which a reference is accepted: the first one';
comment on column payment_spellings.kind is 'custody for a deposit, fees for a payment of fees';

-- The history has only hashes of references. Their texts are in the audit log.
insert into payment_spellings
select case when action like '%/fees' then 'fees' else 'custody' end, upper((request ->> 'asset') collate "C"),
    plain_reference(request ->> 'reference'), request ->> 'reference'
from audit_log left join audit_outcomes using (entry_id)
where action in ('POST /api/v1/admin/users/{id}/deposit', 'POST /api/v1/admin/users/{id}/fees')
    and request ->> 'asset' is not null and request ->> 'reference' is not null
order by outcome is distinct from 'OK', entry_id
on conflict do nothing;

alter table restores add column last_event_sequence bigint;
comment on column restores.last_event_sequence is 'The newest event of the backup; the next one is skipped_id + 1';

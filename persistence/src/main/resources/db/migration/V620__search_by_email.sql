create index mailboxes_address on mailboxes (lower(address) text_pattern_ops);

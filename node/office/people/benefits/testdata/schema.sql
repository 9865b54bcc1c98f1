create table record (collection, id, folded_name, v);
-- The records that were merged into another one.
create table merged (id primary key);

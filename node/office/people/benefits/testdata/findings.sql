-- The findings of 26 December 2026 under the built-in rules, before any officer has decided anything.

create table person as
select id, folded_name as name, v->>'SoDinhDanh' as number, v->>'GioiTinh' as sex, v->>'Thon' as hamlet,
  v->>'Ho' as household, v->>'TinhTrang' as status, coalesce(v->>'NgaySinh', (v->>'NamSinh') || '-01-01') as born,
  coalesce(substr(v->>'TuNgay', 1, 7), '') as went
from record where collection = 'residents' and id not in merged;
create index person_by_name on person (name);

create table payment as
select id, folded_name as name, v->>'SoDinhDanh' as number, v->>'GioiTinh' as sex, v->>'Thon' as hamlet,
  v->>'Loai' as kind, v->>'MucHuong' as amount, coalesce(v->>'DenNgay', '9999') as until,
  coalesce(substr(v->>'NgaySinh', 1, 4), cast(v->>'NamSinh' as text)) as year
from record where collection = 'payments';

create table poor as
select v->>'Ho' as household from record
where collection = 'poverty_reviews' and v->>'Nam' = 2026 and v->>'PhanLoai' in ('poor', 'near_poor');

create table sure as
select p.id as person, y.id as payment from payment y join person p using (name, number);

create table likely as
select p.id as person, y.id as payment from payment y join person p using (name)
where y.id not in (select payment from sure)
  and coalesce(y.year = substr(p.born, 1, 4), true) and coalesce(y.sex = p.sex, true)
  and coalesce(y.hamlet = p.hamlet, true) and coalesce(y.number = p.number, true);

create table old as
select * from (
  select id, hamlet, max('2026-12-26', date(born, iif(household in poor, '+70 years', '+75 years'))) as since
  from person where status = 'present'
) where since <= '2027-01-31';

create table excluding as
select id, until from payment
where kind = 'social_pension' or kind in ('pension', 'insurance', 'social_allowance') and coalesce(amount >= 540000, true);

create table unserved as
select o.*, x.id as doubt
from old o left join (select l.person, e.* from likely l join excluding e on e.id = l.payment) x
  on x.person = o.id and x.until >= date(o.since, 'start of month')
where not exists (
  select 1 from sure s join excluding e on e.id = s.payment
  where s.person = o.id and e.until >= date(o.since, 'start of month')
);

select iif(doubt is null, 'due', 'maybe_paid'), id, doubt from unserved;

select 'count', hamlet, sum(doubt is null), count(distinct iif(doubt is null, null, id))
from unserved where since = '2026-12-26' group by hamlet;

create table running as
select id, iif(kind = 'social_allowance', 'social_pension', kind) as benefit from payment where until >= '2027-01-01';

create table own as
select s.person, iif(kind = 'social_allowance', 'social_pension', kind) as benefit, until
from sure s join payment y on y.id = s.payment where kind != 'other';

select finding, m.person, m.payment
from (select 'gone' as finding, * from sure union all select 'maybe_gone', * from likely) m
join person p on p.id = m.person join running r on r.id = m.payment
where p.status != 'present' and not (
  finding = 'maybe_gone'
  and exists (select 1 from own o where o.person = p.id and o.benefit = r.benefit and o.until >= p.went)
  and exists (
    select 1 from likely l join person living on living.id = l.person
    where l.payment = r.id and living.status = 'present' and not exists (
      select 1 from own o where o.person = living.id and o.benefit = r.benefit and o.until >= '2027-01'
    )
  )
);

select 'twice', person, payment from (
  select s.*, count(*) over (partition by s.person, r.benefit) as copies
  from sure s join running r on r.id = s.payment join person p on p.id = s.person
  where p.status = 'present'
) where copies > 1;

package reception

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/people/duplicates"
	"github.com/vungxa/vungxa/node/records/engine"
)

// This file makes one person of those whom an officer has merged. What it returns comes only from records that the
// desk's engine shows, so a merge tells an officer nothing of a record that she may not see.

// IsSame reports whether two records mean one person even without an officer's decision.
func (p Person) IsSame(other Person) bool { return p.same(other) }

func personOfMember(m duplicates.Person) Person {
	return Person{
		Name: m.Name, Number: m.Number, Phone: m.Phone, Address: m.Address, Born: m.Born,
		Last: &engine.View{ID: m.ID, Collection: m.Collection},
	}
}

// is reports whether a merged record is the person's own. A resident is an applicant only by her identity number, and
// another resident only by a decision.
func (p Person) is(m duplicates.Person) bool {
	other, isResident := personOfMember(m), p.Last != nil && p.Last.Collection == duplicates.Residents
	switch {
	case p.Last != nil && p.Last.ID == m.ID:
		return true
	case isResident || m.IsResident():
		return isResident != m.IsResident() && p.sharesNumber(other) && !p.namesDiffer(other)
	}
	return p.same(other)
}

// MergedWith returns the records that officers have merged with one of the person's, the kept one first, or nil.
func (p Person) MergedWith(groups *duplicates.Groups) (all []duplicates.Person) {
	for queue := []Person{p}; len(queue) > 0; queue = queue[1:] {
		for _, members := range groups.WithName(queue[0].Name) {
			if !slices.Contains(all, members[0]) && slices.ContainsFunc(members, queue[0].is) {
				all = append(all, members...)
				for _, m := range members {
					queue = append(queue, personOfMember(m))
				}
			}
		}
	}
	return all
}

// onceEach replaces the people who were merged by one person with the kept details.
func (d *Desk) onceEach(ctx context.Context, people []Person) (once []Person, err error) {
	groups, err := d.Merges.Groups()
	if err != nil {
		return nil, err
	}
	var seen []duplicates.Person
	for _, p := range people {
		if members := p.MergedWith(groups); len(members) > 0 {
			if slices.Contains(seen, members[0]) {
				continue
			}
			seen = append(seen, members...)
			if p, _, err = d.whole(ctx, p, nil, members); err != nil {
				return nil, err
			}
		}
		once = append(once, p)
	}
	return once, nil
}

// withMerged adds to a person and her records those of everybody who was merged with her.
func (d *Desk) withMerged(ctx context.Context, p Person, views []*engine.View) (Person, []*engine.View, error) {
	groups, err := d.Merges.Groups()
	if err != nil {
		return p, nil, err
	}
	if members := p.MergedWith(groups); len(members) > 0 {
		return d.whole(ctx, p, views, members)
	}
	return p, views, nil
}

// residentOf is PersonOf for a resident. Her records are those with her name and number, and those merged with her.
func (d *Desk) residentOf(
	ctx context.Context, v *engine.View, resident duplicates.Person,
) (Person, []*engine.View, error) {
	groups, err := d.Merges.Groups()
	if err != nil {
		return Person{}, nil, err
	}
	p := personOfMember(resident)
	p.Last = v
	return d.whole(ctx, p, nil, append(p.MergedWith(groups), resident))
}

// whole combines the members of a merge into one person, and returns all their records, newest first. The first
// member's details take precedence.
func (d *Desk) whole(
	ctx context.Context, p Person, views []*engine.View, members []duplicates.Person,
) (Person, []*engine.View, error) {
	var details []Person
	for _, m := range members {
		member := personOfMember(m)
		if m.IsResident() {
			stored, err := d.visible(ctx, m.Ref)
			if err != nil {
				return p, nil, err
			}
			if stored != nil {
				member.Last = stored
				details = append(details, member)
			}
			if m.Number == "" {
				continue
			}
		}
		found, err := d.ownRecords(ctx, member)
		if err != nil {
			return p, nil, err
		}
		for _, other := range d.persons(found) {
			if !other.is(m) {
				continue
			}
			details = append(details, other)
			if !slices.ContainsFunc(views, func(v *engine.View) bool { return v.ID == other.Last.ID }) {
				views = append(views, other.Last)
			}
		}
	}
	details = append(details, p)
	whole := details[0]
	for _, other := range details[1:] {
		if born := whole.Born; born != "" && !isDay(born) && len(other.Born) > 4 && other.Born[:4] != born {
			other.Born = "" // A day of another year doesn't make the kept year more exact.
		}
		whole.fill(other)
	}
	whole.Times = len(views)
	slices.SortStableFunc(views, newestFirst)
	return whole, views, nil
}

// visible returns a record, or nil if it is gone or the desk's engine doesn't show it.
func (d *Desk) visible(ctx context.Context, ref duplicates.Ref) (*engine.View, error) {
	v, err := d.Engine.Get(ctx, ref.Collection, ref.ID)
	if node.CodeOf(err) == node.NotFound {
		return nil, nil
	}
	return v, err
}

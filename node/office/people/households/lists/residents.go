package lists

import (
	"cmp"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/people/duplicates"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/schema"
)

// planResidents plans a list of households and their members.
func (p *planner) planResidents() error {
	if err := p.loadHouseholds(); err != nil {
		return err
	}
	p.matchResidents()
	for _, f := range p.families {
		members := slices.DeleteFunc(slices.Clone(f.rows), func(r *row) bool { return !p.isTaken(r) })
		if len(members) == 0 {
			continue
		}
		var home households.ID
		if !f.isUnknown {
			home = p.planHousehold(f, members)
		} else if r := f.head; r.match != nil { // She stays in her household.
			home, r.relation = r.match.household, r.match.value.(households.Resident).Relation
		}
		for _, r := range members {
			if r.death != "" {
				p.planDeath(r, home)
			} else {
				p.planResident(r, home)
			}
		}
	}
	p.planUnlisted()
	p.planErased()
	return nil
}

// isTaken reports whether a row is imported. It isn't if the office knows that the person has died or left.
func (p *planner) isTaken(r *row) bool {
	switch {
	case r.refusal != nil:
		return false
	case r.match == nil && r.family.isUnknown:
		r.refuse(new(node.Textf("Không xác định được người này trong sổ, và danh sách không ghi thuộc hộ nào.",
			"This person wasn't identified in the register, and the list doesn't name a household.")))
		return false
	case r.match == nil:
		return p.admits(p.residents, r)
	case r.match.isErased():
		p.refuseErased(r)
		return false
	}
	switch r.match.value.(households.Resident).Status {
	case households.Died:
		if r.death != "" {
			p.preview.Counts.Unchanged++
			return false
		}
		p.report(outcomeHeld, p.lineOf(r), new(node.Textf("Xã đã ghi người này là đã mất. Danh sách không thay đổi điều đó.",
			"The office has recorded this person's death. A list doesn't change that.")))
		return false
	case households.Left:
		return r.death != "" || p.hold("back/"+r.match.id.String(), p.lineOf(r),
			node.Textf("Xã đã ghi người này là đã chuyển đi.", "The office has recorded that this person has left."))
	}
	return true
}

// planHousehold returns the ID of a family's household. It is named after the head only if her row is imported.
func (p *planner) planHousehold(f *family, members []*row) households.ID {
	first, hasHead := members[0], slices.Contains(members, f.head)
	if hasHead {
		first = f.head
	}
	name := first.name
	if s := first.match; s != nil && s.isByHand("HoTen") {
		name = s.name
	} else if s != nil {
		name = p.updated(s.person, first).name
	}
	if f.match == nil {
		return p.create(p.households, f.rows[0],
			households.Household{Head: name, Number: f.code, Hamlet: first.hamlet, Copy: p.copyID()})
	}
	after := f.match.value.(households.Household)
	after.Number, after.Hamlet = cmp.Or(f.code, after.Number), p.updated(f.match.person, first).hamlet
	if hasHead {
		after.Head = name
	}
	line := p.lineOf(first)
	// A new head or hamlet shows in the members' own lines.
	if line.Changes = p.update(f.match, after, line); after.Number != f.match.code && len(line.Changes) > 0 {
		p.report(outcomeChanged, line, nil)
	}
	return f.match.id
}

func (p *planner) newResident(r *row, home households.ID) households.Resident {
	return households.Resident{
		Name: r.name, Born: r.born, Sex: r.sex, Number: r.number, Household: home, Relation: r.relation,
		Hamlet: r.hamlet, Status: households.Present, Note: r.note, Copy: p.copyID(),
		Phone: r.phone, Ethnicity: r.ethnicity,
	}
}

func (p *planner) planResident(r *row, home households.ID) {
	s, line := r.match, p.lineOf(r)
	if s == nil {
		p.create(p.residents, r, p.newResident(r, home))
		p.report(outcomeNew, line, nil)
		return
	}
	after, now := s.value.(households.Resident), p.updated(s.person, r)
	after.Name, after.Born, after.Sex, after.Hamlet = now.name, now.born, now.sex, now.hamlet
	if now.number != schema.Number(after.Number) {
		after.Number = now.number
	}
	if r.phone != "" && r.phone != schema.Number(after.Phone) {
		after.Phone = r.phone
	}
	after.Ethnicity = cmp.Or(r.ethnicity, after.Ethnicity)
	after.Note = p.noteAfter(s, after.Note, r.note)
	if r.relation != "" || s.isHead || after.Household != home {
		after.Relation = r.relation
	}
	if after.Household = home; after.Status != households.Present {
		after.Status, after.Since = households.Present, ""
		s.byHand = slices.DeleteFunc(s.byHand, func(field string) bool { // She was unlisted, or the officer agrees.
			return field == households.FieldStatus || field == "TuNgay"
		})
	}
	p.reportUpdate(s, after, line)
}

// planUnlisted marks those whom the list lacks. It can't know of somebody who was born or recorded after its date,
// and it has a merged person if it has any of her records.
func (p *planner) planUnlisted() {
	found := map[duplicates.Ref]bool{}
	for _, s := range p.residents.live {
		if s.matched {
			found[p.merged.Kept(duplicates.Resident(s.id))] = true
		}
	}
	var expected []listed
	for _, s := range p.residents.live {
		addedSince := string(s.born) > p.date || s.isByHand("HoTen") && p.dayOf(s.madeMS) >= p.date &&
			s.value.(households.Resident).Copy == households.ID{}
		if s.value.(households.Resident).Status == households.Present && p.includes(p.covers, s.hamlet, "") &&
			!addedSince {
			expected = append(expected, listed{s, found[p.merged.Kept(duplicates.Resident(s.id))]})
		}
	}
	for _, s := range p.absent(expected) {
		line := p.lineOfRecord(s)
		if (s.isByHand(households.FieldStatus) || s.isByHand(households.FieldHamlet)) &&
			!p.hold(s.id.String(), line, node.Textf("Danh sách không có người này, nhưng cán bộ đã ghi là đang ở thôn.",
				"The list lacks this person, but an officer has recorded that she lives in the hamlet.")) {
			continue
		}
		after := s.value.(households.Resident)
		after.Status, after.Since = households.Unlisted, p.date
		p.write(s, households.Update(s.value, after))
		if !s.isMerged { // A merged person has one line.
			p.report(outcomeGone, line, nil)
		}
	}
}

// planErased marks the erased residents of the hamlets that a new list speaks for, so that they leave the hamlets'
// numbers. No list can find them again, and one who is taken in anew would count twice.
func (p *planner) planErased() {
	if p.earlier != nil && p.earlier.ImportedMS != 0 {
		return
	}
	for _, s := range p.residents.erased {
		after := s.value.(households.Resident)
		isOwn := after.Copy == p.copyID() // An import that goes on has brought her itself.
		counts := !s.deleted && after.Status == households.Present
		if counts && !s.matched && !isOwn && p.includes(p.covers, s.hamlet, "") {
			after.Status, after.Since = households.Unlisted, p.date
			p.write(s, households.Update(s.value, after))
		}
	}
}

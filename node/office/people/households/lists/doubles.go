package lists

import (
	"bytes"
	"cmp"
	"context"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/office/people/duplicates"
	"github.com/vungxa/vungxa/node/office/people/households"
)

// This file finds the residents who may have two records, because two machines each took them from another list.

// double is two records that may be one resident.
type double struct {
	kept, other *record // the first is of the newer list
	sure        bool    // nothing speaks against it, and an import would have matched them
}

func (s *record) resident() households.Resident { return s.value.(households.Resident) }

// doubleFinder compares the residents of different lists.
type doubleFinder struct {
	*planner
	copies  map[households.ID]households.Copy
	devices map[households.ID]crdt.Device // that created the records, as far as they were needed
}

// find returns the doubles that nobody has decided, in an order that is the same on every machine.
func (f *doubleFinder) find(ctx context.Context) (open []double, err error) {
	verdicts := f.merged.Verdicts()
	for _, d := range f.alike() {
		verdict, decided := verdicts[[2]duplicates.Ref{f.personOf(d.kept), f.personOf(d.other)}]
		if d.kept.isMerged || d.other.isMerged || verdict == duplicates.Different {
			continue
		}
		if apart, err := f.cameApart(ctx, d); err != nil {
			return nil, err
		} else if apart {
			d.sure = d.sure && !decided
			open = append(open, d)
		}
	}
	// A record has at most one double from each other machine. So a sure one rules out her namesakes, and two sure
	// ones make each other doubtful.
	type side struct {
		*record
		crdt.Device
	}
	sides := func(d double) (side, side) {
		return side{d.kept, f.devices[d.other.id]}, side{d.other, f.devices[d.kept.id]}
	}
	sure := map[side]int{}
	for _, d := range open {
		if a, b := sides(d); d.sure {
			sure[a], sure[b] = sure[a]+1, sure[b]+1
		}
	}
	open = slices.DeleteFunc(open, func(d double) bool { a, b := sides(d); return !d.sure && sure[a]+sure[b] > 0 })
	for i, d := range open {
		a, b := sides(d)
		open[i].sure = sure[a] == 1 && sure[b] == 1
	}
	return open, nil
}

func (f *doubleFinder) personOf(s *record) duplicates.Ref {
	return f.merged.Kept(duplicates.Resident(s.id))
}

// alike returns the records that resemble each other. It includes those that are merged already,
// since they still show which households are one.
func (f *doubleFinder) alike() (all []double) {
	type homes [2]*record
	type place struct {
		list   households.ID
		hamlet string
	}
	homesOf := func(d double) homes {
		return homes{f.households.byID[d.kept.household], f.households.byID[d.other.household]}
	}
	seen, shared := map[[2]*record]bool{}, map[homes]int{}
	add := func(a, b *record) {
		if d, ok := f.pair(a, b); ok && !seen[[2]*record{d.kept, d.other}] {
			seen[[2]*record{d.kept, d.other}], all = true, append(all, d)
		}
	}
	index, heads := indexOf(f.residents.live), map[[2]string][]*record{}
	var elsewhere []double // namesakes of one year in different hamlets
	listed := map[place]bool{}
	for _, a := range f.residents.live {
		listed[place{a.resident().Copy, a.hamletToday}] = true
		for _, key := range a.searchKeys() {
			for _, b := range index[key][:min(len(index[key]), maxNamesakes)] {
				if a != b && (evidence(&a.person, &b.person) > 0 || a.key == b.key && a.born == b.born && hasDay(a.born)) {
					add(a, b)
				} else if d, ok := f.pair(a, b); ok && d.kept == a && differsOnlyInHamlet(a.person, b.person) {
					elsewhere = append(elsewhere, d)
				}
			}
		}
		if !a.isHead {
			continue
		}
		// Heads of one name are compared within a hamlet, and across hamlets if they were born in one year.
		for _, namesakes := range [][2]string{{a.key, a.hamletToday}, {a.key, "born " + a.born.Year()}} {
			if namesakes[1] == "born " || len(heads[namesakes]) == maxNamesakes {
				continue
			}
			for _, b := range heads[namesakes] {
				if resemblesAtHome(a, b) {
					add(a, b)
				}
			}
			heads[namesakes] = append(heads[namesakes], a)
		}
	}
	// Lists of different hamlets have many namesakes. They are asked about only if one list has both hamlets, or if
	// their households have another such pair.
	pairs := map[homes]int{}
	for _, d := range elsewhere {
		pairs[homesOf(d)]++
	}
	for _, d := range elsewhere {
		a, b := d.kept, d.other
		if listed[place{a.resident().Copy, b.hamletToday}] || listed[place{b.resident().Copy, a.hamletToday}] ||
			pairs[homesOf(d)] > 1 {
			add(a, b)
		}
	}
	for _, d := range all {
		shared[homesOf(d)]++
	}
	// In one household, a slip in the name or in the year is worth a question too.
	compared := map[homes]bool{}
	for _, d := range all {
		h := homesOf(d)
		if h[0] == nil || h[1] == nil || compared[h] || shared[h] < 2 && !(d.kept.isHead && d.other.isHead) {
			continue
		}
		compared[h] = true
		members := slices.Concat(h[0].members, h[1].members) // A merge may have moved some into the other already.
		for i, a := range members {
			for _, b := range members[i+1 : min(i+maxNamesakes, len(members))] {
				if resemblesAtHome(a, b) {
					add(a, b)
				}
			}
		}
	}
	for i, d := range all {
		h := homesOf(d)
		atHome := compared[h] && (shared[h] > 1 || len(h[0].members)+len(h[1].members) == 2)
		all[i].sure = d.agrees() && (atHome || evidence(&d.kept.person, &d.other.person) >= byDate)
	}
	return all
}

func differsOnlyInHamlet(a, b person) bool {
	a.hamletToday = b.hamletToday
	return evidence(&a, &b) > 0
}

func resemblesAtHome(a, b *record) bool {
	fits := func(a, b *record) bool { return scoreAtHome(&row{person: a.person}, b) > 0 }
	return a.key == b.key && (fits(a, b) || fits(b, a)) ||
		a.born != "" && a.born.Year() == b.born.Year() && !differ(a.sex, b.sex) &&
			!households.NumbersDiffer(a.number, b.number)
}

// agrees reports whether both records are of somebody who lives here, under one name and without any difference.
func (d double) agrees() bool {
	a, b := d.kept.person, d.other.person
	a.number, b.number = "", "" // An equal number must not outweigh the rest.
	return evidence(&a, &b) > 0 && !households.NumbersDiffer(d.kept.number, d.other.number) &&
		d.kept.resident().Status == d.other.resident().Status
}

// pair returns two records as a double, if one would count beside the other, or in spite of her death. They may name
// one list, which has changed a record on one machine and added one on another.
func (f *doubleFinder) pair(a, b *record) (double, bool) {
	x, y := a.resident(), b.resident()
	counts := func(here, other households.Resident) bool {
		return here.Status == households.Present && (other.Status == here.Status || other.Status == households.Died)
	}
	if x.Copy == y.Copy && (x.Copy == households.ID{} || x.Household == y.Household) || !counts(x, y) && !counts(y, x) {
		return double{}, false
	}
	if cmp.Or(cmp.Compare(f.copies[x.Copy].Date, f.copies[y.Copy].Date), bytes.Compare(x.Copy[:], y.Copy[:]),
		cmp.Compare(a.madeMS, b.madeMS), bytes.Compare(a.id[:], b.id[:])) < 0 {
		a, b = b, a
	}
	return double{kept: a, other: b}, true
}

// cameApart reports whether no machine has created a record of both people. One that has has compared them itself.
func (f *doubleFinder) cameApart(ctx context.Context, d double) (bool, error) {
	var devices [2][]crdt.Device
	for i, s := range []*record{d.kept, d.other} {
		ids := []households.ID{s.id}
		for _, m := range f.merged.Members(duplicates.Resident(s.id)) {
			if m.IsResident() && !m.Deleted {
				ids = append(ids, m.ID)
			}
		}
		for _, id := range ids {
			if _, known := f.devices[id]; !known {
				v, err := f.engine.Get(ctx, households.Residents, id)
				if err != nil {
					return false, err
				}
				f.devices[id] = v.Origin.Device
			}
			devices[i] = append(devices[i], f.devices[id])
		}
	}
	return !slices.ContainsFunc(devices[0], func(id crdt.Device) bool { return slices.Contains(devices[1], id) }), nil
}

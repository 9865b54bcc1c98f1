package residents

import (
	"bytes"
	"cmp"
	"context"
	"slices"
	"time"
	"unique"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/office/people/duplicates"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

const (
	hamlets         = "hamlets"
	fieldHouseholds = "SoHo"
	fieldPeople     = "SoKhau"

	// countAuthor is the officer's name in the history of a count.
	countAuthor = engine.CopyAuthor

	// quietTime is how long the residents must stay unchanged before they are counted, so that an import is counted once.
	quietTime = 2 * time.Second
)

// counted is what the counts need of one resident.
type counted struct {
	id        households.ID
	household households.ID
	hamlet    unique.Handle[string]
	present   bool
	listed    bool // she came from an imported list
}

// census holds every resident in about 50 bytes, so that a save doesn't have all of them read again.
type census struct {
	people   []counted // ordered by id, as the store has them; nil until they were read
	revision uint64
}

func (c *census) find(id households.ID) (at int, found bool) {
	return slices.BinarySearchFunc(c.people, id, func(p counted, id households.ID) int {
		return bytes.Compare(p.id[:], id[:])
	})
}

// add takes in a resident. One who was erased counts only if [StillCounted] has said so, and until a
// newer list marks her as unlisted.
func (c *census) add(id households.ID, _ int64, values map[string]any) error {
	p := households.ResidentOf(id, values)
	counts := p.Name != ""
	for _, line := range fields.List(schema.StillCounted).Get(values) {
		home, err := crdt.ParseRecordID(line)
		if counts = counts || err == nil || line == onePerson; err == nil && p.Name == "" {
			p.Household = home
		}
	}
	if !counts {
		return nil
	}
	at, _ := c.find(p.ID)
	c.people = slices.Insert(c.people, at, counted{
		id: p.ID, household: p.Household, hamlet: unique.Make(p.Hamlet),
		present: p.Status == households.Present, listed: p.Copy != households.ID{},
	})
	return nil
}

// onePerson is what is kept of an erased resident whose household counts by its other members.
const onePerson = "person"

// StillCounted returns a line for each of some residents who is about to be erased, and has to count afterwards. It
// names her household only if no other member is left by whom that would count.
func StillCounted(
	from households.Reader, merges *duplicates.Groups, erasing map[households.ID]bool,
) (map[households.ID]string, error) {
	var erased []households.Resident
	inhabited := map[households.ID]bool{}
	keepsName := func(m duplicates.Person) bool { return m.IsResident() && !m.Deleted && !erasing[m.ID] }
	err := households.EachResident(merges.AtHome(from), func(p households.Resident) {
		switch {
		case p.Status != households.Present || merges.Whereabouts(p.ID) != p.ID:
		case !erasing[p.ID]:
			inhabited[p.Household] = true
		case !slices.ContainsFunc(merges.Members(duplicates.Resident(p.ID)), keepsName): // That row will count.
			erased = append(erased, p)
		}
	})
	lines := map[households.ID]string{}
	for _, p := range erased {
		if lines[p.ID] = onePerson; !inhabited[p.Household] && p.Household != (households.ID{}) {
			lines[p.ID] = p.Household.String()
		}
	}
	return lines, err
}

// update reads the residents that have changed. After an error, the next call reads them all.
func (c *census) update(ctx context.Context, e *engine.Engine) (err error) {
	defer func() {
		if err != nil {
			c.people = nil
		}
	}()
	changed, now, known := e.ChangedSince(households.Residents, c.revision)
	c.revision = now
	if c.people == nil || !known {
		c.people = []counted{}
		return e.EachRecord(households.Residents, c.add)
	}
	for _, id := range changed {
		if at, found := c.find(id); found {
			c.people = slices.Delete(c.people, at, at+1)
		}
		v, err := e.Get(ctx, households.Residents, id)
		if err == nil && !v.Edited {
			err = c.add(id, 0, v.Values)
		}
		if err != nil && node.CodeOf(err) != node.NotFound {
			return err
		}
	}
	return nil
}

func (s *Service) countWhenQuiet(ctx context.Context) error {
	e := s.cfg.Unfiltered
	for seen := s.census.revision; seen != e.Revision(households.Residents) && ctx.Err() == nil; {
		seen = e.Revision(households.Residents)
		loop.Sleep(ctx, quietTime)
	}
	if ctx.Err() != nil {
		return nil
	}
	return s.Count(ctx)
}

// Count writes the numbers of households and people into the register of hamlets. A hamlet that no imported list
// covers keeps what officers have typed. Each resident counts under the code in her own record, because reports add a
// merged hamlet to its successor themselves.
func (s *Service) Count(ctx context.Context) error {
	if err := s.census.update(ctx, s.cfg.Unfiltered); err != nil || len(s.census.people) == 0 {
		return err
	}
	merges, err := s.cfg.Merges.Groups()
	if err != nil {
		return err
	}
	successors := s.cfg.Pack().Successors.Hamlets
	covered, hamletOf := map[string]bool{}, map[households.ID]string{}
	homes, people := map[string]int64{}, map[string]int64{}
	for _, p := range s.census.people {
		hamlet := p.hamlet.Value()
		if p.listed {
			covered[successors.Successor(hamlet)] = true
		}
		if !p.present || merges.Whereabouts(p.id) != p.id {
			continue
		}
		people[hamlet]++
		// A household whose members disagree counts in the same hamlet every time.
		home := merges.Home(p.household)
		hamletOf[home] = max(hamletOf[home], hamlet)
	}
	delete(hamletOf, households.ID{})
	for _, hamlet := range hamletOf {
		homes[hamlet]++
	}
	var changes []engine.Change
	err = s.cfg.Unfiltered.EachRecord(hamlets, func(id households.ID, _ int64, values map[string]any) error {
		code := cmp.Or(fields.Text("Ma").Get(values), fields.Text("Ten").Get(values))
		differs := values[fieldHouseholds] != homes[code] || values[fieldPeople] != people[code]
		if covered[successors.Successor(code)] && differs {
			changes = append(changes, engine.Change{
				Collection: hamlets, Record: &id,
				Values: map[string]any{fieldHouseholds: homes[code], fieldPeople: people[code]},
			})
		}
		return nil
	})
	if err == nil {
		_, err = households.Save(ctx, s.cfg.Unfiltered, s.cfg.Pack(), countAuthor, changes...)
	}
	return err
}

package erasures

import (
	"context"
	"errors"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/people/damages"
	"github.com/vungxa/vungxa/node/office/people/duplicates"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/office/people/residents"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts/steps"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file stores what figures and reports have so far concluded from personal values, just before those are erased.
//
// The ordering machine does so before it saves the order, so no machine obeys without having it. Every other machine of
// the office does so again, since it may know of steps and duplicates that the first one didn't.

// keepCounts saves what keeps the numbers of some records as they are, once those are erased for good.
func (s *Service) keepCounts(ctx context.Context, records []engine.RecordRef) (failed error) {
	if s.cfg.SaveIn != nil {
		return nil // A server gets it from the office.
	}
	erasing := map[string]map[crdt.RecordID]bool{damages.Collection: {}, households.Residents: {}}
	for _, at := range records {
		c, known := s.cfg.LoadedPack.Collection(at.Collection)
		if !known || !c.Erasable() {
			continue
		}
		held, err := s.cfg.Unfiltered.GetHeld(c, at.ID)
		if err == nil && !held.Deleted && len(held.Erased) == 0 {
			if ids := erasing[c.ID]; ids != nil {
				ids[at.ID] = true
			}
			err = s.keepOwn(ctx, c, at.ID)
		}
		if code := node.CodeOf(err); code != node.NotFound && code != node.Damaged { // Such a record counts nowhere.
			failed = errors.Join(failed, err)
		}
	}
	return errors.Join(failed,
		s.keepResidents(ctx, erasing[households.Residents]), s.keepHouseholds(ctx, erasing[damages.Collection]))
}

// keepOwn keeps a record's faults, who held it when, who finished it, and how long it waited. Only a marked machine
// reads encrypted steps, and so keeps them.
func (s *Service) keepOwn(ctx context.Context, c *schema.Collection, id crdt.RecordID) error {
	v, err := s.cfg.Unfiltered.Get(ctx, c.ID, id)
	if err != nil {
		return err
	}
	err = s.cfg.Unfiltered.KeepFaults(ctx, c, v)
	f, has := c.Kept(schema.KeeperSteps)
	if err != nil || !has || v.Values[f.Name] == nil {
		return err
	}
	return s.cfg.Unfiltered.KeepCounted(ctx, c, id, f.Name, steps.WithoutNotes(fields.List(f.Name).Get(v.Values)))
}

// keepResidents keeps the hamlets' numbers of people and households.
func (s *Service) keepResidents(ctx context.Context, erasing map[crdt.RecordID]bool) error {
	if len(erasing) == 0 {
		return nil
	}
	merges, err := duplicates.New(s.cfg.Unfiltered, s.cfg.Pack).Groups()
	if err != nil {
		return err
	}
	lines, err := residents.StillCounted(s.cfg.Unfiltered, merges, erasing)
	c, _ := s.cfg.LoadedPack.Collection(households.Residents)
	for id, line := range lines {
		if err == nil {
			err = s.cfg.Unfiltered.KeepCounted(ctx, c, id, households.FieldHousehold, []string{line})
		}
	}
	return err
}

// keepHouseholds keeps which entries about a disaster's damage are one household.
func (s *Service) keepHouseholds(ctx context.Context, erasing map[crdt.RecordID]bool) error {
	if len(erasing) == 0 {
		return nil
	}
	lists, err := s.listsWith(ctx, erasing)
	if err != nil {
		return err
	}
	var changes []engine.Change
	for _, list := range lists {
		changes = append(changes, list.Ties(s.cfg.Pack(), erasing)...)
	}
	for some := range slices.Chunk(changes, targetsPerOrder) {
		save := engine.Save{Officer: engine.CopyAuthor, Class: crdt.ClassRecords, Changes: some}
		if _, err := s.cfg.Unfiltered.Save(ctx, save); err != nil {
			return err
		}
	}
	return nil
}

// listsWith returns the lists of affected households that have some entries. For an entry that no report counts yet, it
// is the list of a disaster that would begin on its day.
func (s *Service) listsWith(ctx context.Context, entries map[crdt.RecordID]bool) (lists []damages.List, err error) {
	unlisted := maps.Clone(entries)
	add := func(list damages.List) {
		lists = append(lists, list)
		maps.DeleteFunc(unlisted, func(id crdt.RecordID, _ bool) bool { _, listed := list.DayOf(id); return listed })
	}
	desk := reports.Desk{Engine: s.cfg.Unfiltered, Pack: s.cfg.Pack, Now: s.cfg.Now}
	all, err := desk.List()
	if err != nil {
		return nil, err
	}
	for _, report := range all {
		if report.BeganMS == 0 {
			continue
		}
		list, _, err := desk.Households(ctx, report.ID)
		if err != nil && node.CodeOf(err) != node.NotFound {
			return nil, err
		}
		add(list)
	}
	for id := range unlisted {
		list, err := damages.Around(ctx, s.cfg.Unfiltered, s.cfg.Pack(), id)
		if err != nil {
			return nil, err
		}
		add(list)
	}
	return lists, nil
}

// keepCountsOf is keepCounts for the orders that this machine hasn't obeyed yet. The caller holds s.mu.
func (s *Service) keepCountsOf(ctx context.Context, orders []Order) error {
	var records []engine.RecordRef
	for _, order := range orders {
		_, done := s.erased[order.ID]
		for _, rule := range order.Rules {
			if !done && rule.Permanent() {
				records = append(records, engine.RecordRef{Collection: rule.Collection, ID: rule.Record})
			}
		}
	}
	if err := s.keepCounts(ctx, records); node.CodeOf(err) != node.ReadOnly {
		return err
	}
	return nil // A machine that can't save has the ordering machine's.
}

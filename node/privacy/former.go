package privacy

import (
	"context"
	"encoding/base64"
	"maps"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file finds and erases the former heads of a household or a hamlet. Only its history names them, and its present
// head stays.

// formerSuffix ends the reference to a record's former people.
const formerSuffix = "/former"

var formerLabel = node.Text{VI: "Người tiền nhiệm, chỉ còn trong lịch sử", EN: "Former heads, only in its history"}

// asFormer returns the record as standing for its former people, and so without the details of the present ones.
func (r record) asFormer() record {
	r.former, r.Values = true, maps.Clone(r.Values)
	for _, f := range r.c.PersonalFields() {
		delete(r.Values, f.Name)
	}
	return r
}

// everWritten returns the texts that a field has had.
func (s *Service) everWritten(r record, field string) (texts []string, err error) {
	f, _ := r.c.Field(field)
	written, err := s.cfg.Unfiltered.EverWritten(r.c.ID, r.ID)
	for _, encoded := range written[f.ID] {
		value, _ := f.Decode([]byte(encoded)) // What can't be decoded names nobody.
		if text, ok := value.(string); ok {
			texts = append(texts, text)
		}
	}
	return texts, err
}

// asFormerHead returns the hit in a record that has had a person's name and now has another, or none.
func (s *Service) asFormerHead(r record, p person) (hits []hit, err error) {
	for _, as := range r.c.People() {
		if p.name == "" || p.name == r.person(as).name {
			continue
		}
		earlier, err := s.everWritten(r, as.Name)
		if err != nil {
			return nil, err
		}
		if i := slices.IndexFunc(earlier, func(name string) bool { return names.Key(name) == p.name }); i >= 0 {
			former := r.asFormer()
			former.Values[as.Name] = earlier[i]
			return []hit{{record: former, match: matchNamesake, as: as}}, nil
		}
	}
	return nil, nil
}

// formerlyHeaded returns the references to the former heads of a resident's present and earlier households, where one
// has her name.
func (s *Service) formerlyHeaded(resident record) (refs []string, err error) {
	ids, err := s.everWritten(resident, households.FieldHousehold)
	if err != nil {
		return nil, err
	}
	for i, id := range ids {
		ids[i] = households.Households + "/" + id
	}
	homes, err := s.readable(ids)
	for _, home := range homes {
		hits, err := s.asFormerHead(home, resident.person(resident.c.People()[0]))
		if err != nil {
			return nil, err
		}
		for _, h := range hits {
			refs = append(refs, h.ref())
		}
	}
	return refs, err
}

// formerTargets names the replaced values of the fields that describe a record's people. Each field has a target of
// its own, since one save may have a replaced value in one field and the present one in another.
func (s *Service) formerTargets(ctx context.Context, r record) (targets []erasures.Target, err error) {
	replaced := map[string][]crdt.Write{}
	for cursor, more := "", true; more; more = cursor != "" {
		history, err := s.cfg.Unfiltered.History(ctx, r.c.ID, r.ID, cursor, engine.MaxPage)
		if err != nil {
			return nil, err
		}
		for _, save := range history.Saves {
			for _, wrote := range save.Wrote {
				if !wrote.Stands && wrote.Value != nil && wrote.Why == crdt.Visible {
					dot := crdt.Dot{Log: save.At.Log, Seq: save.At.Seq}
					replaced[wrote.Field] = append(replaced[wrote.Field], crdt.Write{Dot: dot})
				}
			}
		}
		cursor = history.Next
	}
	for _, f := range r.c.Fields {
		describes := func(p schema.PersonFields) bool { return slices.Contains(r.c.Details(p), f.Name) }
		if len(replaced[f.Name]) == 0 || !slices.ContainsFunc(r.c.People(), describes) {
			continue
		}
		positions, err := wire.EncodePositions(crdt.Cell{Writes: replaced[f.Name]}.Known())
		if err != nil {
			return nil, err
		}
		targets = append(targets, erasures.Target{
			Collection: r.c.ID, Record: r.ID, Fields: []string{f.Name},
			Through: base64.RawURLEncoding.EncodeToString(positions),
		})
	}
	return targets, nil
}

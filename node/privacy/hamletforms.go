package privacy

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/office/people/hamletforms"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/records/engine"
)

// This file finds a person in the forms from hamlets. One that waits or was returned has no record to be erased with.

func (r record) isHamletForm() bool { return r.c.ID == hamletforms.Collection }

// requested is like [Service.get] for a record that somebody has asked to erase. A form that went only for being
// settled still needs an order, because that takes its later corrections with it.
func (s *Service) requested(ref string) (record, error) {
	r, err := s.get(ref)
	if err != nil || !r.isHamletForm() || !r.erased() {
		return r, err
	}
	ordered, err := s.cfg.Erasures.Ordered(hamletforms.SettledReason)
	if !ordered[r.ID] {
		r.Erased = nil
	}
	return r, err
}

// inHamletForms returns the forms that have a person's name or number.
func (s *Service) inHamletForms(clues []clue) (hits []hit, err error) {
	pack := s.cfg.Pack()
	c, has := pack.Collection(hamletforms.Collection)
	if !has {
		return nil, nil
	}
	err = s.cfg.Unfiltered.EachHeld(c, s.cfg.OfficeScope, func(held engine.Held) {
		h := hit{record: record{Held: held, c: c}}
		for _, line := range hamletforms.Lines(pack, held.Values) {
			h.note(clues, c.Label, line)
		}
		if h.match != "" {
			hits = append(hits, h)
		}
	})
	return hits, err
}

// futureRecord names the record that another machine may be making of a form, unless its register has to keep that.
func (s *Service) futureRecord(form record) []erasures.Target {
	c, id := hamletforms.Unentered(s.cfg.Pack(), form.Held)
	if c == nil || c.Privacy.Keep != "" || len(c.PersonalFields()) == 0 {
		return nil
	}
	return []erasures.Target{record{Held: engine.Held{ID: id}, c: c}.target()}
}

// chainOf returns a form, followed by those that it corrects or is corrected by.
func (s *Service) chainOf(form record) (chain []record, err error) {
	ids, err := hamletforms.Chain(s.cfg.Unfiltered, s.cfg.Pack(), form.ID)
	for i := 0; i < len(ids) && err == nil; i++ {
		form, err = s.get(hamletforms.Collection + "/" + ids[i].String())
		chain = append(chain, form)
	}
	return chain, err
}

// formTargets returns all that goes with a form: its chain, and the records that other machines may be making of that.
func (s *Service) formTargets(form record) (targets []erasures.Target, err error) {
	chain, err := s.chainOf(form)
	if err != nil {
		return nil, err
	}
	for _, f := range chain {
		targets = append(append(targets, f.target()), s.futureRecord(f)...)
	}
	return targets, nil
}

// passOnForm asks the administrators to erase a form, its chain and their records. Its person may have no
// page from which to ask.
func (s *Service) passOnForm(ctx context.Context, by auth.Officer, id string, sees sight) error {
	form, err := s.get(hamletforms.Collection + "/" + id)
	if err != nil {
		return err
	}
	if !sees(form) {
		return errNoRecord
	}
	chain, err := s.chainOf(form)
	if err != nil {
		return err
	}
	var refs []string // A request lists only those of its records that exist.
	for _, f := range chain {
		for _, ref := range append(hamletforms.EnteredAs(s.cfg.Pack(), f.Held), f.ref()) {
			if !slices.Contains(refs, ref) {
				refs = append(refs, ref)
			}
		}
	}
	return s.request(ctx, by, refs)
}

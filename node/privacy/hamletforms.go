package privacy

import (
	"context"

	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/office/people/hamletforms"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/records/engine"
)

// This file finds a person in the forms from hamlets. One that waits or was returned has no record to be erased with.

func (r record) isHamletForm() bool { return r.c.ID == hamletforms.Collection }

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

// passOnForm asks the administrators to erase a form and the record that it was entered as. Its person may have no
// page from which to ask.
func (s *Service) passOnForm(ctx context.Context, by auth.Officer, id string, sees sight) error {
	form, err := s.get(hamletforms.Collection + "/" + id)
	if err != nil {
		return err
	}
	if !sees(form) {
		return errNoRecord
	}
	// A request lists only those of its records that exist.
	return s.request(ctx, by, append(hamletforms.EnteredAs(s.cfg.Pack(), form.Held), form.ref()))
}

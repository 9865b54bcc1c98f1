package hamletforms

import (
	"context"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// The reasons of this package's orders to erase. One for SettledReason takes no later correction with it.
const (
	followReason  = "Xóa phiếu từ thôn theo hồ sơ của phiếu"
	SettledReason = "Xóa các phiếu từ thôn đã xử lý xong"
)

// PersonalFields names what an erasure removes from a form. Its hamlet, its counts and its state stay.
func PersonalFields() []string {
	return []string{forms.Name.Name(), forms.Answers.Name(), forms.Announced.Name(), files.Name()}
}

// erase empties the forms' fields for good, so that no phone can fill them again.
func (s *Service) erase(ctx context.Context, by auth.Officer, reason string, ids []crdt.RecordID) error {
	if len(ids) == 0 {
		return nil
	}
	return s.Erasures.OrderAll(ctx, by, reason, Collection, ids, PersonalFields())
}

// Lines returns a form's answers, each written out with its label.
func Lines(pack *schema.Pack, form map[string]any) (lines []string) {
	f := receivedOf(pack, crdt.RecordID{}, form)
	for _, a := range answersOf(form) {
		lines = append(lines, f.present(a).Label+": "+f.present(a).Value)
	}
	return lines
}

// Unentered returns the record that a form would become. The register is nil if the form was entered, or has none.
func Unentered(pack *schema.Pack, form engine.Held) (*schema.Collection, crdt.RecordID) {
	f := receivedOf(pack, form.ID, form.Values)
	if stateOf(form.Values) == stateEntered {
		return nil, crdt.RecordID{}
	}
	return f.c, f.ownID(form.Scope)
}

// EnteredAs returns the records that may hold what an entered form says, each as "COLLECTION/ID". Some may not exist.
func EnteredAs(pack *schema.Pack, form engine.Held) (refs []string) {
	if f := receivedOf(pack, form.ID, form.Values); stateOf(form.Values) == stateEntered {
		for _, id := range f.records(form.Scope) {
			refs = append(refs, f.form.Collection+"/"+id.String())
		}
	}
	return refs
}

// settled returns the entered and returned forms that aren't erased, and were received before a day unless that is "".
// A correction that waits needs the answers and photos of the earlier forms.
func (s *Service) settled(x index, before string) (ids []crdt.RecordID) {
	for id, r := range x.rows {
		if !r.Erased && (before == "" || s.dayAt(r.ReceivedMS) < before) && !slices.ContainsFunc(x.chain(r), x.waits) {
			ids = append(ids, id)
		}
	}
	return ids
}

// HamletErasure is an administrator's order.
type HamletErasure struct {
	Before   string `json:"before,omitempty" format:"date" doc:"Only the forms that were received before this day."`
	Password string `json:"password" maxLength:"1024" doc:"Her own."`
}

// HamletErased says how many forms were erased.
type HamletErased struct {
	Forms int `json:"forms"`
}

func (s *Service) eraseSettled(
	ctx context.Context, caller route.Caller, in *struct{ Body HamletErasure },
) (HamletErased, error) {
	if err := caller.Confirm(ctx, in.Body.Password); err != nil {
		return HamletErased{}, err
	}
	s.deciding.Lock()
	defer s.deciding.Unlock()
	if err := s.Follow(ctx); err != nil { // The records get their photos first.
		return HamletErased{}, err
	}
	x, err := allForms(s.Unfiltered, s.Pack())
	all := s.settled(x, in.Body.Before)
	if len(all) == 0 || err != nil {
		return HamletErased{}, err
	}
	by := caller.Officer
	act := audit.Act{Kind: audit.Erase, By: by.Name, About: fmt.Sprint(len(all), " phiếu từ thôn"), Why: SettledReason}
	if err := s.Audit(ctx, act); err != nil {
		return HamletErased{}, err
	}
	return HamletErased{len(all)}, s.erase(ctx, by, SettledReason, all)
}

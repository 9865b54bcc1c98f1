// Package privacy does an office's duties towards the people in its records: it shows a citizen what is held about her,
// has her data erased, proposes what is past its retention term, and says what a lost machine held.
//
// The work is divided as the roles are. An officer, who sees records, decides which of them are one person's, and
// prints them or passes them on for erasure. An administrator, who doesn't see them, gives the order. She is shown only
// a [RecordSummary] of each record: its register, number, date and status.
//
// Which fields are personal, and which records must be kept, is said by the pack ([schema.Privacy]). Package erasures
// carries an order to every machine.
package privacy

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/notices"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/people/duplicates"
	"github.com/vungxa/vungxa/node/office/people/hamletforms"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/office/scores"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/records/constraints/closedbooks"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Config is what a Service works with.
type Config struct {
	part.Env
	Erasures *erasures.Service
	Merges   *duplicates.Index // may be nil
	// OfficeScope is empty on a province's server, which can't erase its communes' records.
	OfficeScope crdt.Scope
	// Administrators returns the handles of those who may give orders.
	Administrators func() []string
	// Identify returns the one among some officers who has a password, as [auth.Auth.Identify] does.
	Identify func(ctx context.Context, among []string, password, secondFactor string) (auth.Officer, error)
	// Machine returns what is known of a machine, or false if it has no certificate here.
	Machine func(crdt.Device) (MachineFacts, bool)
	Notify  func(context.Context, notices.Notice) error
}

// Service does the duties of one node.
type Service struct {
	cfg      Config
	ordering sync.Mutex // held from checking a plan until it is ordered
	cache    missedCache
}

// New returns a Service.
func New(cfg Config) *Service { return &Service{cfg: cfg} }

func (s *Service) atOffice() error {
	if s.cfg.OfficeScope != "" {
		return nil
	}
	return node.Errorf(node.Conflict, "Việc này làm ở một máy của xã có hồ sơ đó.",
		"this is done on a machine of the commune that has the record")
}

// record is a stored record with its collection.
type record struct {
	engine.Held
	c *schema.Collection

	statement []string // the words of work that was added to a score sheet
	locked    bool     // they are encrypted, and this machine can't read them

	phrase *phrase // it stands only for some words in a cell of a report's answer

	former  bool // it stands only for the people whom it has named before
	givenUp bool // it is deleted, and a duplicate was finished in its place
}

// ref names the record in requests, as "COLLECTION/ID".
func (r record) ref() string {
	if r.former {
		return refOf(r.at()) + formerSuffix
	}
	if r.phrase != nil {
		return refOf(r.at()) + r.phrase.suffix()
	}
	return refOf(r.at())
}

func (r record) text(field string) string {
	return fields.Text(field).Get(r.Values)
}

func (r record) restricted() bool { return r.c.IsSecret(r.Values) }

func (r record) isEncrypted(f *schema.Field) bool {
	return slices.ContainsFunc(r.Encrypted, func(other *schema.Field) bool { return other.ID == f.ID })
}

// unfinished reports whether the record's work isn't done. Deleting it doesn't finish it, since that can be undone.
func (r record) unfinished() bool {
	_, resolved, _ := r.c.Fact(r.Values)
	return r.c.KPI != nil && !r.givenUp && !r.c.Closed(r.Values) && (resolved == nil || r.text(r.c.StatusField) != "")
}

// erased reports whether an order has erased the record's personal fields for good. It covers those that were personal
// in the pack of the machine that gave it, and stays carried out when a later pack has more.
func (r record) erased() bool { return len(r.Erased) > 0 || r.phrase != nil && r.phrase.cell == "" }

// whollyErased is like erased, but false while a field that the order doesn't cover has a personal value.
func (r record) whollyErased() bool {
	return r.erased() && !slices.ContainsFunc(r.unerasedFields(), func(f *schema.Field) bool {
		return r.Values[f.Name] != nil || r.isEncrypted(f)
	})
}

// unerasedFields returns the personal fields that no order has erased for good.
func (r record) unerasedFields() []*schema.Field {
	if r.phrase != nil && r.erased() {
		return nil
	}
	return slices.DeleteFunc(r.personalFields(), func(f *schema.Field) bool { return slices.Contains(r.Erased, f.Name) })
}

var errNoRecord = node.Errorf(node.NotFound, "Không có hồ sơ này trên máy này.",
	"there is no such record on this machine")

func (s *Service) get(ref string) (record, error) {
	ref, isFormer := strings.CutSuffix(ref, formerSuffix)
	collection, name, _ := strings.Cut(ref, "/")
	if slices.Contains(reports.AnswerCollections(), collection) {
		return s.getPhrase(collection, name)
	}
	c, known := s.cfg.Pack().Collection(collection)
	id, err := crdt.ParseRecordID(name)
	kept := []string{scores.StepsCollection, closedbooks.Collection, hamletforms.Collection}
	if !known || err != nil || isFormer && !c.Privacy.Reusable || !c.Erasable() && !slices.Contains(kept, c.ID) {
		return record{}, errNoRecord
	}
	held, err := s.cfg.Unfiltered.GetHeld(c, id)
	r := record{Held: held, c: c}
	switch {
	case err != nil:
		return r, err
	case held.Scope != s.cfg.OfficeScope || !c.Erasable() && !r.isStatement() && !r.isBookReason() && !r.isHamletForm():
		return r, errNoRecord
	case r.isStatement():
		return s.readStatement(r)
	case isFormer:
		return r.asFormer(), nil
	case c.Privacy.Keep == schema.KeepWhileOpen:
		r.givenUp, err = s.isGivenUp(r)
	}
	return r, err
}

// each calls f with the records of a scope, including deleted ones, in the chosen registers that have personal data.
func (s *Service) each(
	ctx context.Context, scope crdt.Scope, chosen func(*schema.Collection) bool, f func(record),
) error {
	for _, c := range s.registers() {
		if len(c.PersonalFields()) == 0 || !chosen(c) {
			continue
		}
		err := s.cfg.Unfiltered.EachHeldContext(ctx, c, scope, func(held engine.Held) { f(record{Held: held, c: c}) })
		if err != nil {
			return fmt.Errorf("read %s: %w", c.ID, err)
		}
	}
	return nil
}

// registers includes those that a province holds only as safe copies. It does nothing here but count what a lost
// machine held.
func (s *Service) registers() []*schema.Collection {
	return slices.Concat(s.cfg.Pack().Collections, s.cfg.Pack().SafeCopies)
}

func everyRegister(*schema.Collection) bool { return true }

// RecordSummary is what an administrator may know of a record. It names nobody.
type RecordSummary struct {
	Ref      string    `json:"ref" doc:"COLLECTION/ID."`
	Register node.Text `json:"register"`
	Number   string    `json:"number"`
	AtMS     int64     `json:"at_ms" doc:"When it was received, or else created; 0 if that isn't known."`
	Status   node.Text `json:"status"`
}

func (s *Service) summary(r record) RecordSummary {
	summary := RecordSummary{Ref: r.ref(), Register: r.c.Label, Number: r.text(r.c.CodeField)}
	if r.Values[schema.EncryptedComplaint] == true {
		return summary // It may be about the administrator, whom its hour would tell who came.
	}
	if received, _, _ := r.c.Fact(r.Values); received != nil {
		summary.AtMS = *received
	} else if !r.Deleted {
		summary.AtMS = r.MadeMS
	}
	if r.phrase != nil {
		summary.Number = r.phrase.Cell.String()
	} else if r.former {
		summary.Status = formerLabel
	} else if r.Deleted {
		summary.Status = node.Text{VI: "Đã xóa khỏi danh sách", EN: "Deleted from the list"}
	} else if status, ok := r.c.Field(r.c.StatusField); ok {
		summary.Status = s.codeLabel(status, r.text(status.Name))
	}
	return summary
}

func (s *Service) codeLabel(f *schema.Field, code string) node.Text {
	if list := s.cfg.Pack().CodeLists[f.List]; list != nil {
		if item, ok := list.Item(code); ok {
			return item.Label
		}
	}
	return node.Text{VI: code, EN: code}
}

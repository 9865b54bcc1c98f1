// Package batch assigns or submits several records at once, and takes that back.
//
// A batch is no transaction and stores nothing of its own. Each row is a single save with the usual rules, rights and
// line in the record's steps, so one row's refusal leaves the others done. A preview runs the same rules and stores
// nothing. Handing over an officer's work is a batch of assignments whose steps say why.
//
// Signing, refusing, handing over a result and giving a number need a look at each record, so no batch can do them.
// Nor does it submit a record with something outstanding, as [facts.Outstanding] defines that.
package batch

import (
	"context"
	"errors"
	"log/slog"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/registers/saving"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/facts/steps"
	"github.com/vungxa/vungxa/node/records/schema"
)

// MaxRows is the most rows that one batch has.
const MaxRows = 200

// The actions of a batch.
const (
	Assign = "assign"
	Submit = "submit"
)

// BatchRequest says what to do with which records.
type BatchRequest struct {
	Action   string         `json:"action" enum:"assign,submit"`
	To       string         `json:"to,omitempty" maxLength:"64" doc:"With assign: the colleague's sign-in name."`
	Handover steps.Handover `json:"handover,omitempty" enum:"left,away" doc:"With assign: why the holder gives way."`
	Rows     []BatchRow     `json:"rows" nullable:"false" doc:"At most 200."`
}

// BatchRow names a record as the officer saw it.
type BatchRow struct {
	Collection string `json:"collection" maxLength:"48"`
	ID         string `json:"id" maxLength:"64"`
	Version    string `json:"version,omitempty" doc:"A record that has changed since is refused. A preview needs none."`
}

// BatchOutcome is what became of a row, or would. Its version is the record's afterwards.
type BatchOutcome struct {
	BatchRow
	Name    string     `json:"name" doc:"Its number and what it is about; empty if the officer can't see it."`
	Refused *node.Text `json:"refused,omitempty" doc:"Why nothing was saved."`
}

// Runner runs batches on behalf of one officer.
type Runner struct {
	Saver saving.Saver
	// Name returns what a list calls a record.
	Name func(*schema.Collection, *engine.View) string
	// Log gets the failures that are the program's or the disk's, since a row only says that there was one.
	Log *slog.Logger
}

// action saves one record, and returns it as it is afterwards.
type action func(context.Context, *schema.Collection, *engine.View) (*engine.View, error)

// Run carries out a request, row by row.
func (r Runner) Run(ctx context.Context, request BatchRequest) ([]BatchOutcome, error) {
	if err := needVersions(request.Rows); err != nil {
		return nil, err
	}
	return r.run(ctx, request)
}

// Preview returns what [Runner.Run] would do, with the versions to give to it.
func (r Runner) Preview(ctx context.Context, request BatchRequest) ([]BatchOutcome, error) {
	r.Saver.SaveUnfiltered = r.checkOnly
	return r.run(ctx, request)
}

// checkOnly stands in for the engine's save. It applies the pack's checks as that does, to the fields that change.
func (r Runner) checkOnly(ctx context.Context, save engine.Save) ([]crdt.RecordID, error) {
	change := save.Changes[0]
	c, _ := r.pack().Collection(change.Collection)
	v, err := r.Saver.Office.Whole.Get(ctx, c.ID, *change.Record)
	if err != nil {
		return nil, err
	}
	after := maps.Clone(v.Values)
	maps.Copy(after, change.Values)
	faults := slices.DeleteFunc(c.Validate(after, false), func(fault node.FieldError) bool {
		_, changes := change.Values[fault.Field]
		return !changes
	})
	if len(faults) > 0 {
		return nil, &node.Error{Code: node.Invalid, Fields: faults}
	}
	return []crdt.RecordID{v.ID}, nil
}

func (r Runner) run(ctx context.Context, request BatchRequest) ([]BatchOutcome, error) {
	switch request.Action {
	case Submit:
		return r.each(ctx, request.Rows, r.submit)
	case Assign:
		to, err := r.colleague(request.To)
		if err != nil {
			return nil, err
		}
		return r.each(ctx, request.Rows, r.assigning(to, request.Handover))
	}
	return nil, node.Errorf(node.Invalid, "Chỉ giao việc hoặc trình được nhiều dòng một lúc.",
		"several rows at once can only be assigned or submitted")
}

func (r Runner) pack() *schema.Pack { return r.Saver.Office.Desk.Pack() }

// colleague returns the officer with a sign-in name, if she can be given work.
func (r Runner) colleague(id string) (auth.Officer, error) {
	for _, officer := range r.Saver.Office.Officers {
		if officer.ID == id && slices.Contains(r.pack().Rights(officer.Roles), schema.Write) {
			return officer, nil
		}
	}
	return auth.Officer{}, node.Errorf(node.Invalid, "Hãy chọn một cán bộ đang làm việc và có quyền xử lý hồ sơ.",
		"choose an officer who works here and may work on records")
}

func (r Runner) assigning(to auth.Officer, handover steps.Handover) action {
	return func(ctx context.Context, c *schema.Collection, v *engine.View) (*engine.View, error) {
		if !workflow.IsWork(c) {
			return nil, node.Errorf(node.Invalid, "Sổ này không có việc để giao.", "this register has no work to assign")
		}
		return r.Saver.Assign(ctx, c, v, to, handover)
	}
}

// SubmitMove returns the move by which a register's records go to a leader for signature or approval, or nil.
func SubmitMove(c *schema.Collection) *schema.Move {
	for _, m := range c.Moves {
		if m.Requests != "" && len(m.Holds) == 0 || slices.Contains(c.Working().Approval, m.To) {
			return m
		}
	}
	return nil
}

// submit takes the submitting move where the record's own page would offer it. What the move asks for, such as a task's
// result, differs from record to record, so it has to stand there already.
func (r Runner) submit(ctx context.Context, c *schema.Collection, v *engine.View) (*engine.View, error) {
	m := SubmitMove(c)
	steps, _, err := r.Saver.Office.Steps(v)
	if err != nil {
		return nil, err
	}
	if m == nil || !slices.ContainsFunc(steps, func(s reception.Step) bool { return s.ID == m.ID }) {
		return nil, node.Errorf(node.Conflict,
			"Lúc này bạn không trình được: việc đã trình, chưa đến bước trình, do người khác giữ, hoặc không có ai duyệt.",
			"you can't submit it now: it is submitted, isn't at that step, is somebody else's, or nobody could approve it")
	}
	for _, warning := range facts.Outstanding(c, v.Values, m) {
		note := warning.Note
		if len(warning.Papers) > 0 {
			note = node.Textf("thiếu %s", "missing: %s", strings.Join(warning.Papers, ", "))
		}
		if note != (node.Text{}) {
			return nil, node.Errorf(node.Conflict, "Hãy mở ra xem (%s).", "look at it first (%s)", note)
		}
	}
	said := map[string]any{}
	for _, name := range m.Asks {
		said[name] = v.Values[name]
	}
	return r.Saver.Move(ctx, c, m.ID, engine.Change{Record: &v.ID, Seen: v.Version, Values: said})
}

func needVersions(rows []BatchRow) error {
	if slices.ContainsFunc(rows, func(row BatchRow) bool { return row.Version == "" }) {
		return node.Errorf(node.Invalid, "Mỗi dòng cần phiên bản đã xem.", "each row needs the version that was seen")
	}
	return nil
}

// each applies an action to every row, once for each record.
func (r Runner) each(ctx context.Context, rows []BatchRow, act action) ([]BatchOutcome, error) {
	if len(rows) > MaxRows {
		return nil, node.Errorf(node.TooLarge, "Mỗi lần làm được tối đa %d dòng.", "a batch has at most %d rows", MaxRows)
	}
	ctx = context.WithoutCancel(ctx) // A closed tab must not leave half a batch.
	outcomes, seen := []BatchOutcome{}, map[string]bool{}
	for _, row := range rows {
		if seen[row.ID] {
			continue
		}
		seen[row.ID] = true
		outcome := BatchOutcome{BatchRow: row}
		if err := r.apply(ctx, &outcome, act); err != nil {
			outcome.Refused = new(r.explain(row.Collection, err))
		}
		outcomes = append(outcomes, outcome)
	}
	return outcomes, nil
}

var (
	errNoRecord = node.Errorf(node.NotFound, "Không có hồ sơ này trên máy này.", "there is no such record on this device")
	errChanged  = node.Errorf(node.Conflict, "Đã có người sửa sau đó. Hãy mở ra xem.", "it has changed since; look at it")
)

// apply acts on the record that an outcome names, and fills in its name and its new version.
func (r Runner) apply(ctx context.Context, outcome *BatchOutcome, act action) error {
	c, known := r.pack().Collection(outcome.Collection)
	id, err := crdt.ParseRecordID(outcome.ID)
	if !known || err != nil {
		return errNoRecord
	}
	v, err := r.Saver.Office.Engine.Get(ctx, c.ID, id)
	if err != nil {
		return err
	}
	outcome.Name = r.Name(c, v)
	switch {
	case v.Locked:
		return engine.ErrLocked
	case v.Edited, outcome.Version != "" && outcome.Version != v.Version:
		return errChanged
	}
	if v, err = act(ctx, c, v); err == nil {
		outcome.Version = v.Version
	}
	return err
}

// explain returns why a row was refused, with the labels of the fields at fault.
func (r Runner) explain(collection string, err error) node.Text {
	refusal, ok := errors.AsType[*node.Error](err)
	if !ok || refusal.Code == node.Internal || refusal.Code == node.Damaged {
		r.Log.Error("a row of a batch failed", "collection", collection, "error", err)
		return node.Text{
			VI: "Chương trình gặp lỗi ở dòng này. Hãy mở ra xem, và báo người quản trị nếu còn lỗi.",
			EN: "something went wrong with this row; look at it, and tell the administrator if it happens again",
		}
	}
	c, known := r.pack().Collection(collection)
	if !known || len(refusal.Fields) == 0 {
		return refusal.Message
	}
	var vi, en []string
	for _, fault := range refusal.Fields {
		text := fault.Message
		if f, ok := c.Field(fault.Field); ok {
			text = node.Textf("%s: %s", "%s: %s", f.Label, text)
		}
		vi, en = append(vi, text.VI), append(en, text.EN)
	}
	return node.Text{VI: strings.Join(vi, ". "), EN: strings.Join(en, ". ")}
}

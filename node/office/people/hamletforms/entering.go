package hamletforms

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/constraints/closedbooks"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

var (
	errEntered = node.Errorf(node.Conflict, "Phiếu này đã vào sổ rồi.", "this form is entered already")
	errErased  = node.Errorf(node.Conflict, "Nội dung phiếu đã bị xóa vĩnh viễn nên không vào sổ được. Hãy trả lại.",
		"the form was erased for good, so it can't be entered; return it")
	errNoRegister = node.Errorf(node.Conflict, "Máy này chưa có sổ của phiếu. Hãy chờ đồng bộ với tỉnh, hoặc trả lại.",
		"this machine lacks the form's register; wait for a sync with the province, or return the form")
	errReturned = node.Errorf(node.Conflict, "Phiếu này vừa bị trả lại. Hãy mở ra xem.",
		"this form was just returned; look at it")
	errListed = node.Errorf(node.Conflict, "Hộ hoặc người này đã có trong sổ. Hãy mở ra so sánh.",
		"this household or person is in the register already; open the form and compare them")
	errUnfit = node.Errorf(node.Conflict, "Có câu trả lời không còn hợp với sổ. Hãy mở ra xem.",
		"some answers no longer fit the register; look at the form")
	errCorrected = node.Errorf(node.Conflict,
		"Có cán bộ đang sửa phiếu này mà chưa lưu. Hãy để người đó vào sổ, hoặc mở ra xem.",
		"an officer has unsaved corrections to this form; let that officer enter it, or look at the form")
	errReplaced = node.Errorf(node.Conflict, "Trưởng thôn đã gửi phiếu sửa thay cho phiếu này. Hãy xem phiếu đó.",
		"the hamlet has sent a correction in place of this form; look at that")
	errRecordStands = node.Errorf(node.Conflict, "Phiếu này đã thành một dòng trong sổ. Hãy xóa dòng đó trước.",
		"this form has become a record; delete that first")
)

// closedYear stands at the date that would put a form's new record into a closed book.
var closedYear = node.Text{
	VI: "sổ của năm đó đã khóa; hãy ghi ngày xã nhận phiếu, hoặc đề nghị lãnh đạo mở lại sổ",
	EN: "that year's book is closed; enter the day on which the office got the form, or ask a leader to reopen it",
}

// ownKey is the key of the new record that a form becomes.
func (f received) ownKey() string { return "hamlet/" + f.id.String() }

func (f received) ownID(scope crdt.Scope) crdt.RecordID {
	return crdt.RefByKey(scope, f.form.Collection, f.ownKey()).ID()
}

// records returns the IDs of the records that may hold what a form says: the one that it was entered as, and the one
// that any machine would make of it.
func (f received) records(scope crdt.Scope) []crdt.RecordID {
	if id, err := crdt.ParseRecordID(forms.Record.Get(f.values)); err == nil && id != f.ownID(scope) {
		return []crdt.RecordID{id, f.ownID(scope)}
	}
	return []crdt.RecordID{f.ownID(scope)}
}

// HamletEntry is how an officer enters a form that she has read.
type HamletEntry struct {
	Values  map[string]any `json:"values,omitempty" doc:"Her changes to the proposal, or with into to that record."`
	Into    string         `json:"into,omitempty" maxLength:"64" doc:"An existing record. It gets only the given values."`
	Version string         `json:"version,omitempty" doc:"Of that record, as she saw it."`
}

// HamletEntries names forms that are entered as they are proposed.
type HamletEntries struct {
	IDs []string `json:"ids" nullable:"false" maxItems:"200"`
	Day string   `json:"day,omitempty" format:"date" doc:"The day of the disaster, for the households among them."`

	Houses map[string]string `json:"houses,omitempty" doc:"The officer's grades of houses, by the ID of the form."`
}

// HamletOutcome is what became of a form.
type HamletOutcome struct {
	ID       string      `json:"id"`
	Refused  *node.Text  `json:"refused,omitempty" doc:"Why nothing was saved."`
	Register string      `json:"register,omitempty"`
	Record   string      `json:"record,omitempty"`
	Warnings []node.Text `json:"warnings,omitempty" doc:"Of the register's checks."`

	Casualties int64  `json:"casualties,omitempty" doc:"The dead, missing and injured, who belong in a disaster report."`
	Day        string `json:"day,omitempty" doc:"Of a household's disaster."`
	Report     string `json:"report,omitempty" doc:"The open report on that disaster. Without one, it has to be begun."`
}

// HamletOutcomes has an outcome for each form, in the order of the request.
type HamletOutcomes struct {
	Outcomes []HamletOutcome `json:"outcomes" nullable:"false"`
}

func (s *Service) enterOne(
	ctx context.Context, caller route.Caller, in *formBodyInput[HamletEntry],
) (HamletOutcome, error) {
	s.deciding.Lock()
	defer s.deciding.Unlock()
	v, err := s.visit(ctx, caller)
	if err != nil {
		return HamletOutcome{}, err
	}
	f, err := v.openToEnter(in.ID)
	if err != nil {
		return HamletOutcome{}, err
	}
	given, err := route.ParseValues(f.c, in.Body.Values)
	if err != nil {
		return HamletOutcome{}, route.At("values.", err)
	}
	change := engine.Change{Seen: in.Body.Version, Values: given}
	if in.Body.Into != "" {
		change.Record = new(crdt.RecordID)
		*change.Record, err = route.RecordID(in.Body.Into)
	} else {
		var p proposal
		p, err = v.propose(f, damageDay.Get(given))
		maps.Copy(p.values, given)
		change = engine.Change{Key: f.ownKey(), Values: p.values}
	}
	if err != nil {
		return HamletOutcome{}, err
	}
	out, err := v.enter(f, change, given)
	if errors.Is(err, closedbooks.ErrClosed) && change.Record == nil && f.c.Book != nil {
		err = route.Invalid(node.FieldError{Field: f.c.Book.Date, Message: closedYear})
	}
	return out, route.At("values.", err)
}

func (s *Service) enterAll(
	ctx context.Context, caller route.Caller, in *struct{ Body HamletEntries },
) (HamletOutcomes, error) {
	s.deciding.Lock()
	defer s.deciding.Unlock()
	out := HamletOutcomes{Outcomes: []HamletOutcome{}}
	v, err := s.visit(context.WithoutCancel(ctx), caller) // A closed tab must not leave half of them.
	if err != nil {
		return out, err
	}
	corrected, err := s.correctedForms()
	if err != nil {
		return out, err
	}
	for _, id := range in.Body.IDs {
		outcome, err := v.enterUnread(id, in.Body.Day, in.Body.Houses[id], corrected)
		if refusal, ok := errors.AsType[*node.Error](err); ok && isRefusal(err) {
			outcome = HamletOutcome{ID: id, Refused: &refusal.Message}
		} else if err != nil {
			return out, err
		}
		out.Outcomes = append(out.Outcomes, outcome)
	}
	return out, nil
}

// isRefusal tells a save that the rules don't allow from one that the program or the disk has failed.
func isRefusal(err error) bool {
	refusals := []node.Code{node.Invalid, node.Conflict, node.NotFound, node.Forbidden, node.TooLarge}
	return err != nil && slices.Contains(refusals, node.CodeOf(err))
}

// enterUnread enters a form as it is proposed, unless the officer has to look at it.
func (v *visit) enterUnread(id, day, house string, corrected map[string]bool) (HamletOutcome, error) {
	f, err := v.openToEnter(id)
	if err != nil {
		return HamletOutcome{}, err
	}
	isCorrected := func(id crdt.RecordID) bool { return corrected[id.String()] }
	switch p, err := v.propose(f, day); {
	case err != nil:
		return HamletOutcome{}, err
	case stateOf(f.values) == stateReturned:
		return HamletOutcome{}, errReturned
	case len(p.unfit) > 0:
		return HamletOutcome{}, errUnfit
	case p.listed != "" && p.listed != f.ownID(v.Scope).String():
		return HamletOutcome{}, errListed
	case slices.ContainsFunc(append(v.index.ancestors(f.id), f.id), isCorrected):
		return HamletOutcome{}, errCorrected
	case len(p.doubts) > 0:
		return HamletOutcome{}, p.doubts[0].why
	default:
		if house != "" {
			graded, err := route.ParseValues(f.c, map[string]any{"Nha": house})
			if err != nil {
				return HamletOutcome{}, err
			}
			maps.Copy(p.values, graded)
		}
		return v.enter(f, engine.Change{Key: f.ownKey(), Values: p.values}, nil)
	}
}

// correctedForms returns the IDs of the forms to which an officer has a draft of corrections on this machine. The page
// gives such a draft the key "hamlet-form.ID~WINDOW".
func (s *Service) correctedForms() (map[string]bool, error) {
	ids := map[string]bool{}
	for _, officer := range s.Officers() {
		drafts, err := s.Unfiltered.Drafts(officer.ID, nil)
		if err != nil {
			return nil, err
		}
		for _, draft := range drafts {
			if rest, ok := strings.CutPrefix(draft.Key, "hamlet-form."); ok {
				id, _, _ := strings.Cut(rest, "~")
				ids[id] = true
			}
		}
	}
	return ids, nil
}

func (v *visit) openToEnter(id string) (received, error) {
	switch f, err := v.open(id); {
	case err != nil:
		return f, err
	case stateOf(f.values) == stateEntered:
		return f, errEntered
	case v.index.isReplaced(v.index.rows[f.id]):
		return f, errReplaced
	case isErased(f.values):
		return f, errErased
	case f.c == nil:
		return f, errNoRegister
	default:
		return f, nil
	}
}

// enter saves a record by the ordinary rules, and marks the form in the same entry. typed are those of the change's
// values that the officer has given.
func (v *visit) enter(f received, change engine.Change, typed map[string]any) (HamletOutcome, error) {
	own, err := v.record(f, f.ownID(v.Scope).String())
	if err != nil {
		return HamletOutcome{}, err
	}
	target := f.ownID(v.Scope)
	if own != nil && change.Record == nil { // It was restored, and may have been corrected since.
		change = engine.Change{Record: &own.ID, Values: typed}
	} else if change.Record != nil {
		target = *change.Record
	}
	var saved map[string]any
	store := func(ctx context.Context, save engine.Save) ([]crdt.RecordID, error) {
		if change.Record == nil {
			// As with a file that two machines import, the engine then lets one machine's later work on the record
			// prevail over the other's first values.
			save.Class = crdt.ClassBulk
		}
		saved = save.Changes[0].Values
		save.Keeper, save.Changes = keeper, append(save.Changes, forms.Update(f.id, forms.Record.Set(target.String())))
		return v.Unfiltered.Save(ctx, save)
	}
	record, err := v.caller.Save(v.ctx, f.c, change, store)
	if err == nil && change.Record == nil {
		record, err = v.dropOldValues(f.c, record, saved)
	}
	if err != nil {
		return HamletOutcome{}, err
	}
	// The next form may be another correction of the same one.
	if r := v.index.rows[f.id]; len(v.index.chain(r)) > 1 {
		if v.index, err = allForms(v.Unfiltered, v.pack); err != nil {
			return HamletOutcome{}, err
		}
	}
	out := HamletOutcome{ID: f.id.String(), Register: f.c.ID, Record: record.ID.String()}
	for _, flag := range f.c.Flags(record.Values) {
		out.Warnings = append(out.Warnings, flag.Message)
	}
	if f.form.ID != DamageForm {
		return out, nil
	}
	out.Casualties, out.Day = casualties(record.Values), damageDay.Get(record.Values) // The fields have the same names.
	home, err := v.lists.on(out.Day)
	if err != nil {
		return out, err
	}
	for _, d := range v.lists.read {
		if d.report == home.report { // The next form may be about the same household.
			d.list = d.list.With(record, v.hamletOf(f))
		}
	}
	out.Report = home.report
	return out, nil
}

// dropOldValues empties what a record had before it was deleted, since creating it again under its key restores that.
func (v *visit) dropOldValues(c *schema.Collection, record *engine.View, saved map[string]any) (*engine.View, error) {
	old := map[string]any{}
	for _, f := range c.Fields {
		if record.Values[f.Name] != nil && saved[f.Name] == nil && f.KeptBy == "" && f.Generated == "" {
			old[f.Name] = nil
		}
	}
	if len(old) == 0 {
		return record, nil
	}
	_, err := v.Unfiltered.Save(v.ctx, engine.Save{
		Officer: v.caller.Officer.Name, Class: crdt.ClassRecords,
		Changes: []engine.Change{{Collection: c.ID, Record: &record.ID, Seen: record.Version, Values: old}},
	})
	if err != nil {
		return nil, err
	}
	return v.Unfiltered.Get(v.ctx, c.ID, record.ID)
}

// HamletReturn says why a form is returned.
type HamletReturn struct {
	Reason string `json:"reason" enum:"duplicate,unclear,elsewhere,call"`
}

func (s *Service) giveBack(
	ctx context.Context, caller route.Caller, in *formBodyInput[HamletReturn],
) (HamletFormDetails, error) {
	return s.decide(ctx, caller, in.ID, func(form HamletFormDetails, id crdt.RecordID) (engine.Change, error) {
		if form.State == stateEntered {
			return engine.Change{}, errEntered
		}
		return forms.Update(id, forms.Returned.Set(in.Body.Reason)), nil
	})
}

func (s *Service) reopen(ctx context.Context, caller route.Caller, in *formInput) (HamletFormDetails, error) {
	return s.decide(ctx, caller, in.ID, func(form HamletFormDetails, id crdt.RecordID) (engine.Change, error) {
		if form.State == stateEntered && !form.MayReopen {
			return engine.Change{}, errRecordStands
		}
		return forms.Update(id, forms.Returned.Set(""), forms.Record.Set("")), nil
	})
}

// decide saves a change to a form, and returns the form as it is then.
func (s *Service) decide(
	ctx context.Context, caller route.Caller, name string,
	changeOf func(HamletFormDetails, crdt.RecordID) (engine.Change, error),
) (HamletFormDetails, error) {
	s.deciding.Lock()
	defer s.deciding.Unlock()
	v, err := s.visit(ctx, caller)
	if err != nil {
		return HamletFormDetails{}, err
	}
	f, err := v.open(name)
	if err != nil {
		return HamletFormDetails{}, err
	}
	form, err := v.describe(f)
	if err != nil {
		return form, err
	}
	change, err := changeOf(form, f.id)
	if err == nil {
		err = forms.Save(ctx, s.Unfiltered, caller.Officer.Name, change)
	}
	if err != nil {
		return form, err
	}
	return s.read(ctx, caller, &formInput{name})
}

package workflow

import (
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// saving holds an officer's change to a record while [Office.Complete] applies the pack's rules to it.
type saving struct {
	*Office
	c         *schema.Collection
	w         schema.WorkFields
	id        *crdt.RecordID // nil for a new record
	view      *engine.View   // likewise
	seen      string         // the version that the officer looked at
	before    map[string]any
	said      map[string]any
	conflicts []string        // fields in which a person has to choose
	from      Origin          // once it has been looked up
	others    []engine.Change // of linked records
	anew      bool            // values are written even if they are unchanged

	givesDeadline bool // the deadline was changed before any rule ran
	byMove        bool // the change came with its step
}

// Complete adds to an officer's change everything that follows from the pack's rules. It returns that change first,
// then those of linked records, to be saved together.
func (o *Office) Complete(ctx context.Context, c *schema.Collection, change engine.Change) ([]engine.Change, error) {
	s := &saving{Office: o, c: c, w: c.Working(), id: change.Record, seen: change.Seen, said: map[string]any{}}
	maps.Copy(s.said, change.Values)
	if s.id != nil {
		v, err := o.Engine.Get(ctx, c.ID, *s.id)
		if err != nil {
			return nil, err
		}
		s.view, s.before, s.conflicts = v, v.Values, v.Conflicts
	}
	s.givesDeadline = c.KPI != nil && s.changes(c.KPI.Due) && s.said[c.KPI.Due] != nil
	_, s.byMove = s.said[s.stepsField()]
	if choice, chosen, err := s.chooseByStatus(); chosen {
		return []engine.Change{choice}, err
	}
	for _, step := range []func(context.Context) error{
		s.guardDispute, s.clearDisputedEnd,
		s.refuseFixed, s.guardFrozen, s.keepRestricted, s.readNames, s.keepCode, s.inherit, s.enter, s.move, s.receive,
		s.sendBack, s.refuseAccused, s.locate, s.place, s.settlePapers, s.endRequests, s.guardDeadline, s.redate,
		s.restoreAnswers, s.completeInherited, s.requote, s.keepFirst, s.keepFirstAfterWait, s.date, s.noteExtension,
		s.reopen, s.guardFirst, s.joinDeadlines, s.logEdit, s.markOrigin,
		s.hide, s.checkTypedNumber, s.keepYear, s.askForNumber, s.seal, s.keepFingerprint,
	} {
		if err := step(ctx); err != nil {
			return nil, err
		}
	}
	change.Values, change.Restate = s.said, change.Restate || s.anew
	return append([]engine.Change{change}, s.others...), nil
}

func (s *saving) after() map[string]any {
	values := map[string]any{}
	maps.Copy(values, s.before)
	maps.Copy(values, s.said)
	return values
}

// changes reports whether the save gives a field, which is no list, another value.
func (s *saving) changes(name string) bool {
	value, said := s.said[name]
	return said && value != s.before[name]
}

// fill sets a field, if the collection has it and it would stay empty.
func (s *saving) fill(name string, value any) {
	if name != "" && value != nil && value != "" && s.after()[name] == nil {
		s.said[name] = value
	}
}

func refuse(field, vi, en string) error {
	return &node.Error{Code: node.Invalid, Fields: []node.FieldError{{Field: field, Message: node.Text{VI: vi, EN: en}}},
		Message: node.Text{VI: "Chưa lưu được: có trường cần sửa.", EN: "not saved: some fields have to be corrected"}}
}

// refuseFixed refuses a change to a record's origin, to who gave the work, or to its first deadline.
func (s *saving) refuseFixed(context.Context) error {
	for _, f := range s.c.Fields {
		giver := f.Name == s.w.By && len(s.w.Approval) > 0 && !s.Desk.Pack().Oversees(s.Me.Roles)
		origin := f.Link != nil && !f.Link.Changeable
		if s.id != nil && (origin || f.Name == s.w.First || giver) && s.changes(f.Name) {
			return refuse(f.Name, "không sửa được sau khi đã ghi; hãy để như cũ", "can't be changed once it is saved; leave it as it was")
		}
	}
	return nil
}

// readNames turns names that were typed rather than chosen into their codes.
func (s *saving) readNames(context.Context) error {
	names := []string{s.c.AssignedField, s.w.Department, s.w.Hamlet, s.w.Kind, s.w.By}
	if s.c.Secret != nil {
		names = append(names, s.c.Secret.About)
	}
	for _, name := range names {
		if typed := fields.Text(name).Get(s.said); typed != "" {
			s.said[name] = codeOf(s.Desk.Pack(), s.c, name, typed)
		}
	}
	return nil
}

// keepCode lets a renamed hamlet or department keep the code by which records know it.
func (s *saving) keepCode(context.Context) error {
	for _, list := range s.Desk.Pack().CodeLists {
		if list.Records == s.c.ID && s.changes(s.c.TitleField) {
			s.fill(s.c.CodeField, s.before[s.c.TitleField])
		}
	}
	return nil
}

// inherit gives a new record the values that its origin proposes and the officer hasn't entered.
func (s *saving) inherit(ctx context.Context) (err error) {
	if s.id != nil {
		return nil
	}
	if s.from, err = s.origin(ctx, s.c, s.said); err != nil || s.from.Field == nil {
		return err
	}
	if s.from.View == nil {
		return refuse(s.from.Field.Name, "không có hồ sơ này trên máy này", "there is no such record on this device")
	}
	if s.from.View.Locked { // The new record couldn't be kept from the officer complained of.
		return engine.ErrLocked
	}
	link := schema.Backlink{Collection: s.c, Field: s.from.Field}
	values, err := s.Propose(link, s.from.View)
	if err != nil {
		return err
	}
	maps.Copy(values, s.said)
	maps.Copy(values, secrecy(s.c, s.collection(s.from.View), s.from.View.Values))
	maps.Copy(values, fieldOfWork(s.c, s.collection(s.from.View), s.from.View.Values))
	if s.said = values; link.Field.Link.Counts == "" {
		return nil
	}
	siblings, err := s.Children(ctx, link, s.from.View.ID)
	var last int64
	for _, v := range siblings {
		last = max(last, Ordinal(link, v))
	}
	s.fill(link.Field.Link.Counts, last+1)
	return err
}

// timed reports whether the register's deadlines follow from terms, not from procedures.
func (s *saving) timed() bool { return s.c.Work != nil && s.c.KPI != nil && s.c.Clock == nil }

// enter fills in a new record's author. One that has an origin or gets a number is also marked as received now, even if
// it is already late.
func (s *saving) enter(context.Context) error {
	if s.id != nil {
		return nil
	}
	s.fill(s.w.By, s.Me.ID)
	number, hasNumber := s.c.Field(s.c.CodeField)
	_, notesEntry := s.c.Kept(schema.KeeperEntry)
	if (hasNumber && number.Numbered() || notesEntry || s.from.View != nil) && s.timed() && !s.c.Done(s.said) {
		s.fill(s.c.StatusField, s.c.Starts)
		if f, ok := s.c.Field(s.c.KPI.Received); ok && f.Type == schema.Datetime {
			s.fill(f.Name, s.Desk.Now().UnixMilli())
		}
	}
	return nil
}

// move applies the rules of moves to any change of status, with or without a button.
func (s *saving) move(context.Context) error {
	if s.id == nil || !s.timed() {
		return nil
	}
	was := fields.Text(s.c.StatusField).Get(s.before)
	for _, m := range s.c.Moves {
		if m.Triggered(s.said) && slices.Contains(m.From, was) {
			s.said[s.c.StatusField] = m.To
		}
	}
	after := s.after()
	needsApproval := false
	for _, m := range s.c.Moves {
		taken := s.changes(s.c.StatusField) && m.To == after[s.c.StatusField] && slices.Contains(m.From, was)
		if taken && m.Takes {
			s.fill(s.c.AssignedField, s.Me.ID)
		}
		needsApproval = needsApproval || m.Approves && (taken || s.c.Done(after) != s.c.Done(s.before))
	}
	if s.c.Closed(s.before) && !s.c.Closed(after) && s.before[s.c.KPI.Resolved] != nil {
		s.said[s.c.KPI.Resolved] = nil
	}
	if !needsApproval {
		return nil
	}
	may, err := s.Approves(s.c, s.before)
	if err == nil && !may {
		err = node.Errorf(node.Forbidden, "Chỉ người giao việc, trưởng bộ phận hoặc lãnh đạo mới duyệt được. Hãy trình duyệt.",
			"only who gave the task, the head of its department or a leader can approve it; submit it to them")
	}
	return err
}

// refuseAccused refuses to assign a complaint to the officer whom it is about, who can't see it.
func (s *saving) refuseAccused(context.Context) error {
	if s.c.Secret == nil {
		return nil
	}
	after := s.after()
	about := fields.Text(s.c.Secret.About).Get(after)
	if same(about, s.Me.ID) {
		return refuse(s.c.Secret.About, "việc về chính bạn phải do người khác ghi", "a complaint about you has to be entered by somebody else")
	}
	isHolder := func(name string) bool { return same(name, fields.Text(s.c.AssignedField).Get(after)) }
	others := fields.List(schema.AlsoAbout).Get(s.before)
	if isHolder(about) || s.changes(s.c.AssignedField) && slices.ContainsFunc(others, isHolder) {
		return refuse(s.c.AssignedField, "đây là người bị phản ánh; hãy giao cho người khác", "this is the officer complained of; give it to somebody else")
	}
	// An unmarked machine can't read whom a complaint is about, and shows it to everybody whom these fields name.
	isAccused := func(name string) bool { return same(about, name) }
	_, namesHelpers := s.said[s.w.With]
	helps := slices.ContainsFunc(fields.List(s.w.With).Get(after), isAccused)
	if helps && (namesHelpers || s.changes(s.c.Secret.About)) {
		return refuse(s.w.With, "trong số này có người bị phản ánh; hãy bỏ tên người đó",
			"one of them is the officer complained of; take that name off")
	}
	if s.changes(s.w.By) && isAccused(fields.Text(s.w.By).Get(after)) {
		return refuse(s.w.By, "đây là người bị phản ánh; hãy ghi người khác",
			"this is the officer complained of; name somebody else")
	}
	return nil
}

// locate puts a new dossier into the hamlet that a part of its address names, since the counter
// doesn't ask for one.
func (s *saving) locate(context.Context) error {
	f, ok := s.c.Field(s.w.Hamlet)
	if !ok || s.id != nil || s.c.Clock == nil || s.c.Person == nil {
		return nil
	}
	for part := range strings.SplitSeq(fields.Text(s.c.Person.Address).Get(s.said), ",") {
		if code := codeOf(s.Desk.Pack(), s.c, f.Name, part); s.Desk.Pack().CodeLists[f.List].Has(code) {
			s.fill(f.Name, s.Desk.Pack().Successors.Hamlets.Successor(code))
		}
	}
	return nil
}

// place fills in a record's empty department from the officer it is assigned to, so that the department's head is told.
func (s *saving) place(context.Context) error {
	if s.c.KPI == nil || s.w.Department == "" || !s.changes(s.c.AssignedField) {
		return nil
	}
	staff, err := s.staff()
	s.fill(s.w.Department, staff.departmentOf(fields.Text(s.c.AssignedField).Get(s.said)))
	return err
}

// markOrigin shows on a letter or petition that nobody had touched who now works on it. A finished one gets no holder,
// because its work would count for an officer who hasn't done it.
func (s *saving) markOrigin(ctx context.Context) (err error) {
	if s.id != nil && s.changes(s.c.AssignedField) {
		if s.from, err = s.origin(ctx, s.c, s.before); err != nil {
			return err
		}
	}
	v := s.from.View
	if v == nil || v.Edited || s.from.Field.Link.Marks == "" || s.collection(v).Done(v.Values) {
		return nil
	}
	c, values := s.collection(v), map[string]any{}
	if v.Values[c.StatusField] == c.Starts {
		values[c.StatusField] = s.from.Field.Link.Marks
	}
	for there, here := range map[string]string{c.AssignedField: s.c.AssignedField, c.Working().Department: s.w.Department} {
		if there != "" && v.Values[there] == nil && s.said[here] != nil {
			values[there] = s.said[here]
		}
	}
	if values, err = s.Desk.Follow(c, v.Values, values); err != nil {
		return err
	}
	s.others = append(s.others, engine.Change{Collection: c.ID, Record: &v.ID, Seen: v.Version, Values: values})
	origin := &saving{Office: s.Office, c: c, w: c.Working(), id: &v.ID, view: v, before: v.Values, said: values}
	if err := origin.receive(ctx); err != nil {
		return err
	}
	if err := origin.logEdit(ctx); err != nil || c.Numbering == nil || !origin.changes(c.Numbering.Entered) {
		return err
	}
	return origin.askForNumber(ctx)
}

// hide passes a record's new secrecy on to its tasks, which repeat its text, including those
// that this officer can't see.
func (s *saving) hide(ctx context.Context) error {
	after := s.after()
	if s.id == nil || !s.c.IsSecret(after) || s.c.IsSecret(s.before) && !s.changes(s.c.Secret.About) {
		return nil
	}
	below, err := s.hideFamily(ctx, s.c, *s.id, after)
	s.others = append(s.others, below...)
	return err
}

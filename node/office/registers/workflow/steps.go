package workflow

import (
	"cmp"
	"reflect"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/facts/steps"
	"github.com/vungxa/vungxa/node/records/facts/undo"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/derived"
)

// Steps returns the steps that this officer is offered for a record, and the next one among them. next is nil while it
// is somebody else's turn.
func (o *Office) Steps(v *engine.View) (mine []reception.Step, next *reception.Step, err error) {
	all, err := o.Desk.Steps(v)
	if err != nil || len(all) == 0 || o.awaitsChoice(v) {
		return nil, nil, err
	}
	t, err := o.turn(o.collection(v), v.Values, all)
	if err != nil {
		return nil, nil, err
	}
	var likely []reception.Step
	othersTurn := false
	for _, step := range all {
		if !t.exists(step.Move) {
			continue
		}
		if step.Assigns {
			step.Move = naming(step.Move, t.specialist.Name)
		}
		offered := t.offers(step.Move)
		if offered {
			mine = append(mine, step)
		}
		switch {
		case t.skips(step.Move):
		case offered && !othersTurn:
			likely = append(likely, step)
		case !offered && step.To != "" && len(likely) == 0:
			othersTurn = true
		}
	}
	if len(likely) > 0 && likely[0].Decides != "" {
		return mine, &likely[0], nil // a colleague is waiting, which comes before an apology
	}
	return mine, o.Desk.Likeliest(v, likely), nil
}

// naming returns a copy of a move whose label ends in an officer's name.
func naming(m *schema.Move, name string) *schema.Move {
	named := *m
	named.Label = node.Text{VI: m.Label.VI + " " + name, EN: m.Label.EN + " " + name}
	return &named
}

// turn is one officer's relation to one record, which decides the steps that she is offered.
type turn struct {
	*Office
	assigned   bool         // somebody who works here holds the record
	holds      bool         // the officer holds it, helps with it or stands in for its holder
	approves   bool         // see Office.Approves
	specialist auth.Officer // whose field of work an unassigned record belongs to, if anybody's
	toLeader   string       // the optional move that brings the record nearest to a leader's signature, if any
}

func (o *Office) turn(c *schema.Collection, values map[string]any, steps []reception.Step) (t turn, err error) {
	t.Office = o
	holder, assigned := o.officer(facts.Holder(c, values))
	assigned = assigned && !HolderLeft(o.Desk.Pack(), c, values)
	helpers := fields.List(c.Working().With).Get(values)
	t.assigned, t.holds = assigned, holder.ID == o.Me.ID || slices.Contains(helpers, o.Me.ID)
	if assigned && !t.holds {
		duties, err := o.duties()
		if err != nil {
			return t, err
		}
		t.holds = duties[holder.ID].StandIn == o.Me.ID
	}
	if slices.ContainsFunc(steps, func(s reception.Step) bool { return s.Approves }) {
		if t.approves, err = o.Approves(c, values); err != nil {
			return t, err
		}
	}
	for _, step := range steps {
		if step.Optional && c.Signed != nil && !o.decides() {
			t.toLeader = step.ID
		}
	}
	if slices.ContainsFunc(steps, func(s reception.Step) bool { return s.Assigns }) {
		t.specialist, err = o.specialist(c, values)
	}
	return t, err
}

// exists reports whether the office has the person that a move needs: a specialist to assign to, or a leader to ask.
func (t turn) exists(m *schema.Move) bool {
	if m.Assigns {
		return !t.assigned && t.specialist.ID != "" && t.specialist.ID != t.Me.ID
	}
	return m.Requests == "" || t.hasOtherLeader()
}

// offers reports whether a move is this officer's to take.
func (t turn) offers(m *schema.Move) bool {
	switch {
	case m.Approves && !t.approves, m.ForLeader() && !t.decides():
		return false
	case m.By == schema.ByHolder:
		return !t.assigned || t.holds
	}
	return true
}

// skips reports whether a move is never the next step, though the officer may choose it. A leader needn't ask another.
func (t turn) skips(m *schema.Move) bool {
	inCharge := t.assigned || t.specialist.ID != ""
	return m.Optional && !inCharge && m.ID != t.toLeader || m.Requests != "" && t.offers(m) && t.decides()
}

func (o *Office) hasOtherLeader() bool {
	return slices.ContainsFunc(o.Officers, func(other auth.Officer) bool {
		return other.ID != o.Me.ID && o.Desk.Pack().Oversees(other.Roles)
	})
}

// decides reports whether the officer takes a leader's steps: she is one, or the office has none.
func (o *Office) decides() bool {
	return o.Relays || o.Desk.Pack().Oversees(o.Me.Roles) || !o.hasOtherLeader()
}

// officer finds one of today's officers by sign-in name, or else by full name.
func (o *Office) officer(name string) (auth.Officer, bool) {
	i := slices.IndexFunc(o.Officers, func(other auth.Officer) bool { return other.ID == name })
	if i < 0 {
		i = slices.IndexFunc(o.Officers, func(other auth.Officer) bool { return same(name, other.Name) })
	}
	if i < 0 {
		return auth.Officer{}, false
	}
	return o.Officers[i], true
}

// duty is what an officer's record says about her work.
type duty struct {
	Fields  []string // codes of the list of fields of work
	StandIn string
}

// duties returns the officers' duties by sign-in name. They are kept, because each row of a list asks for them.
func (o *Office) duties() (map[string]duty, error) {
	const collection = "officers"
	return derived.Get(derived.Of(o.Engine), "duties", func() (map[string]duty, []derived.Source, error) {
		all := map[string]duty{}
		err := o.Engine.EachRecord(collection, func(_ crdt.RecordID, _ int64, values map[string]any) error {
			work := fields.List("LinhVuc").Get(values)
			all[fields.Text("TenDangNhap").Get(values)] = duty{work, fields.Text("NguoiThay").Get(values)}
			return nil
		})
		return all, []derived.Source{derived.Collection(collection)}, err
	})
}

// specialist returns the officer whose field of work a record belongs to, or the zero value. Among several, the officer
// who asks comes first, and a leader last.
func (o *Office) specialist(c *schema.Collection, values map[string]any) (found auth.Officer, err error) {
	duties, err := o.duties()
	pack := o.Desk.Pack()
	candidates := slices.DeleteFunc(slices.Clone(o.Officers), func(other auth.Officer) bool {
		return len(duties[other.ID].Fields) == 0 || !slices.Contains(pack.Rights(other.Roles), schema.Write)
	})
	if err != nil || len(candidates) == 0 {
		return found, err
	}
	field, err := o.fieldOfWork(c, values)
	for _, other := range candidates {
		if !slices.ContainsFunc(duties[other.ID].Fields, func(code string) bool { return o.covers(code, field) }) {
			continue
		}
		if other.ID == o.Me.ID && !pack.Oversees(other.Roles) {
			return other, err
		}
		if found.ID == "" || pack.Oversees(found.Roles) && !pack.Oversees(other.Roles) {
			found = other
		}
	}
	return found, err
}

// fieldsOfWork is the code list from which officers get their fields of work.
const fieldsOfWork = "LinhVuc"

// fieldOfWork returns the field of work that a record names, or else that of its procedure.
func (o *Office) fieldOfWork(c *schema.Collection, values map[string]any) (string, error) {
	for _, f := range c.Fields {
		if code := fields.Text(f.Name).Get(values); f.List == fieldsOfWork && code != "" {
			return code, nil
		}
	}
	if c.Clock == nil {
		return "", nil
	}
	procedure, err := o.Desk.Procedure(fields.Text(c.Clock.Procedure).Get(values))
	if procedure == nil {
		return "", err
	}
	return procedure.Field, err
}

// covers reports whether an officer's field of work includes another one. Offices word their own lists, so the words of
// one may stand within the other: "Tư pháp - Hộ tịch" covers "Hộ tịch", and "Cư trú" covers "Đăng ký, quản lý cư trú".
func (o *Office) covers(code, field string) bool {
	words := func(code string) string {
		if list := o.Desk.Pack().CodeLists[fieldsOfWork]; list != nil {
			item, _ := list.Item(code)
			code = cmp.Or(item.Label.VI, code)
		}
		return " " + strings.Join(fold.Words(code), " ") + " "
	}
	a, b := words(code), words(field)
	return field != "" && (strings.Contains(a, b) || strings.Contains(b, a))
}

var errLeadersStep = node.Errorf(node.Forbidden,
	"Bước này do lãnh đạo làm. Hãy chọn “Trình ký” hoặc “Xin gia hạn” để lãnh đạo duyệt.",
	"this step is a leader's; submit the record for signature, or ask for an extension")

// Move returns the values that the workflow move with this id writes into a record, including its line in the record's
// steps. said has the officer's input, and seen is the version that she looked at.
func (o *Office) Move(v *engine.View, seen, id string, said map[string]any) (map[string]any, error) {
	c := o.collection(v)
	m, known := c.Move(id)
	if known && m.ForLeader() && !o.decides() {
		return nil, errLeadersStep
	}
	if known && m.Requests != "" && !o.hasOtherLeader() {
		return nil, node.Errorf(node.Conflict,
			"Cơ quan không có lãnh đạo nào khác để duyệt, nên bạn tự làm bước tiếp theo.",
			"the office has no other leader to ask, so take the next step yourself")
	}
	if known {
		if err := o.checkStrictMove(c, m, v, seen); err != nil {
			return nil, err
		}
	}
	writes, err := o.Desk.Move(v, seen, id, o.Me.Name, said)
	if err != nil {
		return nil, err
	}
	if o.awaitsChoice(v) {
		return nil, errUndecided
	}
	step := steps.Step{AtMS: o.Desk.Now().UnixMilli(), Move: id, Officer: o.Me.Name, Note: noteOf(c, m, said)}
	if m.Clock == schema.ClockExtend && writes[c.KPI.Due] != nil {
		step.DueMS = *cmp.Or(c.Moment(c.KPI.Due, v.Values), new(int64))
	}
	if step.To, err = o.assign(c, m, v.Values, writes); err != nil {
		return nil, err
	}
	switch holder, held := writes[c.AssignedField], v.Values[c.AssignedField]; {
	case held == nil:
		finishes := c.KPI != nil && facts.Finishes(m, c.KPI.Resolved)
		if step.To == "" && !o.Relays && (holder != nil || finishes) {
			step.Taker = o.Me.ID
		}
	case holder != nil && holder != held:
		o.noteHandover(&step, c, v.Values, "")
	case step.To != "":
		step.From = o.holderID(c, v.Values)
	}
	for name, value := range writes {
		if !reflect.DeepEqual(value, v.Values[name]) { // a repeated request is no second step
			return writes, undo.Append(c, v, writes, step)
		}
	}
	return writes, nil
}

// assign adds to writes the officer to whom a move gives the record. It returns her name, unless she took it herself.
func (o *Office) assign(c *schema.Collection, m *schema.Move, before, writes map[string]any) (string, error) {
	if m.Assigns {
		specialist, err := o.specialist(c, before)
		if err != nil {
			return "", err
		}
		if specialist.ID == "" {
			return "", node.Errorf(node.Conflict, "Chưa có cán bộ nào phụ trách lĩnh vực này. Hãy chọn “Phân công”.",
				"no officer has this field of work; assign the record by name")
		}
		writes[c.AssignedField] = specialist.ID
	}
	if name := fields.Text(c.AssignedField).Get(writes); name != "" {
		to, _ := o.officer(name)
		return cmp.Or(to.Name, name), nil
	}
	unassigned := before[c.AssignedField] == nil || HolderLeft(o.Desk.Pack(), c, before)
	if m.Takes && c.AssignedField != "" && unassigned && !o.Relays {
		writes[c.AssignedField] = o.Me.ID
	}
	return "", nil
}

// noteOf returns the free text that an officer gave with a move: her reason or her remark.
func noteOf(c *schema.Collection, m *schema.Move, said map[string]any) string {
	for _, name := range m.Asks {
		if f, _ := c.Field(name); f.List == "" && (f.Type == schema.Text || f.Type == schema.Multiline) {
			return fields.Text(name).Get(said)
		}
	}
	return ""
}

package workflow

import (
	"cmp"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/facts/steps"
	"github.com/vungxa/vungxa/node/records/facts/undo"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// IsWork reports whether a register's records are given to an officer, and are open until she has finished them.
func IsWork(c *schema.Collection) bool {
	return c.AssignedField != "" && c.Work != nil && c.KeptBy == "" && (c.KPI != nil || c.Frozen != nil)
}

// IsOpenWork reports whether a record is work that isn't finished.
func IsOpenWork(c *schema.Collection, values map[string]any) bool {
	return IsWork(c) && !c.Done(values) && !c.IsFrozen(values)
}

// officerItems returns the items of the list from which a register's holders are chosen.
func officerItems(p *schema.Pack, c *schema.Collection) []schema.Item {
	if f, ok := c.Field(c.AssignedField); ok && p.CodeLists[f.List] != nil {
		return p.CodeLists[f.List].Items
	}
	return nil
}

// NamesOf returns what a register's records may hold for an officer: her sign-in name and, as in an imported list, her
// full name. The list of officers tells namesakes apart, so a full name that two of them share stands for neither.
func NamesOf(p *schema.Pack, c *schema.Collection, officer string) []string {
	for _, item := range officerItems(p, c) {
		if item.Code == officer {
			return []string{officer, item.Label.VI}
		}
	}
	return []string{officer}
}

// FormerOfficers returns the sign-in names and the full names of the officers who have left, or whose roles no
// longer let them open records.
func FormerOfficers(p *schema.Pack, c *schema.Collection) (names []string) {
	for _, item := range officerItems(p, c) {
		if item.Ended || item.NoWork {
			names = append(names, item.Code, item.Label.VI)
		}
	}
	return names
}

// HolderLeft reports whether a record is open work of one of the [FormerOfficers]. It then counts as unassigned.
func HolderLeft(p *schema.Pack, c *schema.Collection, values map[string]any) bool {
	isHolder := func(name string) bool { return same(facts.Holder(c, values), name) }
	return IsOpenWork(c, values) && slices.ContainsFunc(FormerOfficers(p, c), isHolder)
}

// Assign returns the values that give an open record to a colleague, including the line in its steps.
//
// Without a handover it takes the register's own move for that, if one is offered that needs no more than a name. A
// handover only changes the holder, because the work goes on from where it stands.
func (o *Office) Assign(v *engine.View, to auth.Officer, handover steps.Handover) (map[string]any, error) {
	c := o.collection(v)
	if err := o.checkAssignee(c, v, to); err != nil {
		return nil, err
	}
	writes := map[string]any{c.AssignedField: to.ID}
	offered, _, err := o.Steps(v)
	if err != nil {
		return nil, err
	}
	step := steps.Step{AtMS: o.Desk.Now().UnixMilli(), Move: undo.Assign, Officer: o.Me.Name, To: to.Name}
	o.noteHandover(&step, c, v.Values, handover)
	i := slices.IndexFunc(offered, func(s reception.Step) bool { return AssignsByName(c, s.Move) })
	if i >= 0 && step.Handover == "" {
		return o.Move(v, v.Version, offered[i].ID, writes)
	}
	return writes, undo.Append(c, v, writes, step)
}

// AssignsByName reports whether a move exists to give a record to the officer who is named with it.
func AssignsByName(c *schema.Collection, m *schema.Move) bool {
	asked := slices.Equal(m.Asks, []string{c.AssignedField})
	offered := len(m.Asks) == 0 && slices.Contains(m.Offers, c.AssignedField)
	return (asked || offered) && !m.Takes && !m.Approves && !m.ForLeader() && m.Clock == "" && m.Slip == ""
}

// checkAssignee refuses an assignment that changes nothing, or that would open a restricted record to one more officer.
// That takes a decision about the single record.
func (o *Office) checkAssignee(c *schema.Collection, v *engine.View, to auth.Officer) error {
	holder, _ := o.officer(fields.Text(c.AssignedField).Get(v.Values))
	switch {
	case o.awaitsChoice(v):
		return errUndecided
	case !IsOpenWork(c, v.Values):
		return node.Errorf(node.Conflict, "Việc này đã xong, không cần giao nữa.", "it is finished, and needs nobody")
	case holder.ID == to.ID:
		return node.Errorf(node.Conflict, "Việc này đã giao cho chính người đó.", "that officer has it already")
	case !ViewerOf(to, o.Officers).Sees(c, v.Values):
		return node.Errorf(node.Forbidden,
			"Việc này hạn chế người xem, và người nhận không được xem. Hãy mở ra và giao riêng.",
			"it is restricted, and that officer may not read it; open it and assign it by itself")
	}
	return nil
}

// noteHandover records in a step from whom it takes a record over, and why. Taking over from an officer who has left,
// or who may no longer open it, is always a handover.
func (o *Office) noteHandover(step *steps.Step, c *schema.Collection, before map[string]any, why steps.Handover) {
	holder := o.holderID(c, map[string]any{c.AssignedField: facts.Holder(c, before)})
	if step.From = o.holderID(c, before); step.From == "" && holder == "" { // A list's officer isn't assigned.
		return
	}
	if step.Handover = why; HolderLeft(o.Desk.Pack(), c, before) {
		step.Handover = steps.Left
		if _, present := o.officer(holder); present {
			step.Handover = steps.Away
		}
	}
}

// holderID returns the sign-in name of a record's assigned officer if she is known, or else what the record says.
func (o *Office) holderID(c *schema.Collection, values map[string]any) string {
	holder := fields.Text(c.AssignedField).Get(values)
	if holder == "" {
		return ""
	}
	present, _ := o.officer(holder)
	return cmp.Or(present.ID, codeOf(o.Desk.Pack(), c, c.AssignedField, holder))
}

package facts

import (
	"cmp"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/schema"
)

// ShownStatus is a status as rows show it, filters find it and exports write it.
type ShownStatus struct {
	Code  string
	Label node.Text
}

var (
	extendedStatus = ShownStatus{"_extended", node.Text{VI: "Đã gia hạn", EN: "Extended"}}
	waitingLabel   = node.Text{VI: "Chờ giấy tờ", EN: "Waits for papers"}
)

// DerivedStatuses returns the statuses that a register's rows may show in place of the stored one. A wait for papers
// has the code of its stored status, and the other codes begin with an underscore.
func DerivedStatuses(c *schema.Collection) (all []ShownStatus) {
	if c.KPI == nil || c.StatusField == "" {
		return nil
	}
	for _, m := range c.Moves {
		if f, ok := c.Field(m.Requests); ok {
			all = append(all, requestStatus(f))
		} else if m.Clock == schema.ClockPause {
			all = append(all, ShownStatus{m.To, waitingLabel})
		}
	}
	if c.FirstDueField() != "" {
		all = append(all, extendedStatus)
	}
	return all
}

func requestStatus(f *schema.Field) ShownStatus { return ShownStatus{"_" + f.Name, f.Label} }

// DerivedStatus returns which of the [DerivedStatuses] a record shows. ok is false if it shows its stored status.
func DerivedStatus(c *schema.Collection, values map[string]any) (_ ShownStatus, ok bool) {
	if c.KPI == nil || c.StatusField == "" {
		return ShownStatus{}, false
	}
	stored, _ := values[c.StatusField].(string)
	pausing := c.Pausing()
	switch state, pending := Stored(c, values), c.Pending(values); {
	case slices.Contains(pausing, stored):
		return ShownStatus{stored, waitingLabel}, true
	case state.Phase == Waiting && len(pausing) > 0:
		return ShownStatus{pausing[0], waitingLabel}, true
	case len(pending) > 0:
		return requestStatus(pending[0]), true
	case state.Open() && state.Extended != nil && !slices.Contains(c.Working().Approval, stored):
		return extendedStatus, true
	}
	return ShownStatus{}, false
}

// StatusOf returns the status that a record shows. ok is false if it has none.
func StatusOf(p *schema.Pack, c *schema.Collection, values map[string]any) (_ ShownStatus, ok bool) {
	if derived, ok := DerivedStatus(c, values); ok {
		return derived, true
	}
	f, ok := c.Field(c.StatusField)
	if !ok || p.CodeLists[f.List] == nil {
		return ShownStatus{}, false
	}
	stored, _ := values[f.Name].(string)
	item, ok := p.CodeLists[f.List].Item(stored)
	return ShownStatus{item.Code, item.Label}, ok
}

// Subject returns the name of the person whom a dossier is about, such as the child or the dead, and otherwise that of
// its applicant. unnamed reports that its procedure asks for such a name, and it is missing. The name is empty in a
// register whose records answer no questions.
func Subject(p *schema.Pack, c *schema.Collection, values map[string]any) (name string, unnamed bool) {
	if c.Answers == nil {
		return "", false
	}
	asked, _ := p.Successors.AsAsked(c, values)
	for _, q := range c.Questions(asked) {
		if slices.Contains(c.Answers.Subjects, q.Field) {
			answer, _ := values[q.Field].(string)
			if name = strings.TrimSpace(answer); schema.IsNone(name) {
				name = ""
			}
			unnamed = name == ""
			break
		}
	}
	applicant, _ := values[c.Person.Name].(string)
	return cmp.Or(name, applicant), unnamed
}

package lists

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
)

// coverage is what a list speaks for: some hamlets, and in them some groups. A group is a kind of payment, or a class
// in one year. A row without a hamlet or a group counts as answerNone.
type coverage struct{ hamlets, groups []string }

// storedCopy is a list that was imported before.
type storedCopy struct {
	households.Copy
	coverage
}

func (p *planner) groupName(group string) string {
	if p.kind == households.PovertyList {
		return households.ClassGroup(p.preview.Year, households.Class(group))
	}
	return cmp.Or(group, answerNone)
}

// includes reports whether a list speaks for a hamlet and a group. A hamlet includes those that were merged into it.
func (p *planner) includes(c coverage, hamlet, group string) bool {
	return slices.Contains(c.groups, p.groupName(group)) &&
		(slices.Contains(c.hamlets, cmp.Or(hamlet, answerNone)) || slices.Contains(c.hamlets, p.successor(hamlet)))
}

func (p *planner) dayOf(ms int64) string {
	return time.UnixMilli(ms).In(p.pack.Zone()).Format(time.DateOnly)
}

// compareWithCopies finds an earlier import of this list, and refuses the rows for which a newer list was imported.
func (p *planner) compareWithCopies() error {
	var copies []*storedCopy
	c, _ := p.pack.Collection(households.Copies)
	err := p.engine.EachHeld(c, p.scope, func(held engine.Held) {
		stored := &storedCopy{Copy: households.CopyOf(held.ID, held.Values)}
		stored.hamlets = strings.Split(fields.Text(households.FieldCoveredHamlets).Get(held.Values), "\n")
		stored.groups = fields.List(households.FieldCoveredGroups).Get(held.Values)
		if held.ID == p.copyID() && !held.Deleted {
			p.earlier, p.preview.Source, p.preview.Date = stored, stored.Source, stored.Date
			p.date = cmp.Or(p.choices.Date, stored.Date)
		} else if stored.Kind == p.kind && !held.Deleted {
			copies = append(copies, stored)
		}
	})
	copies = slices.DeleteFunc(copies, func(c *storedCopy) bool { return c.Date <= p.date })
	var older *node.Text
	for r := range p.accepted {
		for _, newer := range copies {
			if p.includes(newer.coverage, r.hamlet, r.group) {
				older = new(node.Textf("Đã nhập danh sách mới hơn, ngày %s. Danh sách cũ không thay được danh sách mới.",
					"A newer list was imported, of %s. An older list can't replace it.", households.ShowDay(newer.Date)))
				r.refuse(older)
			}
		}
	}
	hamlets, groups := map[string]bool{}, map[string]bool{}
	for r := range p.accepted {
		if p.speaksFor(r) {
			hamlets[cmp.Or(r.hamlet, answerNone)], groups[p.groupName(r.group)] = true, true
		}
	}
	if len(hamlets) == 0 {
		p.preview.Problem = cmp.Or(p.preview.Problem, older)
	}
	if p.choices.Absent != absentStay {
		p.covers = coverage{slices.Sorted(maps.Keys(hamlets)), slices.Sorted(maps.Keys(groups))}
	}
	return err
}

// The values of [ListChoices.Absent].
const (
	absentGone = "gone"
	absentStay = "stay"
)

// listed is a stored record that the list speaks for, and whether it has it.
type listed struct {
	*record
	found bool
}

// fewAbsent may be missing from a hamlet of any size without making the list look partial.
const fewAbsent = 5

// absent returns the records that the list lacks. It leaves out the namesakes of rows that couldn't be read or placed,
// and the hamlets of which the list seems to have only a part.
func (p *planner) absent(expected []listed) (gone []*record) {
	unread := map[string]bool{}
	for _, f := range p.families {
		for _, r := range f.rows {
			unread[r.key] = unread[r.key] || r.unmatched || r.refusal != nil && !r.crossedOut
		}
	}
	all, lacking := map[string]int{}, map[string]int{}
	for _, s := range expected {
		if all[s.hamlet]++; !s.found && !unread[s.key] {
			lacking[s.hamlet]++
			gone = append(gone, s.record)
		}
	}
	var partial []string
	gone = slices.DeleteFunc(gone, func(s *record) bool {
		stays := lacking[s.hamlet] > fewAbsent && 2*lacking[s.hamlet] > all[s.hamlet] && p.choices.Absent != absentGone
		if name := cmp.Or(p.hamletName(s.hamlet), "?"); stays && !slices.Contains(partial, name) {
			partial = append(partial, name)
		}
		return stays
	})
	if slices.Sort(partial); len(partial) > 0 {
		p.preview.Notes = append(p.preview.Notes, node.Textf(
			"Danh sách thiếu hơn một nửa số đã có ở %s, nên coi là chưa đầy đủ: ở đó không ai bị ghi là không còn.",
			"The list lacks more than half of those recorded in %s. It counts as partial, so nobody there is gone.",
			strings.Join(partial, ", ")))
	}
	return gone
}

// copyChange returns the change that records the list itself. An import that goes on keeps the counts of its start.
func (p *planner) copyChange(source string) engine.Change {
	n := p.preview.Counts
	list := households.Copy{Kind: p.kind, Source: source, Date: p.date, Households: n.Households, People: n.People}
	if p.earlier == nil {
		list.New, list.Changed, list.Gone = n.New, n.Changed, n.Gone
	}
	change := households.Create(p.listKey, list)
	if len(p.covers.hamlets) > 0 {
		change.Values[households.FieldCoveredHamlets] = strings.Join(p.covers.hamlets, "\n")
		change.Values[households.FieldCoveredGroups] = p.covers.groups
	}
	if len(p.stillPaid) > 0 {
		change.Values[households.FieldPaidRows] = households.PaidRows(p.stillPaid)
	}
	return change
}

// isImported reports whether nothing is left to do.
func (p *planner) isImported() bool {
	return len(p.saves) == 0 && p.earlier != nil && p.earlier.ImportedMS != 0 && p.earlier.Date == p.date
}

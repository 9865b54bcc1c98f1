package lists

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"hash"
	"maps"
	"slices"
	"strconv"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/office/people/duplicates"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// maxLines is how many lines of each outcome a preview has.
const maxLines = 1000

// planner compares a list with the registers.
type planner struct {
	*reader
	engine  *engine.Engine
	scope   crdt.Scope
	merged  *duplicates.Groups
	choices ListChoices
	taken   map[string]bool
	kept    map[string]*storedRecords // from earlier plans, by collection; may be nil

	listKey  string // of the list's copy, and the beginning of its records' keys
	date     string
	families []*family
	covers   coverage
	earlier  *storedCopy // nil unless this list was imported before

	households, residents *register
	stillPaid             []households.ID // the stored payments that run in this list's month, and that it has

	preview ListPreview
	sum     hash.Hash // of all lines
	// saves make the changes when they are needed, because one step saves only some.
	saves []func() engine.Change
}

// accepted yields the rows that weren't refused.
func (p *planner) accepted(yield func(*row) bool) {
	for _, f := range p.families {
		for _, r := range f.rows {
			if r.refusal == nil && !yield(r) {
				return
			}
		}
	}
}

// speaksFor reports whether an accepted row counts among the list's people. The dead aren't residents, so a list of
// only them says nothing about who else lives in their hamlets.
func (p *planner) speaksFor(r *row) bool { return r.death == "" || p.kind != households.ResidentList }

func (p *planner) copyID() households.ID {
	return households.IDOf(p.scope, households.Copies, p.listKey)
}

// idOf returns the ID of the record that a row creates.
func (p *planner) idOf(collection string, r *row) households.ID {
	return households.IDOf(p.scope, collection, households.RowKey(p.listKey, r.position))
}

// create plans a row's new record, and returns its ID. It avoids the key of a record that was deleted.
func (p *planner) create(in *register, r *row, value households.Record) households.ID {
	key := households.RowKey(p.listKey, r.position)
	for in.byID[households.IDOf(p.scope, in.collection, key)] != nil {
		key += "+"
	}
	p.saves = append(p.saves, func() engine.Change { return households.Create(key, value) })
	return households.IDOf(p.scope, in.collection, key)
}

func (p *planner) hamletName(code string) string { return households.HamletName(p.pack, code) }

func (p *planner) lineOf(r *row) ComparedLine {
	line := ComparedLine{
		Sheet: r.sheet, Row: r.line, Name: r.name, Born: string(r.born), Hamlet: p.hamletName(r.hamlet),
	}
	if r.family.head != r {
		line.Head = r.family.head.name
	}
	return line
}

func (p *planner) lineOfRecord(s *record) ComparedLine {
	line := ComparedLine{Name: s.name, Born: string(s.born), Hamlet: p.hamletName(s.hamlet)}
	if p.households != nil && !s.isHead && p.households.byID[s.household] != nil {
		line.Head = p.households.byID[s.household].name
	}
	return line
}

// report counts a line, and shows it unless there are too many.
func (p *planner) report(outcome string, line ComparedLine, why *node.Text) {
	c := &p.preview.Counts
	count := map[string]*int{
		outcomeNew: &c.New, outcomeChanged: &c.Changed, outcomeGone: &c.Gone,
		outcomeHeld: &c.Held, outcomeRefused: &c.Refused, outcomeNoted: &c.Noted,
		outcomeDied: &c.Died, outcomeUnmatched: &c.Unmatched, outcomeDoubtful: &c.Doubtful,
	}[outcome]
	line.Outcome, line.Reason = outcome, why
	if *count++; *count <= maxLines {
		p.preview.Lines = append(p.preview.Lines, line)
	}
	fmt.Fprintln(p.sum, outcome, line.Row, line.Name, line.Born, line.Changes)
}

// hold reports a line on which the office knows better, and returns whether the officer takes the list's side.
func (p *planner) hold(id string, line ComparedLine, why node.Text) bool {
	line.Take = id
	p.report(outcomeHeld, line, &why)
	return p.taken[id]
}

var writtenByOfficer = node.Textf("Cán bộ đã ghi khác với danh sách.", "An officer has recorded something else.")

// update plans the change of a record, and returns the differences that it applies. It holds back the fields that an
// officer wrote, and never writes one that was erased.
func (p *planner) update(s *record, after households.Record, line ComparedLine) (applied []ListDifference) {
	change := households.Update(s.value, after)
	maps.DeleteFunc(change.Values, func(field string, _ any) bool { return slices.Contains(s.erased, field) })
	byHand := maps.Clone(change.Values)
	maps.DeleteFunc(byHand, func(field string, _ any) bool { return !s.isByHand(field) })
	if line.Changes = p.differences(s, change.Collection, byHand); len(byHand) > 0 {
		if !p.hold(s.id.String(), line, writtenByOfficer) {
			maps.DeleteFunc(change.Values, func(field string, _ any) bool { return s.isByHand(field) })
		}
	}
	return p.write(s, change)
}

// write plans a change as it is, and returns its differences.
func (p *planner) write(s *record, change engine.Change) []ListDifference {
	if len(change.Values) == 0 {
		return nil
	}
	differences := p.differences(s, change.Collection, change.Values)
	change.Values["BanSao"] = p.copyID().String()
	p.saves = append(p.saves, func() engine.Change { return change })
	return differences
}

// reportUpdate is like update, and counts the row as changed or unchanged.
func (p *planner) reportUpdate(s *record, after households.Record, line ComparedLine) {
	held := p.preview.Counts.Held
	if line.Changes = p.update(s, after, line); len(line.Changes) > 0 {
		p.report(outcomeChanged, line, nil)
	} else if held == p.preview.Counts.Held {
		p.preview.Counts.Unchanged++
	}
}

func (p *planner) differences(s *record, collection string, values map[string]any) (all []ListDifference) {
	if len(values) == 0 {
		return nil
	}
	c, _ := p.pack.Collection(collection)
	before := households.Create("", s.value).Values
	for _, f := range c.Fields {
		after, differs := values[f.Name]
		// A year that gives way to a whole date is shown as the date's old value, and not as a loss.
		refined := values["NgaySinh"] != nil && before["NamSinh"] != nil
		switch {
		case !differs, refined && f.Name == "NamSinh":
		case refined && f.Name == "NgaySinh":
			all = append(all, p.difference(f, before["NamSinh"], after))
		default:
			all = append(all, p.difference(f, before[f.Name], after))
		}
	}
	return all
}

func (p *planner) difference(f *schema.Field, before, after any) ListDifference {
	return ListDifference{Field: f.Label, Before: p.show(f, before), After: p.show(f, after)}
}

func (p *planner) show(f *schema.Field, value any) node.Text {
	text, _ := value.(string)
	if n, isNumber := value.(int64); isNumber {
		text = strconv.FormatInt(n, 10)
	}
	switch {
	case f.Type == schema.Date:
		text = households.ShowDay(text)
	case f.Type == schema.Code:
		if item, ok := p.pack.CodeLists[f.List].Item(text); ok {
			return item.Label
		}
	case f.Name == households.FieldHousehold && text != "":
		if id, err := crdt.ParseRecordID(text); err == nil && p.households.byID[id] != nil {
			return node.Textf("hộ %s", "that of %s", p.households.byID[id].name)
		}
		return node.Textf("hộ mới", "a new one")
	}
	return node.Text{VI: text, EN: text}
}

// updated returns what is known of a stored person after a row. An empty cell takes nothing away, and neither does a
// name without accents or with its words divided otherwise, a year in place of its date, or an old identity number in
// place of a new one.
func (p *planner) updated(old person, r *row) person {
	hasAccents := r.name != names.Capitalised(fold.Text(r.name))
	if r.key != old.key || hasAccents && !names.SameWithAccents(r.name, old.name) {
		old.name = r.name
	}
	if r.born != "" && string(r.born) != old.born.Year() {
		old.born = r.born
	}
	if len(r.number) >= len(old.number) {
		old.number = r.number
	}
	if r.hamlet != "" && r.hamletToday != old.hamletToday {
		old.hamlet = r.hamlet
	}
	old.sex = cmp.Or(r.sex, old.sex)
	return old
}

// admits reports whether a row without a live record gets a new one. Nothing is kept by which an erased person could
// be recognised in another list, so the officer decides about everybody who might be her.
func (p *planner) admits(in *register, r *row) (isAdmitted bool) {
	defer func() {
		if !isAdmitted {
			p.omit(r)
		}
	}()
	line, id := p.lineOf(r), "row/"+strconv.Itoa(r.position)
	if own := in.byID[p.idOf(in.collection, r)]; own != nil && own.isErased() {
		p.refuseErased(r)
		return false
	} else if own != nil || len(in.deleted.like(&r.person)) > 0 {
		return p.hold(id, line, node.Textf("Người này đã bị xóa khỏi sổ.", "This person was deleted from the register."))
	}
	for _, s := range in.erased {
		if !s.matched && !differ(r.hamletToday, s.hamletToday) && string(r.born) <= p.dayOf(s.madeMS) {
			return p.hold(id, line, node.Textf(
				"Thôn này có người đã được xóa dữ liệu vĩnh viễn. Chỉ nhập nếu đây là người khác.",
				"The data of somebody in this hamlet were erased for good. Take this row only if it is somebody else."))
		}
	}
	return true
}

func (p *planner) refuseErased(r *row) {
	p.report(outcomeRefused, ComparedLine{Sheet: r.sheet, Row: r.line},
		new(node.Textf("Dữ liệu của người này đã được xóa vĩnh viễn.", "This person's data were erased for good.")))
}

// plan fills in the preview and the saves.
func (p *planner) plan() (err error) {
	p.sum = sha256.New()
	p.families, p.preview.Problem = p.readFamilies()
	if p.preview.Problem != nil {
		return nil
	}
	if p.preview.Problem = p.checkWords(); len(p.words) > maxWords {
		return nil
	}
	p.holdDoubtfulRows()
	if err := p.compareWithCopies(); err != nil {
		return err
	}
	switch p.kind {
	case households.PovertyList:
		err = p.planPoverty()
	case households.PaymentList:
		err = p.planPayments()
	default:
		err = p.planResidents()
	}
	p.reportRows()
	p.preview.Plan = fmt.Sprintf("%.12x", p.sum.Sum(nil))
	return err
}

// accountForFile compares the file's totals with the rows that are accepted, and shows how it was read.
func (p *planner) accountForFile() {
	for _, f := range p.families {
		for _, r := range f.rows {
			if r.refusal != nil {
				p.omit(r)
			}
		}
	}
	summary, view := p.account.Summary(), &p.preview
	if view.Notes, view.Account = append(summary.Warnings, view.Notes...), summary.Notes(); p.choices.Sheets != nil {
		view.Layout = p.account.Layout()
	}
}

// omit notes that nothing is stored for a row.
func (p *planner) omit(r *row) { p.account.Sheet(r.sheet).Omit(r.line) }

// holdDoubtfulRows sets aside the rows of people who may have died or left, unless the officer takes them. Such a row
// changes nothing: it adds nobody, and doesn't make its person count as missing from the list.
func (p *planner) holdDoubtfulRows() {
	for r := range p.accepted {
		if r.doubt == nil {
			continue
		}
		line := p.lineOf(r)
		line.Take = "doubt/" + strconv.Itoa(r.position)
		if p.report(outcomeDoubtful, line, r.doubt); !p.taken[line.Take] {
			r.refuse(r.doubt)
		}
	}
}

// checkWords shows the list's words, and plans the hamlets that the officer adds.
func (p *planner) checkWords() (problem *node.Text) {
	if len(p.words) > maxWords {
		return new(node.Textf("Cột thôn hoặc cột phân loại có quá nhiều giá trị khác nhau. Hãy xem lại ý nghĩa các cột.",
			"The column of hamlets or of kinds has too many different values. Check what the columns mean."))
	}
	for _, w := range p.words {
		p.preview.Words = append(p.preview.Words, *w)
		if w.Answer == "" {
			problem = new(node.Textf("Hãy cho biết các từ dưới đây nghĩa là gì.", "Say what the words below mean."))
		}
		if w.Answer == answerAdd && p.firstSpelling(w.Word) == w.Word && p.knownHamlet(w.Word) == "" {
			p.saves = append(p.saves, func() engine.Change {
				values := map[string]any{"Ten": w.Word}
				return engine.Change{Collection: "hamlets", Key: "list/" + w.Word, Values: values}
			})
		}
	}
	return problem
}

// reportRows counts the list, and reports its refused and its doubtful rows.
func (p *planner) reportRows() {
	counts := &p.preview.Counts
	for _, f := range p.families {
		before := counts.People
		for _, r := range f.rows {
			if r.refusal != nil && r.refusal == r.doubt {
				continue // It was reported as doubtful.
			}
			if r.refusal != nil {
				p.report(outcomeRefused, p.lineOf(r), r.refusal)
				if r.death != "" && !r.crossedOut { // It can't be recorded from this row, but must be seen.
					p.report(outcomeDied, p.lineOf(r), r.deathReason())
				}
				continue
			}
			if p.speaksFor(r) {
				counts.People++
			}
			if r.death == "" && r.mention != "" {
				p.report(outcomeNoted, p.lineOf(r), r.mentionReason())
			}
			for _, remark := range r.remarks {
				p.report(outcomeNoted, p.lineOf(r), &remark)
			}
		}
		if counts.People > before && p.kind != households.PaymentList {
			counts.Households++
		}
	}
	hasAccepted := func(f *family) bool { return f.firstAccepted() != nil }
	if !slices.ContainsFunc(p.families, hasAccepted) && p.preview.Problem == nil {
		p.preview.Problem = new(node.Textf("Không có dòng nào nhập được.", "No row can be imported."))
	}
}

package reports

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/records/engine"
)

// This file takes a person's words out of answers. One field has all of an answer's cells, so it is written again with
// a star for each of her words, and an order erases its earlier values. Figures and other people's words stay.

// The fields of an answer that have its report's ID and its cells.
var (
	AnswerReport = answers.Report.Name()
	AnswerCells  = answers.Cells.Name()
)

// AnswerCollections returns the collections of an office's answers.
func AnswerCollections() []string { return []string{answersCollection, ownAnswers} }

// DecodeCells reads a value of [AnswerCells].
func DecodeCells(items []string) (form.Values, error) { return form.Decode(joined(items)) }

// EncodeCells returns a value for [AnswerCells].
func EncodeCells(cells form.Values) []string { return chunks(cells.Encode()) }

// MayBeErased reports whether a value of [AnswerCells] has a star.
func MayBeErased(items []string) bool {
	return slices.ContainsFunc(items, func(item string) bool { return strings.Contains(item, "*") })
}

func ifErased(items []string) string {
	if MayBeErased(items) {
		return joined(items)
	}
	return ""
}

var (
	cellWord   = lazyregexp.New(`[\pL\pM\pN*]+`)
	erasedWord = lazyregexp.New(`^\*([a-z]{3})?$`)
)

// Phrase is some words of a cell. A star counts as a word, so an erasure moves no other phrase.
type Phrase struct {
	Cell     form.Ref
	From, To int // the first word, and the one after the last
}

// Phrases returns the places at which a cell has a name or a number.
func Phrases(cell form.Ref, text, wanted string) (all []Phrase) {
	if !names.Mentions(text, wanted) {
		return nil
	}
	words, from := cellWord.FindAllStringIndex(text, -1), 0
	has := func(from, to int) bool {
		return from < to && names.Mentions(text[words[from][0]:words[to-1][1]], wanted)
	}
	for to := 1; to <= len(words); to++ {
		if from = max(from, to-len(wanted)); has(from, to) {
			for has(from+1, to) {
				from++
			}
			all, from = append(all, Phrase{cell, from, to}), to
		}
	}
	return all
}

// In returns the phrase's words in its cell's text, or "" if they are erased or aren't there.
func (p Phrase) In(text string) string {
	words := cellWord.FindAllStringIndex(text, -1)
	isLeft := func(at []int) bool { return !erasedWord.MatchString(text[at[0]:at[1]]) }
	if p.From < 0 || p.From >= p.To || p.To > len(words) || !slices.ContainsFunc(words[p.From:p.To], isLeft) {
		return ""
	}
	return text[words[p.From][0]:words[p.To-1][1]]
}

// Erase returns its cell's text without the phrase. Rows of a list are told apart by their names, so the last star
// gets three letters from a tag, which must not follow from her words.
func (p Phrase) Erase(text string, tag [3]byte) string {
	if p.In(text) == "" {
		return text
	}
	i := 0
	return cellWord.ReplaceAllStringFunc(text, func(word string) string {
		switch i++; {
		case i == p.To:
			return string([]byte{'*', 'a' + tag[0]%26, 'a' + tag[1]%26, 'a' + tag[2]%26})
		case i > p.From && i < p.To:
			return "*"
		}
		return word
	})
}

// RowKey is the same for texts that name the same row of a list.
func RowKey(text string) string { return nameKey(text) }

// Namesakes counts the cells of a column that have the text of one of them.
func Namesakes(cells form.Values, of form.Ref) (n int) {
	key := nameKey(cells[of])
	for cell, text := range cells {
		if cell.Sheet == of.Sheet && cell.Col == of.Col && nameKey(text) == key {
			n++
		}
	}
	return n
}

// Repeating returns the cell of another answer to a report that repeats a cell. In a list that is in the row which the
// merge takes for the same, wherever it stands. There is none if a namesake has come or gone, since it may be hers.
func (d *Desk) Repeating(
	ctx context.Context, id string, cell form.Ref, of, other form.Values,
) (at form.Ref, found bool, err error) {
	var f *form.Form
	r, err := d.find(id)
	if err == nil {
		f, err = d.form(ctx, r)
	}
	if code := node.CodeOf(err); err != nil && code != node.NotFound && code != node.Invalid {
		return at, false, err
	}
	at = cell
	if err == nil { // Without its form, a report merges nothing.
		for key, in := range cellsOf(f, of) {
			if in.Ref != cell {
				continue
			}
			if same := cellsOf(f, other)[key]; same != nil && nameKey(other[same.Ref]) == nameKey(of[cell]) {
				at = same.Ref
			}
		}
	}
	return at, nameKey(other[at]) == nameKey(of[cell]) && Namesakes(other, at) == Namesakes(of, cell), nil
}

// JoinErased returns the first version of an answer's cells without the words that any version has lost.
func JoinErased(versions []form.Values) form.Values {
	cells := form.Values{}
	for cell, text := range versions[0] {
		for _, v := range versions[1:] {
			words, i := cellWord.FindAllString(v[cell], -1), -1
			text = cellWord.ReplaceAllStringFunc(text, func(word string) string {
				if i++; i < len(words) && erasedWord.MatchString(words[i]) && !erasedWord.MatchString(word) {
					return words[i]
				}
				return word
			})
		}
		cells[cell] = text
	}
	return cells
}

// LeftPhrases returns the phrases that one version of an answer's cells has lost, and another still has.
func LeftPhrases(versions []form.Values) (left []Phrase) {
	for cell, text := range JoinErased(versions) {
		from := 0
		for i, word := range cellWord.FindAllString(text, -1) {
			if word == "*" {
				continue
			}
			p := Phrase{cell, from, i + 1}
			isLeft := func(v form.Values) bool { return p.In(v[cell]) != "" }
			if from = i + 1; erasedWord.MatchString(word) && slices.ContainsFunc(versions, isLeft) {
				left = append(left, p)
			}
		}
	}
	return left
}

// isErasedAs reports whether an erasure may have made one text of another.
func isErasedAs(text, erased string) bool {
	fits := func(word, now string) bool { return word == now || erasedWord.MatchString(now) }
	return text != erased && cellWord.ReplaceAllString(text, "*") == cellWord.ReplaceAllString(erased, "*") &&
		slices.EqualFunc(cellWord.FindAllString(text, -1), cellWord.FindAllString(erased, -1), fits)
}

// doubledRows returns the name cells of a list's erased rows that another machine may have listed too, before it knew
// them. Nothing may tie the two once the name is gone, so both count until an officer sends them, or only one.
func (m *merged) doubledRows() (doubled []*mergedCell) {
	names := filter(m.cells, func(c *mergedCell) bool {
		return c.key.row.table != nil && c.ref.Col == c.key.row.table.NameColumn && m.byRef[c.ref] == c
	})
	for _, c := range filter(names, func(c *mergedCell) bool { return strings.Contains(m.values[c.ref], "*") }) {
		if slices.ContainsFunc(names, func(other *mergedCell) bool {
			hasBoth := func(v *revision) bool { return v.value(c.key) != "" && v.value(other.key) != "" }
			return other.key.row.table == c.key.row.table && !slices.ContainsFunc(m.history, hasBoth) &&
				isErasedAs(nameKey(m.values[other.ref]), nameKey(m.values[c.ref]))
		}) {
			doubled = append(doubled, c)
		}
	}
	return doubled
}

// setDoubledRows points out only the erased rows, since the other row would tell whose they were.
func (p *ReportPage) setDoubledRows(m *merged) {
	doubled := m.doubledRows()
	for _, c := range doubled {
		p.Findings = append(p.Findings, ReportFinding{c.ref.String(), m.values[c.ref], ReportText{
			VI: "dòng đã xóa tên này có thể trùng với một dòng do máy khác ghi; nếu trùng, hãy bỏ dòng kia",
			EN: "another machine may have listed this erased row too; if so, remove the other row",
		}})
	}
	if len(doubled) > 0 {
		p.Footnotes = append(p.Footnotes, fmt.Sprintf("Số liệu gồm %d dòng đã xóa tên có thể bị tính trùng.", len(doubled)))
	}
}

// followAnswers takes the words that orders have erased from answers out of this machine's drafts too.
func (d *Desk) followAnswers(ctx context.Context, ordered map[crdt.RecordID]bool) error {
	for id, forGood := range ordered {
		for _, collection := range AnswerCollections() {
			if _, known := d.Pack().Collection(collection); forGood || !known {
				continue
			}
			v, err := d.Engine.Get(ctx, collection, id)
			if err == nil {
				err = d.eraseInDraft(collection, v.Values)
			}
			if err != nil && node.CodeOf(err) != node.NotFound {
				return err
			}
		}
	}
	return nil
}

// eraseInDraft keeps what was typed since the answer was sent, and what another answer still says.
func (d *Desk) eraseInDraft(collection string, answer map[string]any) error {
	id := answers.Report.Get(answer)
	stored, _, err := d.Engine.Draft(draftOwner, id)
	if err != nil || stored == nil {
		return err
	}
	var k draft
	if err := json.Unmarshal(stored, &k); err != nil {
		return err
	}
	erased, err := DecodeCells(answers.Cells.Get(answer))
	if err != nil {
		return err
	}
	var sent []form.Values
	err = d.only(id).EachPlaced(collection, func(a engine.Placed) error {
		cells, _ := DecodeCells(answers.Cells.Get(a.Values)) // One that can't be read says nothing.
		sent = append(sent, cells)
		return nil
	})
	changed := false
	for cell, now := range erased {
		isGone := func(text string) bool {
			return isErasedAs(text, now) && !slices.ContainsFunc(sent, func(v form.Values) bool { return v[cell] == text })
		}
		if (k.SentAs != 0 || k.Typed[cell] == k.Over[cell]) && isGone(k.Typed[cell]) {
			k.Typed[cell], changed = now, true
		}
		if isGone(k.Over[cell]) {
			k.Over[cell], changed = now, true
		}
	}
	if err != nil || !changed {
		return err
	}
	if stored, err = json.Marshal(k); err != nil {
		return err
	}
	return d.Engine.PutDraft(draftOwner, id, stored)
}

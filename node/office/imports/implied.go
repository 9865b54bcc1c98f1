package imports

import (
	"fmt"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/records/schema"
)

// impliedColumn is what a list says by its layout alone: the group that a row stands in, or the sex under which a
// birth is written. Its letter is a name that no column of a sheet has.
type impliedColumn struct {
	Proposal
	label   string   // for a new register's field
	choices []string // all of its possible values, if they are known
	textOf  func(listrows.Row) string

	cell    *cell // nil unless it goes into a field
	isNamed bool  // the register was made with it
}

const maxGroupLevels = 3

var birthGroup = lazyregexp.New(`\b(?:ngay|nam) sinh\b|^sinh (?:ngay|nam)\b`)

// impliedColumns returns those that a table may have. Only its rows show which of them say anything.
func (t *table) impliedColumns() (all []*impliedColumn) {
	add := func(letter, label, source string, choices []string, textOf func(listrows.Row) string) {
		p := Proposal{Letter: letter, Heading: label + " (" + source + ")"}
		all = append(all, &impliedColumn{Proposal: p, label: label, choices: choices, textOf: textOf})
	}
	for level := range maxGroupLevels {
		label := strings.TrimSuffix(fmt.Sprint("Nhóm ", level+1), " 1")
		add(fmt.Sprint("+", level+1), label, "theo đề mục", nil, func(row listrows.Row) string {
			if level >= len(row.Groups) {
				return ""
			}
			return row.Groups[level]
		})
	}
	birthOf := func(sex string) int {
		return slices.IndexFunc(t.paths, func(path []string) bool {
			group, leaf := split(path)
			return bareName(leaf) == sex && birthGroup.MatchString(fold.Text(group))
		})
	}
	if man, woman := birthOf("nam"), birthOf("nu"); man >= 0 && woman >= 0 {
		add("+S", "Giới tính", "theo cột Nam, Nữ", []string{"Nam", "Nữ"}, func(row listrows.Row) string {
			switch isMan, isWoman := hasDigit(row.At(man).Text), hasDigit(row.At(woman).Text); {
			case isMan == isWoman:
				return ""
			case isMan:
				return "Nam"
			}
			return "Nữ"
		})
	}
	return all
}

// addsTo reports whether the column says anything that a row's own cells don't.
func (c *impliedColumn) addsTo(row listrows.Row) bool {
	text := strings.ToLower(c.textOf(row))
	_, name, _ := strings.Cut(text, " ")
	return text != "" && !slices.ContainsFunc(row.Filled(), func(own string) bool {
		return strings.EqualFold(own, text) || strings.EqualFold(own, name) && !isDigits(own)
	})
}

// chooseImplied gives the implied columns their fields. Unless the register was made with them, they are guessed only
// where a person is asked.
func (v *converter) chooseImplied() error {
	if v.table.isExport() {
		return nil
	}
	rows := v.classifier().ClassifyAll(v.table.sample)
	for _, c := range v.table.impliedColumns() {
		for _, row := range rows {
			if row.Kind == listrows.Data && c.addsTo(row) {
				c.Samples = append(c.Samples, sheet.Cell{Text: c.textOf(row)})
			}
		}
		isFree := func(f *schema.Field) bool {
			return v.cellOf(f.Name) == nil && v.constants[f.Name] == nil && !v.isImplied(f.Name) &&
				!slices.Contains(v.numbers, f)
		}
		for _, f := range Fields(v.Collection) {
			switch {
			case !isFree(f):
			case slices.Contains(f.Also, c.Heading):
				c.Field, c.By, c.isNamed = f.Name, ByName, true
			case c.Field == "" && v.Choices.Similar != nil && v.suitsImplied(f, c):
				c.Field, c.By = f.Name, ByContent
			}
		}
		if field, isChosen := v.Choices.Columns[c.Letter]; isChosen {
			c.Field, c.By = field, ByChoice
		}
		if c.Field != "" {
			f, err := Field(v.Collection, c.Field)
			if err != nil {
				return err
			}
			if !isFree(f) {
				return refuse("“%s” không nhập vào “%s” được; hãy chọn một ô chưa có cột nào",
					"“%s” can't go into “%s”; choose a field that has no column yet", c.Heading, f.Label)
			}
			c.Field, c.cell = f.Name, v.newCell(f)
		}
		if c.cell != nil || len(c.Samples) > 0 && v.Choices.Sheets != nil {
			v.implied = append(v.implied, c)
		}
	}
	return nil
}

func (v *converter) suitsImplied(f *schema.Field, c *impliedColumn) bool {
	if f.Answer || len(c.Samples) == 0 {
		return false
	}
	reader := v.newCell(f)
	return c.choices != nil && f.Label.VI == c.label || mostly(c.Samples, func(text string) bool {
		_, isItem := reader.list.find(text)
		return isItem && f.Type == schema.Code || f.Name == v.Collection.Working().Hamlet && address.MatchString(text)
	})
}

func (v *converter) isImplied(field string) bool {
	return slices.ContainsFunc(v.implied, func(c *impliedColumn) bool { return c.Field == field })
}

// readImplied adds the implied values to a row that has its key.
func (v *converter) readImplied(row listrows.Row, j *judged) {
	for _, c := range v.implied {
		text := c.textOf(row)
		if rewrite := v.Rewrite[c.Field]; rewrite != nil {
			text = rewrite(text)
		}
		if c.cell == nil || text == "" {
			continue
		}
		if _, isItem := c.cell.list.find(text); !isItem { // The office may list "Thôn Hạ" as "Hạ".
			if code, isItem := c.cell.list.find(address.ReplaceAllString(text, "")); isItem {
				text = code
			}
		}
		value, finding := v.value(c.cell, sheet.Cell{Text: text}, false)
		j.note(finding, c.Heading, text)
		j.Values[c.Field] = value
		if v.Sparse { // The heading may name the procedure.
			j.Defaults = v.defaults(j.Values)
		}
		// In any other register, the row keeps the key that earlier imports gave it. The text is hashed as it is
		// written, because the province lacks the office's lists.
		if c.isNamed && isContentKey(j.Key) {
			j.Key = keyWith(j.Key, c.textOf(row))
		}
	}
}

// impliedIn returns the values of the fields that implied columns fill, as one text. It is empty if there are none.
func (v *converter) impliedIn(values map[string]any) (all string) {
	for _, c := range v.implied {
		if value := values[c.Field]; value != nil {
			all += fmt.Sprint(value, "\x00")
		}
	}
	return all
}

func keyWith(key, implied string) string { return fmt.Sprintf("%s@%x", key, digestOf(implied)) }

// impliedNotes names the implied columns that nobody has given a field or left out.
func (v *converter) impliedNotes() (notes []node.Text) {
	for _, c := range v.implied {
		if c.By == "" && v.Choices.Similar != nil {
			notes = append(notes, node.Textf("“%s” chưa được nhập; nếu cần, hãy chọn ô cho nó ở cuối bảng các cột",
				"“%s” isn't imported; to keep it, choose its field at the end of the table of columns", c.Heading))
		}
	}
	return notes
}

package imports

import (
	"encoding/json"
	"math"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/base/text/numbers"
	"github.com/vungxa/vungxa/node/base/text/units"
	"github.com/vungxa/vungxa/node/ml/accents"
	"github.com/vungxa/vungxa/node/records/schema"
)

// cell is the reader for one field: it takes the field's value from one or more columns of each row.
type cell struct {
	field       *schema.Field
	name        string // of its columns, for findings
	from        []int
	join, split string
	rewrite     func(string) string // may be nil
	accents     *accents.Model      // nil unless a person asked for accents
	dates       *dateColumn         // nil unless the field is a date or datetime
	codes       vocabulary          // what the mapping or a person says the file's words mean
	list        vocabulary          // the codes and labels of the field's list
	usual       vocabulary          // what offices write in their place
	remembered  vocabulary          // the part of codes that earlier imports gave
	isMoney     bool
	unit        units.Unit     // the field's
	typed       numbers.Column // what the column's texts show of their notation
	scale       float64        // converts the column's unit to the field's; 0 if that isn't known
	others      []otherScale   // how the unit might have been misread
	otherUnit   bool           // the column's unit can't be converted
	likelyDong  float64        // from this number on, an amount under a larger unit seems to be in đồng
}

func (v *converter) newCell(f *schema.Field) *cell {
	c := &cell{field: f, join: " ", split: "\n", likelyDong: largeAmount}
	if fee := v.Collection.Fee; fee != nil && fee.Amount == f.Name {
		c.likelyDong = largeFee
	}
	if f.Type == schema.Date || f.Type == schema.Datetime {
		c.dates = &dateColumn{}
	}
	if l := v.CodeLists[f.List]; l != nil {
		for _, item := range l.Items {
			c.list.add(item.Label.VI, item.Code)
			c.list.add(item.Label.EN, item.Code)
			c.list.add(item.Code, item.Code)
		}
		for _, item := range l.Items {
			for _, word := range l.Also[item.Code] {
				if _, taken := c.list.find(word); !taken { // a label comes first
					c.list.add(word, item.Code)
				}
			}
		}
		// An open list used to take such words as they are. For a closed one, a person had to say the same.
		if !l.Open || !v.basic && v.Mapping == nil {
			c.usual = usualWords(f.List, l)
		}
	}
	return c
}

// vocabulary maps words to meanings. It matches exactly, then ignoring case, then ignoring accents, as long as the
// match is unambiguous.
type vocabulary [len(spellings)]map[string]string

var spellings = [...]func(string) string{clean, func(s string) string { return strings.ToLower(clean(s)) }, fold.Text}

const ambiguous = "\x00"

func (v *vocabulary) add(word, meaning string) {
	for i, spell := range spellings {
		if v[i] == nil {
			v[i] = map[string]string{}
		}
		if old, known := v[i][spell(word)]; known && old != meaning {
			v[i][spell(word)] = ambiguous
		} else {
			v[i][spell(word)] = meaning
		}
	}
}

// find returns a word's meaning, or the word itself if it is unknown. Accents may be missing but not different: Đông is
// not Đồng.
func (v *vocabulary) find(word string) (string, bool) {
	if v[0] == nil {
		return word, false
	}
	spelt := clean(word)
	for _, meanings := range v {
		if meaning, known := meanings[spelt]; known && meaning != ambiguous {
			return meaning, true
		}
		spelt = strings.ToLower(spelt)
	}
	return word, false
}

// value converts a non-empty cell to its field's value, with any finding about it. atEnd means that the file ends right
// after the cell, so it may be truncated.
func (v *converter) value(c *cell, from sheet.Cell, atEnd bool) (any, *RowError) {
	t := c.field.Type
	textual := c.dates == nil && !t.IsNumber() && t != schema.Bool
	_, coded := c.codes.find(from.Text)
	var finding *RowError
	switch {
	case coded && c.dates == nil:
	case from.Kind == sheet.Failed, errorValue.MatchString(from.Text):
		return nil, failedCell.found()
	case !textual && strings.Trim(from.Text, "-–—") == "":
		return nil, nil
	case c.dates != nil:
		return v.dated(c, from, atEnd)
	case v.Mapping != nil && c.codes[0] != nil && t != schema.List:
		return nil, unknownCode.found()
	case c.field.Link != nil && !isRecordID(from.Text):
		return nil, notALink.found()
	case textual:
		if t == schema.Code || c.field.Name == v.person.Number || c.field.Name == v.person.Phone {
			from.Text = strings.Map(plainWidth, from.Text)
		}
		finding = v.damage(c.field, from)
	}
	value, fault := c.parse(from)
	if fault != nil && (finding == nil || finding.Level != LeftOut) {
		return nil, new(refusal(fault.Message))
	}
	return value, finding
}

// plainWidth turns the wide digits and letters of East Asian keyboards into ASCII.
func plainWidth(r rune) rune {
	if '！' <= r && r <= '～' {
		return r - '！' + '!'
	}
	return r
}

func withPlainWidth(c sheet.Cell) sheet.Cell {
	c.Text = strings.Map(plainWidth, c.Text)
	return c
}

func isRecordID(text string) bool {
	_, err := crdt.ParseRecordID(text)
	return err == nil
}

func (c *cell) translate(word string) string {
	ours, _ := c.meaning(word)
	return ours
}

// meaning returns the code that a word stands for, or else the word itself and false.
func (c *cell) meaning(word string) (string, bool) {
	if ours, ok := c.codes.find(word); ok {
		return ours, true
	}
	if ours, ok := c.list.find(word); ok {
		return ours, true
	}
	return c.usualMeaning(word)
}

var (
	lineBreak = lazyregexp.New(`\s*[\r\n\v]\s*`)
	lineEnds  = strings.NewReplacer("\r\n", "\n", "\r", "\n", "\v", "\n")
	answers   = map[string]bool{
		"true": true, "co": true, "x": true, "1": true, "yes": true, "y": true, "dung": true,
		"false": false, "khong": false, "0": false, "no": false, "n": false, "sai": false,
		"da": true, "roi": true, "v": true, "✓": true, "✔": true, "√": true, "×": true, "chua": false, "ko": false,
	}
)

func oneLine(text string) string {
	if strings.ContainsAny(text, "\r\n\v") {
		return lineBreak.ReplaceAllString(text, " ")
	}
	return text
}

// parse converts a cell's text to the field's type, after translating its words into codes.
func (c *cell) parse(from sheet.Cell) (any, *node.FieldError) {
	text := c.translate(from.Text)
	if text == "" {
		return nil, nil
	}
	switch c.field.Type {
	case schema.Bool:
		if answer, ok := answers[fold.Text(text)]; ok {
			return answer, nil
		}
	case schema.Decimal:
		if from.Kind == sheet.Number {
			return c.field.Parse(json.Number(text))
		}
	case schema.Integer, schema.Money:
		if n, ok := wholeNumber(text, from.Kind); ok {
			return c.field.Parse(n)
		}
	case schema.List:
		items := strings.Split(from.Text, c.split)
		for i, item := range items {
			items[i] = c.translate(oneLine(item))
		}
		return c.field.Parse(items)
	case schema.Multiline:
		return c.field.Parse(lineEnds.Replace(text))
	}
	return c.field.Parse(oneLine(text))
}

// wholeNumber parses a cell's text as an integer. A typed 20.000 is twenty thousand, since the field has no fractions.
func wholeNumber(text string, kind sheet.Kind) (int64, bool) {
	if kind == sheet.Number {
		n, _, err := numbers.InCell(text, true, numbers.Whole)
		return int64(n), err == nil && n == math.Trunc(n) && math.Abs(n) < 1e18
	}
	typed, unit, err := numbers.Cut(text, numbers.Whole)
	n, ok := typed.Int()
	return n, ok && err == nil && units.IsDong(unit)
}

// ungrouped removes the separators from a code, such as a telephone number.
var ungrouped = strings.NewReplacer(" ", "", ".", "", ",", "", "'", "")

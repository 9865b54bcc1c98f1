// Package proposal proposes a register from the list that a department already keeps in Excel, and tries a definition
// on that list's rows.
//
// [Config.Propose] has package imports find the table, so it sees the same header and rows as an office's import will.
// It joins the columns that hold one value (columns.go), judges each by its heading and cells (kinds.go), finds its
// unit (units.go), marks what may be personal (personal.go), folds the spellings of choices (choices.go), loosens what
// would refuse rows (fit.go), suggests what to count (counts.go), and mends what would be invalid (valid.go). The
// file's headings and spellings stay in the definition, so the same file imports without any mapping, even after a
// label was changed.
//
// [Try] runs a real import into memory, and computes the definition's figures from the result.
//
// Nothing is stored. The page keeps the file and sends it with each request. Cells appear only in [Source] and the
// layout, which aren't part of the definition, and as the choices of fields that don't describe a person.
package proposal

import (
	"cmp"
	"context"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/listrows"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/office/registers/definitions"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Limits of the list. It is read again whenever the definition changes.
const (
	maxRows  = 5000
	maxBytes = 4 << 20
)

// Proposal is a definition with what it was made from.
type Proposal struct {
	Definition definitions.Definition `json:"definition"`
	Sources    jsontype.List[Source]  `json:"sources"`
	Rows       int                    `json:"rows"`
	Skipped    int                    `json:"skipped" doc:"Totals, subheadings and signatures."`
	Dropped    jsontype.List[string]  `json:"dropped" doc:"The headings of the columns that became no field."`
	Sheet      string                 `json:"sheet"`
	Sheets     jsontype.List[string]  `json:"sheets"`

	Unheaded []Unheaded `json:"unheaded,omitempty" nullable:"false" doc:"Columns that are left out for lack of a heading."`

	Layout *listrows.FileLayout `json:"layout,omitempty" doc:"Present if the request has sheets, even none."`
}

// Source says what the file has for a field.
type Source struct {
	Field  int    `json:"field"`
	Sample string `json:"sample" doc:"One of its values. It may be personal data."`
	// Choices lets a person make a choice of a column that was proposed as a text.
	Choices []definitions.Choice `json:"choices,omitempty" nullable:"false" doc:"Its different values, if they are few."`

	Countable bool   `json:"countable,omitempty" doc:"It is personal unless it becomes a number."`
	Sum       string `json:"sum,omitempty" doc:"The label of its sum, which she may tick while it is a number."`

	Question *node.Text `json:"question,omitempty" doc:"Why a person has to confirm its type and unit."`
}

var typeOfKind = map[kind]definitions.Type{
	kindText: definitions.Text, kindNote: definitions.Multiline, kindName: definitions.Name,
	kindPhone: definitions.Phone, kindIdentity: definitions.Identity, kindAddress: definitions.Address,
	kindHamlet: definitions.Hamlet, kindBirth: definitions.Date, kindDate: definitions.Date,
	kindYesNo: definitions.Bool, kindChoice: definitions.OneChoice, kindYear: definitions.Integer,
	kindInteger: definitions.Integer, kindDecimal: definitions.Decimal, kindMoney: definitions.Money,
	kindStatus: definitions.Status,
}

// Propose reads a list, and returns a valid definition. The file's name names the register if the list has no title.
func (cfg Config) Propose(ctx context.Context, file List) (Proposal, error) {
	job, name := cfg.jobOf(file), file.Name
	list, err := job.ReadList(ctx, maxRows)
	if err != nil {
		return Proposal{}, err
	}
	columns, dropped := columnsOf(list)
	if len(columns) == 0 || len(columns) > definitions.MaxFields {
		return Proposal{}, node.Errorf(node.Invalid, "Danh sách có %d cột; một sổ cần từ 1 đến %d cột.",
			"the list has %d columns, and a register needs 1 to %d", len(columns), definitions.MaxFields)
	}
	p := Proposal{Rows: list.Rows, Skipped: list.Skipped, Dropped: dropped, Sheet: list.Sheet, Sheets: list.Sheets}
	p.Definition.Label = labelOf(cmp.Or(list.Title, strings.TrimSuffix(name, path.Ext(name)), "Sổ mới"))
	p.Unheaded = unheadedIn(list)
	kinds := p.addAll(columns)
	p.addTitle(columns)
	if p.Definition, err = cfg.mend(p.Definition); err != nil {
		return Proposal{}, err
	}
	p.Layout, job.Choices.Sheet, job.Choices.Header = list.Layout, list.Sheet, list.Header
	if p.Definition, err = cfg.fit(ctx, p.Definition, job, columns); err != nil {
		return Proposal{}, err
	}
	for i, f := range p.Definition.Fields[:len(kinds)] {
		if f.Type != typeOfKind[kinds[i]] && slices.ContainsFunc(columns[i].cells, identifiesPerson) {
			p.Definition.Fields[i].Personal = true
		}
	}
	p.Definition.Counts = countsOf(p.Definition.Fields[:len(kinds)], kinds, columns)
	p.Definition, err = cfg.mend(p.Definition)
	return p, err
}

// addAll adds a field for each column, and returns their kinds.
func (p *Proposal) addAll(columns []column) (kinds []kind) {
	for _, c := range columns {
		k := c.kindOf()
		if k == kindHamlet && slices.Contains(kinds, k) { // A register has only one.
			k = kindText
		}
		if k == kindStatus && slices.Contains(kinds, k) {
			k = kindChoice
		}
		if len(kinds) == 0 && c.words == "noi dung" && kindOfTexts(c.cells) != kindNote { // Lists call a record by it.
			k = kindText
		}
		kinds = append(kinds, k)
		p.add(c, k)
	}
	if i := namingColumn(kinds); i >= 0 {
		p.Definition.Fields[i].Required = !slices.ContainsFunc(columns[i].cells, isBlank)
	}
	return kinds
}

// namingColumn returns the index of the column that says whom or what a row is about, or -1.
func namingColumn(kinds []kind) int {
	if i := slices.Index(kinds, kindName); i >= 0 {
		return i
	}
	return slices.Index(kinds, kindText)
}

// listOf is what a title says of being a list, which the name of a register doesn't need.
var listOf = lazyregexp.New(`(?i)^(?:danh sách|biểu tổng hợp|bảng tổng hợp|bảng kê) (?:các )?`)

func labelOf(title string) string {
	return shorten(sentenceCase(listOf.ReplaceAllString(strings.ReplaceAll(title, "_", " "), "")), definitions.MaxLabel)
}

func shorten(text string, size int) string {
	if runes := []rune(text); len(runes) > size {
		return strings.TrimSpace(string(runes[:size-1])) + "…"
	}
	return text
}

func (p *Proposal) add(c column, k kind) {
	cells := c.filled()
	f := definitions.Field{ID: len(p.Definition.Fields) + 1, Type: typeOfKind[k], Also: []string{c.heading}}
	f.Label = p.freeLabel(c.label)
	if k == kindInteger || k == kindDecimal {
		f.Unit = c.unit
		if f.Unit == "" && k == kindInteger && !strings.HasSuffix(strings.ToLower(c.label), c.counted()) {
			f.Unit = c.counted()
		}
	}
	if k == kindYear {
		f.Unit = schema.UnitYear
	}
	f.Personal = c.isPersonal(k)
	source := Source{Field: f.ID}
	if len(cells) > 0 {
		source.Sample = sampleOf(cells[0])
	}
	if c.question != (node.Text{}) {
		source.Question = &c.question
	}
	mayBeNumbers := len(cells) == 0 || c.question == askAboutDigits
	source.Countable = mayBeNumbers && k == kindText && f.Personal && c.couldBeCounted()
	if (source.Countable || k >= kindInteger) && !isPercent(f) {
		source.Sum = shorten(sumLabel(f), definitions.MaxLabel)
	}
	if !k.describesPerson() && k != kindHamlet {
		source.Choices = c.choices()
	}
	switch k {
	case kindChoice:
		f.Choices = source.Choices
	case kindStatus:
		f.Choices = c.statuses()
	}
	p.Definition.Fields, p.Sources = append(p.Definition.Fields, f), append(p.Sources, source)
}

// freeLabel numbers a heading that the list has more than once.
func (p *Proposal) freeLabel(heading string) string {
	label := shorten(heading, definitions.MaxLabel)
	isTaken := func(f definitions.Field) bool { return strings.EqualFold(f.Label, label) }
	for n := 2; slices.ContainsFunc(p.Definition.Fields, isTaken); n++ {
		label = numbered(heading, n)
	}
	return label
}

func sampleOf(c sheet.Cell) string {
	if day, err := time.Parse(sheet.DateLayout, c.Text); err == nil && c.Kind == sheet.Date {
		return day.Format("02/01/2006")
	}
	if c.Kind == sheet.Number {
		c.Text = strings.Replace(c.Text, ".", ",", 1)
	}
	return shorten(cmp.Or(c.Shown, c.Text), maxChoiceRunes)
}

// choices returns a column's values as choices, or nil if there are too many.
func (c column) choices() (all []definitions.Choice) {
	found := choicesIn(c.filled())
	if c.options != nil {
		found = nil
		for _, heading := range c.options {
			found = append(found, choice{spellings: []string{heading}})
		}
	}
	if len(found) > 4*maxChoices {
		return nil
	}
	for i, one := range found {
		all = append(all, definitions.Choice{
			ID: i + 1, Label: shorten(one.label(), definitions.MaxLabel),
			Also: one.spellings[:min(len(one.spellings), definitions.MaxAlso)],
		})
	}
	return all
}

package proposal

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/office/registers/definitions"
)

// maxTitleRunes is how long a note may be that serves as a record's title.
const maxTitleRunes = 500

// addTitle sees to a field by which lists can call a record: a column of short notes, or else a further, empty one.
func (p *Proposal) addTitle(columns []column) {
	d := &p.Definition
	isLong := func(c sheet.Cell) bool { return utf8.RuneCountInString(c.Text) > maxTitleRunes }
	for i, c := range columns {
		if !d.HasTitle() && d.Fields[i].Type == definitions.Multiline && !slices.ContainsFunc(c.cells, isLong) {
			d.Fields[i].Type = definitions.Text
		}
	}
	switch {
	case d.HasTitle():
	case len(d.Fields) == definitions.MaxFields:
		makeText(&d.Fields[0])
	default:
		title := definitions.Field{ID: len(d.Fields) + 1, Type: definitions.Text, Label: p.freeLabel("Tên mục")}
		d.Fields = append(d.Fields, title)
	}
}

// mend changes a proposal until the province's own check finds no problem in it, so no rule is written twice.
func (cfg Config) mend(d definitions.Definition) (definitions.Definition, error) {
	const maxAttempts = 20
	label := d.Label
	for attempt := 2; ; attempt++ {
		_, problems, _, err := cfg.Check(d)
		if err != nil || len(problems) == 0 {
			return d, err
		}
		if attempt > maxAttempts {
			return d, &node.Error{Code: node.Invalid, Message: problems[0].Message}
		}
		for _, problem := range problems {
			i := slices.IndexFunc(d.Fields, func(f definitions.Field) bool { return f.ID == problem.Field })
			switch {
			case problem.Count != 0:
				d.Counts = slices.DeleteFunc(d.Counts, func(c definitions.Count) bool { return c.ID == problem.Count })
			case i >= 0 && d.Fields[i].Type == definitions.Integer && d.Fields[i].Unit == "":
				d.Fields[i].Type = definitions.Money // Its label says so.
			case i >= 0 && d.Fields[i].Type != definitions.Text:
				makeText(&d.Fields[i])
			case i >= 0:
				d.Fields[i].Label = numbered(d.Fields[i].Label, attempt)
			case len(d.Counts) > 0: // They come to too many figures.
				d.Counts[0].By = 0
			default:
				d.Label = numbered(label, attempt)
			}
		}
	}
}

func numbered(label string, n int) string {
	return strings.TrimSpace(fmt.Sprintf("%s (%d)", shorten(label, definitions.MaxLabel-len(" (60)")), n))
}

package books

import (
	"cmp"
	"context"
	_ "embed"
	"html/template"
	"io"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/registers/printed"
	"github.com/vungxa/vungxa/node/records/constraints/closedbooks"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

//go:embed paper.html
var paperHTML string

// paper is a whole book, ready to be printed or packed. The template reads its exported fields.
type paper struct {
	*reading
	Office               map[string]string
	FromMS, ToMS, MadeMS int64
	Runs                 []run
	Cells                [][]any
	Withheld             int  // entries that aren't restricted, but outside the officer's fields of work
	Certifies            bool // whoever signs the certifications also signs the closing

	files []attachment
}

// run is the numbers of one series. A machine with its own series keeps a volume of its own.
type run struct {
	Volume, First, Last string
	Total               int
}

// runsOf returns the runs of all entries, so that they don't depend on who prints the book.
func runsOf(entries []entry) (runs []run) {
	bySeries := func(a, b entry) int { return cmp.Or(cmp.Compare(a.Volume, b.Volume), cmp.Compare(a.series, b.series)) }
	entries = slices.SortedStableFunc(slices.Values(entries), func(a, b entry) int {
		return cmp.Or(bySeries(a, b), a.Count-b.Count)
	})
	for i, e := range entries {
		if i == 0 || bySeries(entries[i-1], e) != 0 {
			runs = append(runs, run{Volume: e.Volume})
		}
		r := &runs[len(runs)-1]
		r.First, r.Last, r.Total = cmp.Or(r.First, e.Number), cmp.Or(e.Number, r.Last), r.Total+1
	}
	return runs
}

// Volumes names the volumes on the cover, with dots where a number is to be written by hand.
func (p *paper) Volumes() string {
	const blank = "……"
	var names []string
	for _, r := range p.Runs {
		names = append(names, cmp.Or(r.Volume, blank))
	}
	return cmp.Or(strings.Join(slices.Compact(names), ", "), blank)
}

// attachment is a file of the entry in a row of the book.
type attachment struct {
	schema.File
	record crdt.RecordID
	row    int
	number string
}

func (s *Service) paper(ctx context.Context, caller route.Caller, key closedbooks.Key) (*paper, error) {
	r, err := s.read(ctx, caller, key)
	if err != nil {
		return nil, err
	}
	c := r.form.Register
	p := &paper{reading: r, Runs: runsOf(r.entries), MadeMS: s.Now().UnixMilli(), Certifies: c.Copies != nil}
	if p.Office, err = s.Letterhead(); err != nil {
		return nil, err
	}
	var badFile error
	err = r.eachRow(ctx, 0, r.Total, func(v *engine.View, cells []any) {
		p.Cells = append(p.Cells, cells)
		if field, ok := c.Kept(schema.KeeperFiles); ok {
			for _, item := range fields.List(field.Name).Get(v.Values) {
				file, err := schema.ParseFile(item)
				badFile = cmp.Or(badFile, err)
				p.files = append(p.files, attachment{file, v.ID, len(p.Cells), printed.Number(c, v.Values)})
			}
		}
	})
	p.Withheld = r.Total - r.Restricted - len(p.Cells)
	for _, e := range r.entries {
		p.FromMS, p.ToMS = min(cmp.Or(p.FromMS, e.AtMS), e.AtMS), max(p.ToMS, e.AtMS)
	}
	if err == nil {
		err = r.eachMoneyRow(ctx, func(_ *engine.View, cells []any) { p.Cells = append(p.Cells, cells) })
	}
	return p, cmp.Or(err, badFile)
}

// writeHTML writes the cover, the register and, of a closed book, the closing statement.
func (p *paper) writeHTML(w io.Writer) error {
	show := p.form.Text
	t, err := template.New("book").Funcs(template.FuncMap{
		"day": p.form.Day, "show": show, "ordinal": func(i int) int { return i + 1 },
		"isNumber": func(cell any) bool { _, is := cell.(int64); return is },
		"isWord":   func(cell any) bool { return len(show(cell)) <= 18 && !strings.Contains(show(cell), " ") },
	}).Parse(paperHTML)
	if err != nil {
		return err
	}
	return t.Execute(w, p)
}

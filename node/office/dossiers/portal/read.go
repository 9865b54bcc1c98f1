package portal

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/dossiers/submit"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/office/imports/layouts"
	"github.com/vungxa/vungxa/node/packs/procedures"
	"github.com/vungxa/vungxa/node/records/constraints/naturalkey"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// maxCells bounds a list, all of which is held in memory. It is a busy commune's year: 20,000 rows of 20 columns.
const maxCells = 400_000

// codeBeforeName matches the beginning of "1.001193 - Đăng ký khai sinh". Its groups are the code and the first letter.
var codeBeforeName = lazyregexp.New(`^[\[(]?(\d\.\d{6})[.\w]*[\s\pZ\])_:–-]+(\pL)`)

// read converts a list's rows. The import leaves out those that repeat an earlier row's code.
func read(
	ctx context.Context, d *reception.Desk, content []byte, chosen imports.Choices, known layouts.Known,
) (*comparing, error) {
	c, ok := d.Pack().Collection(submit.Collection)
	if !ok || !naturalkey.HasLists(c) {
		return nil, node.Errorf(node.NotFound, "Mẫu của văn phòng không có hồ sơ.", "the office's pack has no dossiers")
	}
	catalogue, err := procedures.Known(d.Pack())
	if err != nil {
		return nil, err
	}
	p := &comparing{
		desk: d, c: c, out: &Comparison{}, units: map[int]string{}, words: map[int]string{},
		places: map[int]int{}, holders: map[int]string{},
	}
	p.job = imports.Job{
		File: sheet.Bytes(content), Collection: c, CodeLists: d.Pack().CodeLists, Now: d.Now().In(d.Pack().Zone()),
		Choices: chosen, Sparse: true, MaxCells: maxCells, Revise: p.revise, Read: p.noteRow,
		Rewrite: map[string]func(string) string{
			c.CodeField: func(text string) string { return cmp.Or(schema.TypedOfficialCode(text), text) },
			c.Clock.Procedure: func(text string) string {
				return restoredCode(catalogue, naturalkey.NationalCode(text))
			},
			c.StatusField: p.asStored,
			procedureName: func(text string) string {
				return p.shortened(procedureName)(codeBeforeName.ReplaceAllString(text, "$2"))
			},
			sectorField:  p.shortened(sectorField),
			unitField:    func(string) string { return "" }, // It only tells whose row this is.
			officerField: func(string) string { return "" },
		},
	}
	if err := cmp.Or(checkChoices(chosen), p.recallWords()); err != nil {
		return nil, err
	}
	if err := known.Recall(&p.job); err != nil {
		return nil, err
	}
	if p.report, err = p.job.Run(ctx, p); err != nil {
		return nil, err
	}
	if chosen.Sheets == nil && len(p.all) > 0 && !slices.ContainsFunc(p.all, hasKey) {
		return nil, errNoCodes
	}
	p.out.Rows, p.out.Faults = p.report.Rows, p.report.Faults
	return p, nil
}

func hasKey(row imports.Row) bool { return row.Key != "" }

var (
	errNoCodes = node.Errorf(node.Invalid,
		"Tệp này không phải danh sách hồ sơ: không có cột mã hồ sơ. Hãy chọn đúng tệp xuất từ Cổng.",
		"this file isn't a list of dossiers: it has no column of dossiers' codes; choose the portal's export")
	errOwnCodes = node.Errorf(node.Invalid,
		"Danh sách này dùng mã riêng, không theo dạng mã của Cổng (như H01.23-261223-0001), nên không nhập ở đây được. "+
			"Nếu đây là danh sách hồ sơ, hãy mở sổ Hồ sơ và nhập tệp ở đó.",
		"this list has codes of its own, and only those like the portal's H01.23-261223-0001 can be imported here; "+
			"if it lists dossiers, open Dossiers and import the file there")
)

// wrongFile says why no row can be imported, if the layout is new and no code is the portal's or a dossier's.
func (p *Plan) wrongFile() error {
	isOfficial := func(row imports.Row) bool { return schema.TypedOfficialCode(row.Key) != "" }
	isByCode := func(line Line) bool { return line.By == ByCode }
	switch all := p.list.all; {
	case p.Familiar || len(all) == 0 || slices.ContainsFunc(all, isOfficial):
		return nil
	case len(p.list.shared) > 0 || slices.ContainsFunc(p.Lines, isByCode):
		return nil
	case !slices.ContainsFunc(all, hasKey):
		return errNoCodes
	case len(all) == 1: // Its code may be mistyped.
		return nil
	}
	return errOwnCodes
}

func (p *comparing) noteRow(row imports.Row, texts map[string]string) {
	row.Key = cmp.Or(row.Key, schema.TypedOfficialCode(texts[p.c.CodeField]))
	p.places[row.Number], p.holders[row.Number] = len(p.all), fmt.Sprintf("%.100s", texts[officerField])
	p.all, p.units[row.Number] = append(p.all, row), texts[unitField]
	if m := codeBeforeName.FindStringSubmatch(texts[procedureName]); m != nil && texts[p.c.Clock.Procedure] == "" {
		row.Values[p.c.Clock.Procedure] = m[1]
	}
	word := texts[p.c.StatusField]
	if p.words[row.Number] = word; word == "" || len(row.Values) == 0 {
		return
	}
	i := slices.IndexFunc(p.out.Words, func(w Word) bool { return strings.EqualFold(w.Text, word) })
	if i < 0 {
		i = len(p.out.Words)
		p.out.Words = append(p.out.Words, Word{Text: word, Status: fields.Text(p.c.StatusField).Get(row.Values)})
	}
	p.out.Words[i].Rows++
}

// shortened returns a function that drops a text's last words until a field takes it. Official names can be very long.
func (p *comparing) shortened(field string) func(string) string {
	const mostWords = 100
	f, _ := p.c.Field(field)
	return func(text string) string {
		words := strings.Fields(text)
		for n := min(len(words), mostWords); n > 0; n-- {
			text = strings.Join(words[:n], " ")
			if _, fault := f.Parse(text); fault == nil {
				return text
			}
		}
		return ""
	}
}

// Upsert makes a comparison the import's sink. It keeps the rows and writes nothing.
func (p *comparing) Upsert(_ context.Context, rows []imports.Row) ([]imports.Outcome, error) {
	p.rows = append(p.rows, rows...)
	return make([]imports.Outcome, len(rows)), nil
}

// restoredCode gives a procedure's code the point and the final zeros that a spreadsheet has changed, if the catalogue
// has the result. The import warns of any other code that looks damaged.
func restoredCode(catalogue *procedures.List, code string) string {
	restored := strings.Replace(code, ",", ".", 1) + strings.Repeat("0", max(0, len("1.001193")-len(code)))
	if restored == code {
		return code
	}
	if _, known, err := catalogue.Get(restored); err == nil && known {
		return restored
	}
	return code
}

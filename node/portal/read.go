package portal

import (
	"cmp"
	"context"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/imports"
	"github.com/vungxa/vungxa/node/internal/base/fields"
	"github.com/vungxa/vungxa/node/internal/base/naturalkey"
	"github.com/vungxa/vungxa/node/procedures"
	"github.com/vungxa/vungxa/node/reception"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/sheet"
)

// These are columns of the portal's list, as list.yaml calls them.
const (
	statusColumn    = "Trạng thái"
	procedureColumn = "Mã thủ tục"
	unitColumn      = "Đơn vị tiếp nhận"
)

// unitField carries a row's receiving unit through the import. It holds only codes, so the units' names are numbered.
const unitField fields.Text = "MaDonViTiepNhan"

// maxCells bounds a list, all of which is held in memory. It is a busy commune's year: 20,000 rows of 20 columns.
const maxCells = 400_000

// read converts a list's rows. The import leaves out those that repeat an earlier row's code.
func read(ctx context.Context, d *reception.Desk, content []byte) (*comparing, error) {
	m, err := imports.ReadMapping("list.yaml", listMapping)
	if err != nil {
		return nil, err
	}
	c, ok := d.Pack().Collection(m.Collection)
	if !ok {
		return nil, node.Errorf(node.NotFound, "Mẫu của văn phòng không có hồ sơ.", "the office's pack has no dossiers")
	}
	known, err := statusWords(d, c)
	if err != nil {
		return nil, err
	}
	catalogue, err := procedures.All()
	if err != nil {
		return nil, err
	}
	p := &comparing{desk: d, c: c, out: &Comparison{}, units: map[int]string{}}
	numbers, units := map[string]string{}, map[string]string{}
	job := imports.Job{
		File: sheet.Bytes(content), Collection: c, CodeLists: d.Pack().CodeLists, Now: d.Now(), Mapping: m,
		Sparse: true, MaxCells: maxCells,
	}
	job.Rewrite = map[string]func(string) string{
		m.Key.From[0]:   func(text string) string { return cmp.Or(schema.TypedOfficialCode(text), text) },
		statusColumn:    func(text string) string { return p.out.read(text, known) },
		procedureColumn: func(text string) string { return restoredCode(catalogue, naturalkey.NationalCode(text)) },
		unitColumn: func(text string) string {
			numbers[text] = cmp.Or(numbers[text], strconv.Itoa(len(numbers)))
			units[numbers[text]] = strings.Join(strings.Fields(text), " ")
			return numbers[text]
		},
	}
	report, err := job.Run(ctx, p)
	if err != nil {
		return nil, err
	}
	for _, row := range p.rows {
		p.units[row.Number] = units[unitField.Get(row.Values)]
		delete(row.Values, unitField.Name())
	}
	p.out.Rows, p.out.Faults, p.report = report.Rows, report.Faults, report
	return p, nil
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

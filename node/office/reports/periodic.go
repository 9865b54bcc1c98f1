package reports

import (
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/office/reports/stock"
)

// periodic returns the report that an id such as "dossiers_2026-12-01_2026-12-31" names, or nil if the id has another
// form. An office draws such a report up by itself. Its id says all there is to know, so no record stands for it.
func (d *Desk) periodic(id string) (*report, error) {
	parts := strings.Split(id, "_")
	kind, known := stock.FindPeriodic(parts[0])
	if !known || len(parts) != 3 {
		return nil, nil
	}
	if _, kept := d.Pack().Collection(kind.Register); !kept || d.SaveIn != nil {
		return nil, errNoReport
	}
	from, badFrom := time.Parse(time.DateOnly, parts[1])
	to, badTo := time.Parse(time.DateOnly, parts[2])
	if badFrom != nil || badTo != nil || to.Before(from) {
		return nil, invalid("Kỳ báo cáo cần ngày đầu và ngày cuối; ngày cuối không được trước ngày đầu.",
			"a period needs a first and a last day, and the last can't be before the first")
	}
	return &report{
		id: id, title: kind.Title, template: id, series: id, from: parts[1], to: parts[2],
		parts: map[crdt.Scope]*part{"": {}}, draw: func() ([]byte, error) { return kind.Template(from, to) },
	}, nil
}

// isPeriodic reports whether the office draws the report up by itself, so that nobody waits for it.
func (r *report) isPeriodic() bool { return r.draw != nil }

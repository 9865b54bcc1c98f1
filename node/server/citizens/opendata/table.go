package opendata

import (
	"fmt"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node/records/schema"
)

// Whether a commune's records of a month have arrived.
const (
	statusComplete    = "complete"
	statusIncomplete  = "incomplete"
	statusNotReported = "not_reported"
)

// lookBack is how many months before the first chosen one are read, to learn whether a register was already in use.
const lookBack = 12

// commune is one of today's communes.
type commune struct {
	code, name string
	former     []string // its earlier names, and those of the communes that were merged into it
	offices    []office
}

// office is the owner of one scope of records. A merged commune has several.
type office struct {
	code string
	// completeUntil is the moment before which all of its saves are here.
	completeUntil time.Time
	// closed is the day on which it was merged into another, if it has no machines. Nothing is expected of it since.
	closed time.Time
}

func (o office) hasSent(month time.Time) bool {
	return !o.completeUntil.Before(month.AddDate(0, 1, 0)) || !o.closed.IsZero() && !month.Before(o.closed)
}

// counter returns the exact values of some counts, for one office and month.
type counter func(office string, month time.Time, counts []*schema.Figure) ([]int64, error)

// table is everything that is published. It holds no exact count.
type table struct {
	selection
	rows []communeRows
}

// communeRows has a row for each of the table's months.
type communeRows struct {
	commune
	months []row
}

// row has a cell for each of the table's figures.
type row struct {
	month  time.Time
	status string
	cells  []cell
}

func (c communeRows) monthsWith(status string) (n int) {
	for _, r := range c.months {
		if r.status == status {
			n++
		}
	}
	return n
}

func tabulate(pack *schema.Pack, s selection, communes []commune, count counter) (*table, error) {
	// A register's other counts are read too, so that a month's status doesn't depend on which of them were chosen.
	var registers []*schema.Counted
	for _, figure := range s.figures {
		for _, part := range figure.Counts() {
			registers = append(registers, part.Counted)
		}
	}
	counts := slices.DeleteFunc(publishable(pack), func(f *schema.Figure) bool {
		return !slices.Contains(registers, f.Counted)
	})
	t := &table{selection: s}
	for _, c := range communes {
		rows, err := s.rowsOf(c, counts, count)
		if err != nil {
			return nil, fmt.Errorf("count the records of commune %s: %w", c.code, err)
		}
		t.rows = append(t.rows, communeRows{c, rows})
	}
	return t, nil
}

func (s selection) rowsOf(c commune, counts []*schema.Figure, count counter) (rows []row, err error) {
	// A register is in use once one of its counts has reached the threshold. Before that, an empty month more likely
	// means that the commune kept its books elsewhere.
	inUse := map[*schema.Counted]bool{}
	first, last := s.months[0], s.months[len(s.months)-1]
	for month := first.AddDate(0, -lookBack, 0); !month.After(last); month = month.AddDate(0, 1, 0) {
		spans, err := s.spansOf(c, month, counts, count)
		if err != nil {
			return nil, err
		}
		hasRecords := false
		for figure, counted := range spans {
			if counted.low > 0 {
				inUse[figure.Counted], hasRecords = true, true
			}
		}
		if month.Before(first) {
			continue
		}
		r := row{month: month, status: statusNotReported, cells: make([]cell, len(s.figures))}
		if len(inUse) > 0 && !slices.ContainsFunc(c.offices, func(o office) bool { return !o.hasSent(month) }) {
			r.status = statusComplete
		} else if hasRecords {
			r.status = statusIncomplete
		}
		for i, figure := range s.figures {
			if !slices.ContainsFunc(figure.Counts(), func(part *schema.Figure) bool { return !inUse[part.Counted] }) {
				r.cells[i] = cellOf(figure, spans, r.status == statusComplete)
			}
		}
		rows = append(rows, r)
	}
	return rows, nil
}

// spansOf is the only place that sees exact counts. It adds up the ranges of a merged commune's offices, and not their
// counts, because a publication from before the merger shows each office alone.
func (s selection) spansOf(
	c commune, month time.Time, counts []*schema.Figure, count counter,
) (map[*schema.Figure]span, error) {
	spans := map[*schema.Figure]span{}
	for _, o := range c.offices {
		exact, err := count(o.code, month, counts)
		if err != nil {
			return nil, err
		}
		for i, figure := range counts {
			spans[figure] = spans[figure].plus(spanOf(exact[i], s.threshold))
		}
	}
	return spans, nil
}

// explanation tells citizens how to read the cells.
func (s selection) explanation() []string {
	return []string{
		fmt.Sprintf("Để không ai bị nhận ra, mỗi số được ghi thành một khoảng. Số nhỏ hơn %[1]d, kể cả số 0, được ghi "+
			"là “dưới %[1]d”. Tỷ lệ được tính từ các khoảng đó, nên cũng là một khoảng.", s.threshold),
		fmt.Sprintf("“Chưa có số liệu” không có nghĩa là 0: số liệu chưa về, hoặc sổ đó chưa có tháng nào ghi tới %d "+
			"việc. “Chưa đủ” nghĩa là còn máy chưa gửi hết số liệu của tháng.", s.threshold),
		"Số liệu chỉ gồm những việc đã được ghi vào sổ điện tử của xã.",
	}
}

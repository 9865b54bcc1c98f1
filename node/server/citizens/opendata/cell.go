package opendata

import (
	"fmt"
	"math"
	"slices"

	"github.com/vungxa/vungxa/kpi/formula"
	"github.com/vungxa/vungxa/node/records/schema"
)

// thresholds are those that can be chosen. Each divides the next, so that a coarser range is made of whole finer ones.
var thresholds = []int{5, 10, 20}

// span is a range of whole numbers, with both ends.
type span struct{ low, high int64 }

// spanOf returns the range that is published in place of a count.
func spanOf(count int64, threshold int) span {
	low := count - count%int64(threshold)
	return span{low, low + int64(threshold) - 1}
}

func (s span) plus(other span) span { return span{s.low + other.low, s.high + other.high} }

type cellKind int

const (
	unknown   cellKind = iota // nothing can be said, which doesn't mean zero
	between                   // the value lies in the span
	atLeast                   // more may still arrive, so only the span's low end holds
	smallBase                 // a percentage of too few records
)

// cell is all that is published of one figure for one commune and month.
type cell struct {
	kind cellKind
	span
}

// cellOf computes a figure from the ranges of its counts.
func cellOf(figure *schema.Figure, counts map[*schema.Figure]span, complete bool) cell {
	switch count := counts[figure]; {
	case figure.Counted != nil && complete:
		return cell{between, count}
	case figure.Counted != nil && count.low > 0:
		return cell{atLeast, span{low: count.low}}
	case complete:
		return percentage(figure, counts)
	}
	return cell{}
}

// percentage returns the lowest and the highest value that the ranges allow. A share only rises or only falls with each
// of its counts, so both are found among the combinations of the ranges' ends.
func percentage(figure *schema.Figure, counts map[*schema.Figure]span) cell {
	parts := figure.Counts()
	low, high := math.Inf(1), math.Inf(-1)
	for ends := range 1 << len(parts) {
		value := evaluate(figure, func(count *schema.Figure) int64 {
			if ends>>slices.Index(parts, count)&1 == 1 {
				return counts[count].high
			}
			return counts[count].low
		})
		if value.State != formula.Known { // The base may be zero, so it is a hidden count.
			return cell{kind: smallBase}
		}
		low, high = min(low, value.N), max(high, value.N)
	}
	return cell{between, span{int64(max(0, math.Floor(low))), int64(min(100, math.Ceil(high)))}}
}

func evaluate(figure *schema.Figure, count func(*schema.Figure) int64) formula.Value {
	if figure.Counted != nil {
		return formula.Exactly(float64(count(figure)))
	}
	inputs := make([]formula.Value, len(figure.Inputs))
	for i, input := range figure.Inputs {
		inputs[i] = evaluate(input, count)
	}
	return figure.Formula(inputs)
}

// bounds returns the values of the cell's two columns in the CSV file. A nil value leaves its column empty.
func (c cell) bounds() (low, high any) {
	switch c.kind {
	case between:
		return c.low, c.high
	case atLeast:
		return c.low, nil
	}
	return nil, nil
}

// text returns the cell as citizens read it.
func (c cell) text(figure *schema.Figure) string {
	switch {
	case c.kind == unknown:
		return "chưa có số liệu"
	case c.kind == smallBase:
		return "quá ít để tính"
	case c.kind == atLeast:
		return fmt.Sprintf("ít nhất %d (chưa đủ)", c.low)
	case figure.Counted == nil:
		return fmt.Sprintf("%d–%d%%", c.low, c.high)
	case c.low == 0:
		return fmt.Sprintf("dưới %d", c.high+1)
	}
	return fmt.Sprintf("%d–%d", c.low, c.high)
}

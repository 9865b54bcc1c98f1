package reports

import (
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/node/office/people/damages"
)

// The ways in which an answer changes a cell. An earlier release takes them all for typing.
const (
	markTyped   = "x"
	markCounted = "c" // a count of the household list, which replaces earlier counts
	markTaken   = "t" // a count that also replaces what was typed
	markDoubted = "d" // the typed missing, with a range since some may be dead; release 1.0.0 takes it for typing
)

// mark says how an answer changed a cell. It is written as its kind, then "VALUE~LOW~HIGH" if the cell's text doesn't
// say it all, and then "@" and listed.
type mark struct {
	kind   string
	span   *damages.Span
	listed float64 // of a typed number: the most that the household list said then
}

func (m mark) isCount() bool { return m.kind == markCounted || m.kind == markTaken }

func (m mark) encode(cell string) string {
	text, format := m.kind, func(n float64) string { return strconv.FormatFloat(n, 'f', -1, 64) }
	if n, isNumber := spanIn(cell); m.span != nil && (!isNumber || *m.span != n) {
		text += format(m.span.Value) + "~" + format(m.span.Low) + "~" + format(m.span.High)
	}
	if m.listed > 0 {
		text += "@" + format(m.listed)
	}
	return text
}

// decodeMark ignores a part that encode can't have written, so that the cell's own text counts.
func decodeMark(text string) (m mark) {
	if text == "" {
		return m
	}
	numbers := func(text string) (all []float64) {
		for item := range strings.SplitSeq(text, "~") {
			if n, err := strconv.ParseFloat(item, 64); err == nil && 0 <= n && n < 1e15 {
				all = append(all, n)
			}
		}
		return all
	}
	ends, listed, _ := strings.Cut(text[1:], "@")
	m.kind = text[:1]
	if n := numbers(ends); len(n) == 3 && n[1] <= n[0] && n[0] <= n[2] {
		m.span = &damages.Span{Value: n[0], Low: n[1], High: n[2]}
	}
	if n := numbers(listed); len(n) == 1 {
		m.listed = n[0]
	}
	return m
}

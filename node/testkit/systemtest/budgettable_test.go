//go:build linux && integration

package systemtest

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

// budget is an upper limit, and a row of the manual's table.
type budget struct {
	what  string
	limit float64
	unit  string
}

func (b budget) row(part string, measured float64, notes ...string) string {
	result, shown := "met", b.amount(measured)
	if !(measured <= b.limit) {
		if result = "**missed**"; shown == b.amount(b.limit) {
			shown = "just over " + shown
		}
	}
	if len(notes) > 0 {
		shown += " (" + strings.Join(notes, "; ") + ")"
	}
	return fmt.Sprintf("| %s | %s | %s | %s | `%s` |", b.what, b.amount(b.limit), shown, result, part)
}

// amount formats a value with three significant digits, or as a whole number if it has more.
func (b budget) amount(value float64) string {
	format := "%.3g %s"
	if math.Abs(value) >= 100 {
		format = "%.0f %s"
	}
	return strings.TrimSpace(fmt.Sprintf(format, value, b.unit))
}

// slowestJob returns the job that takes the most milliseconds, because that is the one which people feel.
func slowestJob(ms map[string]float64) string {
	return slices.MaxFunc(slices.Sorted(maps.Keys(ms)), func(x, y string) int { return cmp.Compare(ms[x], ms[y]) })
}

func TestBudgetReportsTheSlowestJob(t *testing.T) {
	testkit.Equal(t, "the slowest job", slowestJob(map[string]float64{"a": 5, "b": 120, "c": 3}), "b")
}

const budgetTableHead = "| What | Budget | Measured | Result | Part |\n|---|---|---|---|---|\n"

// withBudgetRow replaces the row of the budgets' table that has the same first cell, or appends it.
func withBudgetRow(page, row string) (string, error) {
	before, rest, found := strings.Cut(page, budgetTableHead)
	if !found {
		return "", fmt.Errorf("the page has no table that begins with %q", budgetTableHead)
	}
	firstCell, _, _ := strings.Cut(row, " | ")
	lines, i := strings.Split(rest, "\n"), 0
	for ; i < len(lines) && strings.HasPrefix(lines[i], "|"); i++ {
		if strings.HasPrefix(lines[i], firstCell+" | ") {
			lines = slices.Delete(lines, i, i+1)
			break
		}
	}
	return before + budgetTableHead + strings.Join(slices.Insert(lines, i, row), "\n"), nil
}

func TestBudgetRowReplacesOnlyItsOwn(t *testing.T) {
	const otherTable = "\n| A save | 1 ms |\n"
	save, start := budget{"A save", 10, "ms"}, budget{"A save at the start", 2000, "B"}
	page := budgetTableHead + otherTable
	for _, row := range []string{start.row("x", 2000), save.row("y", 9), save.row("y", 10.51, "busy")} {
		page = testkit.Must(withBudgetRow(page, row))
	}
	testkit.Equal(t, "the page", page, budgetTableHead+"| A save at the start | 2000 B | 2000 B | met | `x` |\n"+
		"| A save | 10 ms | 10.5 ms (busy) | **missed** | `y` |\n"+otherTable)
}

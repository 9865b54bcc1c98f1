//go:build linux && integration

package systemtest

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/internal/testkit"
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

// comparison is the time that one job takes this program and an earlier release.
type comparison struct {
	what          string
	ms, earlierMS float64
}

func (c comparison) ratio() float64 { return c.ms / c.earlierMS }

func (c comparison) String() string {
	return fmt.Sprintf("%s: %s against %s", c.what, budget{unit: "ms"}.amount(c.ms), budget{}.amount(c.earlierMS))
}

// worst returns the highest ratio. Its notes also name the slowest job, because that is the one which people feel.
func (b budget) worst(all []comparison) (ratio float64, notes []string) {
	worst := slices.MaxFunc(all, func(x, y comparison) int { return cmp.Compare(x.ratio(), y.ratio()) })
	slowest := slices.MaxFunc(all, func(x, y comparison) int { return cmp.Compare(x.ms, y.ms) })
	notes = []string{worst.String()}
	if slowest != worst {
		notes = append(notes, "the slowest is "+slowest.String())
	}
	if len(all) > 1 {
		over := slices.DeleteFunc(slices.Clone(all), func(c comparison) bool { return c.ratio() <= b.limit })
		notes = append(notes, fmt.Sprintf("over the budget: %d of %d", len(over), len(all)))
	}
	return worst.ratio(), notes
}

func TestBudgetReportsTheWorstRatioAndTheSlowestJob(t *testing.T) {
	ratio, notes := budget{limit: 1.1}.worst([]comparison{{"a", 5, 5}, {"b", 3, 2}, {"c", 120, 240}})
	testkit.Equal(t, "the ratio", ratio, 1.5)
	testkit.Equal(t, "the notes", strings.Join(notes, "; "),
		"b: 3 ms against 2; the slowest is c: 120 ms against 240; over the budget: 1 of 3")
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

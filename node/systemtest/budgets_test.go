//go:build linux && integration

package systemtest

import (
	"encoding/json"
	"flag"
	"fmt"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/vungxa/vungxa/node/bench"
	"github.com/vungxa/vungxa/node/internal/testkit"
	"github.com/vungxa/vungxa/sync/reconcile"
)

var budgetStores = flag.String("budgets", "", "measure the budgets, and keep their large stores in this directory")

const repositoryRoot = "../.."

// TestBudgets is `make budgets`. It measures the built program, and fails only if something can't be measured. A
// budget that is missed is reported, since times depend on the machine.
func TestBudgets(t *testing.T) {
	if *budgetStores == "" {
		t.Skip("SKIPPED: it measures for about 40 minutes, once its stores exist; run make budgets")
	}
	program = func() (string, error) { return filepath.Abs(filepath.Join(repositoryRoot, "bin", "vungxa")) }
	t.Run("size", measureSize)
	t.Run("figures", measureFigures)
	t.Run("suggestions", measureSuggestions)
	t.Run("photo", measurePhoto)
	t.Run("imports", measureImports)
	t.Run("households", measureHouseholds)
	t.Run("office", measureOffice)
	t.Run("page", measurePage)
	t.Run("box", measureSmallBox)
	var link sync.WaitGroup // These two mostly wait, and measure no times.
	link.Go(func() { t.Run("link", measureLink) })
	t.Run("million", measureMillion)
	link.Wait()
	t.Run("month", measureMonth)
	t.Run("province", measureProvince)
	t.Run("checkpoints", measureCheckpoints)
}

// budget is an upper limit, and a row of the manual's table.
type budget struct {
	what  string
	limit float64
	unit  string
}

var budgetPage sync.Mutex // held while the manual's page is rewritten

// report prints a measurement, and writes it into the manual. The notes say what stands behind it.
func (b budget) report(t *testing.T, measured float64, notes ...string) {
	t.Helper()
	_, part, _ := strings.Cut(t.Name(), "/")
	row := b.row(part, measured, notes...)
	fmt.Println(row)
	budgetPage.Lock()
	defer budgetPage.Unlock()
	path := filepath.Join(repositoryRoot, "docs", "benchmarks.md")
	page, err := withBudgetRow(string(testkit.Must(os.ReadFile(path))), row)
	testkit.Check(t, err)
	testkit.Check(t, os.WriteFile(path, []byte(page), 0o644))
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

// toolOutput runs a command at the top of the repository, however long it takes, and returns its standard output.
func toolOutput(t *testing.T, input, name string, args ...string) string {
	t.Helper()
	var complaints strings.Builder
	cmd := exec.CommandContext(t.Context(), name, args...)
	cmd.Dir, cmd.Stdin, cmd.Stderr = repositoryRoot, strings.NewReader(input), &complaints
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%v: %v\n%s%s", cmd, err, tail(string(out), 4<<10), tail(complaints.String(), 4<<10))
	}
	return string(out)
}

// numberIn returns the number that stands in a text where the regular expression has the character #.
func numberIn(t *testing.T, text, pattern string) float64 {
	t.Helper()
	match := regexp.MustCompile(strings.Replace(pattern, "#", "([0-9.]+)", 1)).FindStringSubmatch(text)
	if match == nil {
		t.Fatalf("%q isn't in this output:\n%s", pattern, text)
	}
	return testkit.Must(strconv.ParseFloat(match[1], 64))
}

// benchFigures runs `vungxa bench`, and returns a function that looks its figures up.
func benchFigures(t *testing.T, args ...string) func(name string) float64 {
	out := toolOutput(t, "", testkit.Must(program()), slices.Concat([]string{"bench"}, args, []string{"--json"})...)
	return func(name string) float64 {
		for line := range strings.Lines(out) {
			var figure bench.Figure
			if testkit.Check(t, json.Unmarshal([]byte(line), &figure)); figure.Name == name {
				return figure.Value
			}
		}
		t.Fatalf("%s isn't among these figures:\n%s", name, out)
		return 0
	}
}

func measureSize(t *testing.T) {
	out := t.TempDir()
	toolOutput(t, "", "env", "OUT="+out, "deploy/packages/make.sh", "box-amd64")
	packages := testkit.Must(filepath.Glob(filepath.Join(out, "*.deb")))
	budget{"The box's package, to download", 25, "MB"}.report(t, megabytes(packages[0]),
		fmt.Sprintf("the program in it has %.1f MB", megabytes(testkit.Must(program()))))
}

func megabytes(file string) float64 { return float64(testkit.Must(os.Stat(file)).Size()) / 1e6 }

func measureLink(t *testing.T) {
	figure := benchFigures(t, "sync", "--over", "thin", "--lines", "lan", "--records", "100", "--dir", t.TempDir())
	edit := figure("thin/lan/one_edit/bytes_up")
	budget{"A sync with nothing new, on the thin link", 264, "B"}.report(t, figure("thin/lan/idle_cold/bytes"))
	budget{"One edit on the thin link", 170, "B"}.report(t, edit)
	budget{"Its receipt", 130, "B"}.report(t, figure("thin/lan/one_edit/bytes")-edit)
	budget{"300 saves on the thin link", 1200, "B"}.report(t, figure("thin/lan/300_saves/bytes"))

	out := toolOutput(t, "", "go", "test", "-count=1", "-vet=off", "-v", "./sync/fleet")
	budget{"A heartbeat with every field, forwarded", 200, "B"}.report(t, numberIn(t, out, "everything: # bytes"))

	// That test fails if a save is lost, and this one with it.
	out = toolOutput(t, "", "go", "test", "-count=1", "-vet=off", "-v", "-run=^TestRandomCuts$", "./sync/reconcile",
		"-cuts=1000")
	budget{"Sent again after a cut of the link, on average; the budget is a frame", reconcile.MaxFrame, "B"}.report(t,
		numberIn(t, out, "# a cut"), fmt.Sprintf("nothing is lost in %.0f cuts", numberIn(t, out, "# cuts in")))
}

func measureFigures(t *testing.T) {
	figure := benchFigures(t, "kpi")
	budget{"Updating all figures for one change, with 1,000,000 records, p50", 50, "µs"}.report(t,
		figure("kpi_change_of_1000000_p50"), fmt.Sprintf("%.0f µs with 1,000", figure("kpi_change_of_1000_p50")))
}

func measureSuggestions(t *testing.T) {
	figure := benchFigures(t, "ai")
	budget{"Peak memory of all suggestions, with the models but without Tesseract", 64, "MiB"}.report(t,
		figure("ai_memory_peak_with_models"))
	budget{"The models' file", 15, "MB"}.report(t, figure("ai_model_file"))
}

func measureProvince(t *testing.T) {
	out := toolOutput(t, "", "go", "run", "./node/cmd/benchintake", "-rows", "single,backlog")
	report := func(b budget, line string) {
		b.report(t, numberIn(t, out, line+".* # times"),
			fmt.Sprintf("%v ms against %v", numberIn(t, out, line+" # ms"), numberIn(t, out, line+".*SQLite # ms")))
	}
	report(budget{"A province's processor time for a single save, against SQLite", 8, "times"}, "a single save:")
	report(budget{"A province's processor time for a save in a backlog", 6, "times"}, "a backlog of 2000:")
}

func measureCheckpoints(t *testing.T) {
	const times, note = 8, "8 times what a store of 21 communes takes, with 22,500 checkpoints of four logs each"
	out := toolOutput(t, "", "go", "test", "-vet=off", "-run=^$", "-bench=^BenchmarkLoad$", "-benchtime=3x",
		"./node/decisions", fmt.Sprint("-communes=", 168/times))
	budget{"What ten years of checkpoints add to a province's memory", 100, "MB"}.report(t,
		times*numberIn(t, out, "# MB"), "live heap", note)
	budget{"What they add to its start", 5, "s"}.report(t, times*numberIn(t, out, "# ns/op")/1e9,
		fmt.Sprintf("%.1f s of it to open their tables", times*numberIn(t, out, "# s/open")), note)
}

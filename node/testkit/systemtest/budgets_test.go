//go:build linux && integration && ondemand

package systemtest

import (
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/vungxa/vungxa/node/app/bench"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/reconcile"
)

var budgetStores = flag.String("budgets", "", "measure the budgets, and keep their large stores in this directory")

const repositoryRoot = "../../.."

// TestBudgets is `make budgets`. It measures the built program, and fails only if something can't be measured. A
// budget that is missed is reported, since times depend on the machine.
//
// The first run builds two large offices, which can take over an hour, and keeps them. Requests go over HTTP, and
// memory is RssAnon.
func TestBudgets(t *testing.T) {
	if *budgetStores == "" {
		t.Fatal("-budgets is missing; run make budgets")
	}
	useShippedProgram(t)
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

// reportSlowest reports the slowest of some jobs, whose times are in milliseconds.
func (b budget) reportSlowest(t *testing.T, ms map[string]float64) {
	t.Helper()
	t.Log(ms)
	job := slowestJob(ms)
	b.report(t, ms[job], "the slowest: "+job)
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
	budget{"The box's package, to download", 25, "MB"}.report(t, megabytes(packages[0]))
	t.Logf("the program in it has %.1f MB", megabytes(testkit.Must(program())))
}

func megabytes(file string) float64 { return float64(testkit.Must(os.Stat(file)).Size()) / 1e6 }

// measureLink counts bytes that the released wire format fixes. A sync with nothing new takes 256 B at first, and up to
// 264 B as each side's counts of sessions and items grow. Of an edit, 117 B are the signature and the headers of IP,
// UDP and the link.
func measureLink(t *testing.T) {
	figure := benchFigures(t, "sync", "--over", "thin", "--lines", "lan", "--records", "100", "--dir", t.TempDir())
	edit := figure("thin/lan/one_edit/bytes_up")
	budget{"A sync with nothing new, on the thin link", 264, "B"}.report(t, figure("thin/lan/idle_cold/bytes"))
	budget{"One edit on the thin link", 200, "B"}.report(t, edit)
	budget{"Its receipt", 130, "B"}.report(t, figure("thin/lan/one_edit/bytes")-edit)
	budget{"300 saves on the thin link", 9262 / 2, "B"}.report(t, figure("thin/lan/300_saves/bytes"),
		"on a LAN; the budget is half of Automerge's there")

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
	out := toolOutput(t, "", "go", "run", "./tools/cmd/benchintake", "-rows", "single,backlog")
	report := func(b budget, line string) {
		b.report(t, numberIn(t, out, line+".* # times"),
			fmt.Sprintf("%v ms against %v", numberIn(t, out, line+" # ms"), numberIn(t, out, line+".*SQLite # ms")))
	}
	report(budget{"A province's processor time for a single save, against SQLite", 8, "times"}, "a single save:")
	report(budget{"A province's processor time for a save in a backlog", 6, "times"}, "a backlog of 2000:")
}

// measureCheckpoints loads an eighth of a province's communes, each with 22,500 checkpoints of four logs.
func measureCheckpoints(t *testing.T) {
	const times, note = 8, "extrapolated from 21 communes"
	out := toolOutput(t, "", "go", "test", "-vet=off", "-run=^$", "-bench=^BenchmarkLoad$", "-benchtime=3x",
		"./node/records/checkpoints", fmt.Sprint("-communes=", 168/times))
	budget{"What ten years of checkpoints add to a province's memory", 100, "MB"}.report(t,
		times*numberIn(t, out, "# MB"), "live heap", note)
	budget{"What they add to its start", 5, "s"}.report(t, times*numberIn(t, out, "# ns/op")/1e9, note)
}

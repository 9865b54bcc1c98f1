package benefits

import (
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/app/demo/sample"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/testkit"
)

var size = flag.Int("households", 100, "the size of the commune that is compared with SQL; a real one has 3000")

// The records go to SQLite as they are stored, and testdata/findings.sql applies the rules to them on its own.
func TestFindingsEqualSQL(t *testing.T) {
	if _, err := exec.LookPath("sqlite3"); err != nil {
		t.Skip("no sqlite3 to compare with: apt install sqlite3")
	}
	m := newOffice(t)
	m.world.Advance(33 * day) // to 26 December, when a year of birth alone matters and the year's review is over
	scope := downlink.ScopeOf(communeCode)
	c := sample.NewCommune(sample.Options{Seed: 1, Today: m.world.Now(), Households: *size})
	testkit.Must(households.Save(t.Context(), m.Node, m.cfg.Pack(), officer, c.Changes(scope)...))
	script := string(testkit.Must(os.ReadFile("testdata/schema.sql"))) + plantMore(m, c) + dump(m)

	all := measure(m)
	var got []string
	kinds := map[Kind]int{}
	for _, f := range all.Findings {
		got = append(got, fmt.Sprint(f.Kind, "|", f.Resident, "|", f.Payment))
		kinds[f.Kind]++
	}
	for _, h := range testkit.Must(m.Counts(t.Context())).Communes[0].Hamlets {
		got = append(got, fmt.Sprint("count|", h.Name, "|", h.Unserved, "|", h.Unsure))
	}
	t.Logf("%d households, %d people, %d payments: %v", all.Households, all.People, len(c.Payments), kinds)

	sqlite := exec.Command("sqlite3", "-bail")
	sqlite.Stdin = strings.NewReader(script + string(testkit.Must(os.ReadFile("testdata/findings.sql"))))
	out, err := sqlite.CombinedOutput()
	if err != nil {
		t.Fatalf("sqlite3: %v: %.500s", err, out)
	}
	want := strings.Split(strings.TrimSpace(string(out)), "\n")
	slices.Sort(got)
	slices.Sort(want)
	testkit.Equal(t, "the findings", got, want)

	for _, kind := range []Kind{Due, MaybePaid, Gone, MaybeGone, Twice} {
		testkit.Equal(t, "some are "+string(kind), kinds[kind] > 0, true)
	}
	for _, p := range slices.Concat(c.Truth.Turning75, c.Truth.Over75, c.Truth.Turning70) {
		testkit.Equal(t, "a planted pensioner is due", slices.Contains(got, "due|"+p.ID(scope).String()+"|"), true)
	}
	testkit.Equal(t, "rows to stop", kinds[Gone], len(c.Truth.DeadPaid)+len(c.Truth.LeftPaid))
}

// plantMore adds what the generator lacks: second rows, small pensions and merged old people. It returns the merges as
// SQL.
func plantMore(m *machine, c *sample.Commune) (sql string) {
	scope := downlink.ScopeOf(communeCode)
	for _, old := range c.Truth.Over75 {
		r := old.Resident(scope)
		r.Number = ""
		second := m.add(r)
		m.merge(r.ID, second)
		sql += fmt.Sprintf("insert into merged values ('%s');\n", second)
		m.add(payment{Name: r.Name, Number: old.Number, Kind: households.Pension, Amount: 300_000})
	}
	for _, served := range c.Truth.Served {
		for _, kind := range []households.PaymentKind{households.Pension, households.SocialAllowance} {
			m.add(payment{Name: served.Name, Number: served.Number, Kind: kind})
		}
	}
	return sql
}

// dump returns the registers as SQL. SQLite can't remove accents, so each record also gets its folded name.
func dump(m *machine) string {
	var sql strings.Builder
	quote := strings.NewReplacer("'", "''").Replace
	for _, collection := range []string{households.Residents, households.Reviews, households.Payments} {
		for _, record := range m.All(collection) {
			name, _ := record.Values["HoTen"].(string)
			fmt.Fprintf(&sql, "insert into record values ('%s', '%s', '%s', '%s');\n", collection, record.ID,
				quote(fold.Text(name)), quote(string(testkit.Must(json.Marshal(record.Values)))))
		}
	}
	return sql.String()
}

// measure returns the findings, and logs what they cost.
func measure(m *machine) Findings {
	heap := func() int64 {
		var stats runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&stats)
		return int64(stats.HeapAlloc)
	}
	timed := func() (Findings, time.Duration) {
		start := time.Now()
		return testkit.Must(m.Findings(m.t.Context())), time.Since(start)
	}
	_, first := timed()
	all, again := timed()
	with := heap()
	m.survey.Reset()
	m.t.Logf("after a change: %v; unchanged: %v; kept in memory: %d KB", first, again, (with-heap())/1024)
	return all
}

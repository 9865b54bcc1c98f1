//go:build linux && ondemand

package postgres

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/testkit"
)

// asSQL returns an amount as the query in differences prints it.
func asSQL(a overview.Amount) string {
	cells := []string{a.State}
	for _, n := range []*float64{a.Value, a.Low, a.High} {
		if cells = append(cells, ""); n != nil {
			cells[len(cells)-1] = strconv.FormatFloat(*n, 'f', 6, 64)
		}
	}
	return strings.Join(cells, "|")
}

// coverageAsSQL returns how many communes the API's figures are about, how many are complete, and the unsent saves.
func coverageAsSQL(r overview.Reach) string {
	if r.Cover != nil {
		return fmt.Sprintf("%d|%d|%d", r.Cover.Joined, r.Cover.Complete, r.Unsent)
	}
	return fmt.Sprintf("%d|%d|%d", r.Coverage.Communes, r.Coverage.Communes-len(r.Coverage.Gaps), r.Unsent)
}

// differences compares a schema's figures with the API's: each unit's in four months, and the total's in one.
func differences(s *server, schema string, api caller) (wrong []string, compared int) {
	lines := func(query string) []string { return strings.Split(s.sql("SET search_path = "+schema+"; "+query), "\n") }
	want, got := map[string]string{}, map[string]string{}
	ids, all := lines("SELECT id FROM _figure_names"), lines("SELECT DISTINCT month FROM _figures ORDER BY 1 DESC")
	for _, month := range []string{all[0], all[1], all[2], all[months-1]} {
		for some := range slices.Chunk(ids, 20) {
			var units []overview.Office
			api.ask("GET", "/overview/communes?period="+month[:7]+"&figures="+strings.Join(some, ","), "", &units)
			for _, u := range units {
				want[u.Code] = coverageAsSQL(u.Reach)
				for i, id := range some {
					want[u.Code+" "+month+" "+id] = asSQL(u.Values[i])
				}
			}
		}
	}
	total := lines("SELECT unit FROM _coverage ORDER BY length(unit), unit LIMIT 1")[0]
	for _, id := range ids {
		var e overview.Explanation
		api.ask("GET", "/figures/"+id+"?period="+all[1][:7], "", &e)
		want[total], want[total+" "+all[1]+" "+id] = coverageAsSQL(e.Reach), asSQL(e.Card.Now)
	}
	for _, line := range slices.Concat(lines("SELECT unit, joined, complete, unsent FROM _coverage"),
		lines(`SELECT unit || ' ' || month || ' ' || figure, state, value, low, high FROM _figures`)) {
		key, rest, _ := strings.Cut(line, "|")
		if cells := strings.Split(rest, "|"); len(cells) == 4 {
			parse := func(text string) *float64 {
				if text == "" {
					return nil
				}
				return new(testkit.Must(strconv.ParseFloat(text, 64)))
			}
			rest = asSQL(overview.Amount{State: cells[0], Value: parse(cells[1]), Low: parse(cells[2]), High: parse(cells[3])})
		}
		got[key] = rest
	}
	for key := range want {
		if got[key] != want[key] {
			wrong = append(wrong, fmt.Sprintf("%s: the API has %q, the database %q", key, want[key], got[key]))
		}
	}
	return wrong, len(want)
}

func TestExportedFiguresEqualThoseOfTheAPI(t *testing.T) {
	s, dir := startServer(t), t.TempDir()
	s.sql("CREATE SCHEMA centre; GRANT USAGE, CREATE ON SCHEMA centre TO vungxa")
	var demo struct {
		Nodes []struct{ Role, URL, Dir string }
	}
	stop := begin(t, &demo, "demo", "--tour", "--dir", dir, "--listen", "127.0.0.1:0")
	dsn, servers := dsnFile(t, s.dsn()), map[string]string{}
	export := func(schema string, more ...string) {
		s.idle()
		vungxa(t, append([]string{"export", "postgres", "--dir", servers[schema], "--dsn-file", dsn, "--schema", schema},
			more...)...)
	}
	for _, n := range demo.Nodes {
		schema := map[string]string{"province": "vungxa", "centre": "centre"}[filepath.Base(n.Dir)]
		if schema == "" {
			continue
		}
		servers[schema] = n.Dir
		api := caller{t, n.URL, vungxa(t, "token", "new", "test", "--rights", "figures", "--dir", n.Dir)}
		// The demo's offices go on sending, so a difference counts only if it stays.
		eventually(t, "the figures in "+schema+" are the API's", time.Second, func() bool {
			export(schema)
			wrong, compared := differences(s, schema, api)
			t.Logf("%s: %d of %d differ: %q", schema, len(wrong), compared, wrong[:min(len(wrong), 3)])
			return len(wrong) == 0 && s.sql("SELECT 1 FROM "+schema+"._figures WHERE value > 0 LIMIT 1") != ""
		})
	}
	if len(servers) != 2 {
		t.Fatalf("the demo has the nodes %+v", demo.Nodes)
	}
	const levels = "SELECT string_agg(DISTINCT level, ' ') FROM "
	s.has(levels+"vungxa._coverage", "commune province")
	s.has(levels+"centre._coverage", "country province")
	s.has("SELECT count(*) > 0 FROM _coverage WHERE gap IS NOT NULL AND complete = 0", "t")

	t.Log("a later export mends rows under a view, also from a province that is stopped and so knows no coverage")
	stop(os.Interrupt)
	const received = "SELECT count(*), sum(value) FROM _figures WHERE figure = 'dossiers.received'"
	export("vungxa", "--rebuild")
	before := s.sql(received)
	s.sql(`CREATE VIEW theirs AS SELECT * FROM _figures; UPDATE _figures SET value = -1;
		INSERT INTO _figures (id, figure) VALUES ('gone', 'dossiers.received')`)
	export("vungxa")
	s.has(received, before)
	s.has("SELECT count(complete) FROM _coverage", "0")
}

func TestFollowingExportComputesFiguresAgainOnlyAfterItsInterval(t *testing.T) {
	s, o := startServer(t), newOffice(t, "Subject")
	o.records.Overview = func(context.Context) (*overview.Desk, error) {
		o.Figures().Wait()
		return overview.Open(o, o.records.Pack, nil)
	}
	for interval, want := range map[time.Duration]int{time.Hour: 1, time.Nanosecond: 4} {
		computed, steps, enough := 0, 0, errors.New("enough")
		s.idle()
		_, err := o.try(s.dsn(), rebuild, func(e *Export) {
			e.Follow, e.interval = true, interval
			e.Ask = func(ctx context.Context, order Order) (Page, error) {
				if order.Wait = false; order.Figures {
					computed++
				} else if steps++; steps > 4 {
					return Page{}, enough
				}
				return o.records.Page(ctx, order)
			}
		})
		if !errors.Is(err, enough) || computed != want {
			t.Errorf("with an interval of %v they were computed %d times, want %d: %v", interval, computed, want, err)
		}
	}
}

//go:build linux && ondemand

package postgres

import (
	"bytes"
	"encoding/json"
	"flag"
	"fmt"
	"math"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/testkit"
)

var (
	program = flag.String("vungxa", "", "the built program")
	rows    = flag.Int("rows", 2000, "dossiers to measure with")
)

func eventually(t *testing.T, what string, every time.Duration, holds func() bool) {
	t.Helper()
	again, late := time.NewTicker(every), time.After(5*time.Minute)
	defer again.Stop()
	for !holds() {
		select {
		case <-again.C:
		case <-late:
			t.Fatalf("not in time: %s", what)
		}
	}
}

const password = "only for this test"

func vungxa(t *testing.T, args ...string) string {
	t.Helper()
	return typing(t, password, args...)
}

// typing runs the program with some input, and returns what it prints.
func typing(t *testing.T, input string, args ...string) string {
	t.Helper()
	var said bytes.Buffer
	cmd := exec.Command(*program, append([]string{"--lang", "en"}, args...)...)
	cmd.Stdin, cmd.Stderr = strings.NewReader(input+"\n"), &said
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("vungxa %v: %v\n%s%s", args, err, out, &said)
	}
	return strings.TrimSpace(string(out))
}

// begin starts the program and reads the first JSON object that it prints.
func begin(t *testing.T, first any, args ...string) (end func(os.Signal)) {
	t.Helper()
	cmd := exec.Command(*program, append(args, "--json", "--lang", "en")...)
	cmd.Stderr, cmd.SysProcAttr = t.Output(), &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	out, err := cmd.StdoutPipe()
	testkit.Check(t, err)
	testkit.Check(t, cmd.Start())
	end = func(s os.Signal) { _, _ = cmd.Process.Signal(s), cmd.Wait() } // it may have ended before
	t.Cleanup(func() { end(os.Interrupt) })
	testkit.Check(t, json.NewDecoder(out).Decode(first))
	return end
}

// caller is a program with a token.
type caller struct {
	t          *testing.T
	url, token string
}

func (c caller) ask(method, path, body string, answer any) {
	c.t.Helper()
	r, err := http.NewRequest(method, c.url+"api/v0"+path, strings.NewReader(body))
	testkit.Check(c.t, err)
	r.Header.Set("Authorization", "Bearer "+c.token)
	resp, err := (&http.Transport{DisableKeepAlives: true}).RoundTrip(r)
	testkit.Check(c.t, err)
	defer resp.Body.Close()
	if resp.StatusCode/100 != 2 {
		c.t.Fatalf("%s %s: %s", method, path, resp.Status)
	}
	testkit.Check(c.t, json.NewDecoder(resp.Body).Decode(answer))
}

type figureSet struct {
	Groups []struct {
		Cards []struct {
			ID  string
			Now struct{ Value *float64 }
		}
	}
}

func (c caller) figures(year string) (set figureSet) {
	c.ask("GET", "/overview/sets/operations?period="+year, "", &set)
	return set
}

// figuresInSQL are the page's figures; IN_YEAR stands for the last 360 days, and DROPPED for work that ended
// without a result.
var figuresInSQL = map[string]string{
	"received":         "count(*) FILTER (WHERE _received IN_YEAR)",
	"resolved":         "count(*) FILTER (WHERE _resolved IN_YEAR AND NOT DROPPED)",
	"withdrawn":        "count(*) FILTER (WHERE _resolved IN_YEAR AND TrangThaiHoSo = '7')",
	"refused":          "count(*) FILTER (WHERE _resolved IN_YEAR AND TrangThaiHoSo = '3')",
	"stopped":          "count(*) FILTER (WHERE _resolved IN_YEAR AND TrangThaiHoSo = '8')",
	"open":             "count(*) FILTER (WHERE coalesce(_received <= now(), true) AND (_resolved > now() OR _resolved IS NULL AND NOT _closed))",
	"overdue":          "count(*) FILTER (WHERE _first_due < now() AND (_resolved > now() OR _resolved IS NULL AND NOT _closed))",
	"on_time":          "100 * avg((_resolved <= _first_due)::int) FILTER (WHERE _resolved IN_YEAR)",
	"extended":         "count(_extended) FILTER (WHERE _resolved IN_YEAR OR _extended < now() AND (_resolved > now() OR _resolved IS NULL AND NOT _closed))",
	"days":             "avg(floor(extract(epoch FROM _resolved - _received) / 60)) FILTER (WHERE _resolved IN_YEAR AND _resolved >= _received AND NOT DROPPED) / 1440",
	"online_share":     "100 * avg((KenhThucHien = '2')::int) FILTER (WHERE _received IN_YEAR)",
	"supplement_share": "100 * avg((NgayYeuCauBoSung IS NOT NULL)::int) FILTER (WHERE _received IN_YEAR)",
	"made":             "sum(SoBan) FILTER (WHERE _received IN_YEAR)",
	"fees":             "coalesce(sum(Phi) FILTER (WHERE _received IN_YEAR), 0)",
	"no_channel":       "count(*) FILTER (WHERE _received IN_YEAR AND KenhThucHien IS NULL)",
	"no_ending":        "count(*) FILTER (WHERE _received IN_YEAR AND _closed AND _resolved IS NULL)",

	"no_status": `count(*) FILTER (WHERE TrangThaiHoSo IS NULL AND (_resolved IN_YEAR
		OR coalesce(_received <= now(), true) AND coalesce(_resolved > now(), true)))`,
	"no_receipt": `count(*) FILTER (WHERE _received IS NULL AND (_resolved IN_YEAR
		OR NOT DROPPED AND (_resolved > now() OR _resolved IS NULL AND NOT _closed)))`,
	"punctual": `100 * avg(coalesce(_resolved <= _first_due, false)::int) FILTER (
		WHERE _resolved IN_YEAR AND _first_due IS NOT NULL
		OR _first_due < now() AND (_resolved > now() OR _resolved IS NULL AND NOT _closed))`,
}

func TestSQLGivesTheFiguresOfTheProvincesPage(t *testing.T) {
	s := startServer(t)
	var demo struct {
		Nodes []struct{ Role, URL, Dir string }
	}
	begin(t, &demo, "demo", "--dir", t.TempDir(), "--listen", "127.0.0.1:0")
	pages, dirs := map[string]caller{}, map[string]string{}
	for _, n := range demo.Nodes {
		pages[n.Role], dirs[n.Role] = caller{t, n.URL, vungxa(t, "token", "new", "test", "--rights", "figures", "--dir", n.Dir)}, n.Dir
	}
	export := []string{"export", "postgres", "--dir", dirs["province"], "--dsn-file", dsnFile(t, s.dsn())}
	t.Log(vungxa(t, export...)) // while the office is still sending
	year := s.sql("SELECT (current_date - 360) || '..' || current_date")
	var board figureSet
	eventually(t, "the province has what the office has", 300*time.Millisecond, func() bool {
		board = pages["province"].figures(year)
		return reflect.DeepEqual(board, pages["box"].figures(year)) && reflect.DeepEqual(board, pages["laptop"].figures(year))
	})
	t.Log(vungxa(t, export...))
	compared := 0
	for _, group := range board.Groups {
		table, _, _ := strings.Cut(group.Cards[0].ID, ".")
		restricted := listed(t, dirs["province"], table, "--restricted") - listed(t, dirs["province"], table)
		dropped := "false"
		if table == "dossiers" {
			dropped = "coalesce(TrangThaiHoSo IN ('3', '7', '8'), false)"
		}
		expand := strings.NewReplacer("IN_YEAR", "BETWEEN current_date - 360 AND now()", "DROPPED", dropped)
		for _, card := range group.Cards {
			figure := strings.TrimPrefix(card.ID, table+".")
			if restricted > 0 && figure != "received" {
				continue // the page counts them, and the database doesn't have them
			}
			if card.ID == "dossiers.fees" || figure == "reopened" {
				continue // The database has no date of payment or reopening, as its README says.
			}
			query, known := figuresInSQL[figure]
			if !known {
				t.Errorf("figuresInSQL lacks %s", card.ID)
				continue
			}
			said := s.sql("SELECT " + expand.Replace(query) + " FROM " + table)
			if card.Now.Value == nil && said == "" {
				continue
			}
			got, err := strconv.ParseFloat(said, 64)
			if err != nil || card.Now.Value == nil {
				t.Fatalf("%s: the page has %v, SQL %q", card.ID, card.Now.Value, said)
			}
			t.Logf("%-26s page %12.3f   SQL %12.3f   restricted %d", card.ID, *card.Now.Value, got, restricted)
			if compared++; math.Abs(got+float64(restricted)-*card.Now.Value) > 0.001 {
				t.Errorf("%s differs", card.ID)
			}
		}
	}
	if compared < 18 {
		t.Errorf("only %d figures were compared", compared)
	}
	if audit := vungxa(t, "audit", "--dir", dirs["province"]); !strings.Contains(audit, "PostgreSQL 127.0.0.1") || strings.Contains(audit, "of-the-test") {
		t.Errorf("the log of administration:\n%s", audit)
	}
}

// listed is how many records an exported file has.
func listed(t *testing.T, dir, collection string, flags ...string) (n int) {
	said := vungxa(t, append([]string{"export", "--dir", dir, "--collection", collection, filepath.Join(t.TempDir(), "list.csv")}, flags...)...)
	_, err := fmt.Sscan(strings.ReplaceAll(said, ",", ""), &n)
	testkit.Check(t, err)
	return n
}

func importDossiers(t *testing.T, dir, status string) {
	list := []byte("Mã hồ sơ;Thủ tục;Họ và tên;Ngày nhận;Trạng thái\n")
	for i := range *rows {
		list = fmt.Appendf(list, "T-%d;Đăng ký khai sinh;Nguyễn Văn Thử;%d/%d/2025 8:%02d;%s\n", i, i%28+1, i%12+1, i%60, status)
	}
	file := filepath.Join(t.TempDir(), "list.csv")
	testkit.Check(t, os.WriteFile(file, list, 0o600))
	vungxa(t, "import", "--dir", dir, "--collection", "dossiers", file)
}

// The export is measured, and then goes on through a crash of each of the three programs.
func TestSpeedLagAndCrashes(t *testing.T) {
	s, dir := startServer(t), filepath.Join(t.TempDir(), "node")
	export := []string{"export", "postgres", "--dir", dir, "--dsn-file", dsnFile(t, s.dsn())}
	measure := func(what string, more ...string) {
		s.idle()
		begun := time.Now()
		said := vungxa(t, append(export, more...)...)
		t.Logf("%s: %.0f rows a second, with the command's start (%s)", what, float64(*rows)/time.Since(begun).Seconds(), said)
	}
	vungxa(t, "new", "--practice", "--dir", dir, "--commune", "03646", "--officer", "Lê Thử", "--password-stdin")
	importDossiers(t, dir, "Mới đăng ký")
	measure("first load, from a stopped node")
	importDossiers(t, dir, "Đang xử lý")
	app := caller{t: t, token: vungxa(t, "token", "new", "test", "--rights", "write", "--collections", "petitions", "--dir", dir)}
	run := func() func(os.Signal) {
		var started struct{ URL string }
		end := begin(t, &started, "run", "--dir", dir, "--listen", "127.0.0.1:0")
		app.url = started.URL
		return end
	}
	endNode := run()
	measure("upserts")
	s.has("SELECT TrangThaiHoSo, count(*) FROM dossiers GROUP BY 1", fmt.Sprint("4|", *rows))
	measure("rebuild", "--rebuild")

	save := func() string {
		var made struct{ ID string }
		app.ask("POST", "/collections/petitions/records", `{"values": {"NoiDung": "Đèn hỏng"}}`, &made)
		return made.ID
	}
	conn := s.connect()
	arrives := func(id string) time.Duration {
		begun := time.Now()
		eventually(t, "a save arrives", time.Millisecond, func() bool { return s.over(conn, "SELECT 1 FROM petitions WHERE id = '"+id+"'") != "" })
		return time.Since(begun)
	}
	endExport := begin(t, &Done{}, append(export, "--follow")...)
	var lags []time.Duration
	for range 100 {
		lags = append(lags, arrives(save()).Round(100*time.Microsecond))
	}
	slices.Sort(lags)
	t.Logf("lag from a save's answer until SQL has its row: median %v, 95 of 100 within %v", lags[50], lags[94])

	s.crash()
	id := save()
	s.start()
	conn = s.connect()
	arrives(id)
	save()
	endNode(os.Kill)
	run()
	arrives(save())
	save()
	endExport(os.Kill)
	save()
	var done Done
	begin(t, &done, append(export, "--follow")...)
	s.has("SELECT count(*) FROM petitions", "105")
	if done.Loaded > 0 {
		t.Errorf("after the crashes everything was loaded again: %+v", done)
	}
}

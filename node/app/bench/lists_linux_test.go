package bench

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"syscall"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/app/demo"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
)

var (
	listsIn      = flag.String("lists", "", "directory of the offices that BenchmarkLists fills and finds again")
	listsRecords = flag.Int("lists.records", 1000, "how many dossiers its box holds")
)

// Every kind of list, filter and search that the page asks for, of a box whose dossiers
// the province has but for the last few: wall clock at p50 and p99, and processor time.
//
//	go test ./node/app/bench -run '^$' -bench Lists -benchtime 50x -lists DIR -lists.records 100000
func BenchmarkLists(b *testing.B) {
	office, err := listsOffice(b)
	testkit.Check(b, err)
	defer func() {
		if err := office.Close(); err != nil {
			b.Error(err)
		}
	}()
	e := office.Engine()
	for _, kind := range listKinds(*listsRecords) {
		b.Run(kind.name, func(b *testing.B) {
			var took []time.Duration
			var total int
			before := processorTime(b)
			for i := 0; b.Loop(); i++ {
				began := time.Now()
				q := kind.query(i)
				if q.Collection, q.Limit = "dossiers", 50; kind.then > 0 {
					q.Limit = kind.then
				}
				page, err := e.Search(context.Background(), q)
				if err == nil && kind.then > 0 {
					q.Cursor, q.Limit = page.Next, 50
					page, err = e.Search(context.Background(), q)
				}
				testkit.Check(b, err)
				took, total = append(took, time.Since(began)), page.Total
			}
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(float64(processorTime(b)-before)/float64(b.N)/1e6, "cpu-ms")
			b.ReportMetric(percentile(took, 50, time.Millisecond), "p50-ms")
			b.ReportMetric(percentile(took, 99, time.Millisecond), "p99-ms")
			b.ReportMetric(float64(total), "found")
		})
	}
}

// What the bar above each page asks as someone types, in the same box: people, records and
// procedures that have the words.
//
//	go test ./node/app/bench -run '^$' -bench Bar -benchtime 50x -lists DIR -lists.records 100000
func BenchmarkBar(b *testing.B) {
	office, err := listsOffice(b)
	testkit.Check(b, err)
	defer func() {
		if err := office.Close(); err != nil {
			b.Error(err)
		}
	}()
	desk := &reception.Desk{Engine: office.Engine(), Pack: office.Pack, Now: time.Now}
	for _, words := range []string{"n", "ng", "nguyen", "nguyen v", "nguyen van a", "ba", "ban sao tu ban chinh", "09", "0912"} {
		b.Run(words, func(b *testing.B) {
			var took []time.Duration
			before := processorTime(b)
			for b.Loop() {
				began := time.Now()
				if _, err := desk.Find(context.Background(), words, 5); err != nil {
					b.Fatal(err)
				}
				took = append(took, time.Since(began))
			}
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(float64(processorTime(b)-before)/float64(b.N)/1e6, "cpu-ms")
			b.ReportMetric(percentile(took, 50, time.Millisecond), "p50-ms")
			b.ReportMetric(percentile(took, 99, time.Millisecond), "p99-ms")
		})
	}
}

type listKind struct {
	name  string
	query func(i int) engine.Query
	then  int // the page behind so many is asked for too
}

func listKinds(records int) []listKind {
	day := func(i int) int64 { return receivedAt(i * 7919 % records).UnixMilli() }
	between := func(i int, days int64) []engine.Filter {
		return []engine.Filter{{Field: "NgayTiepNhan", Op: engine.From, Value: day(i)}, {Field: "NgayTiepNhan", Op: engine.To, Value: day(i) + days*24*3600_000}}
	}
	always := func(q engine.Query) func(int) engine.Query { return func(int) engine.Query { return q } }
	tick := func(t engine.Tick) engine.Query { return engine.Query{Tick: &t} }
	return []listKind{
		{"all", always(engine.Query{}), 0},
		{"all by name", always(engine.Query{SortField: "ChuHoSo"}), 0},
		{"all by name, descending", always(engine.Query{SortField: "ChuHoSo", Desc: true}), 0},
		{"all by a mostly empty field", always(engine.Query{SortField: "MoLaiLuc"}), 0},
		{"a word of all by a mostly empty field", always(engine.Query{Text: "mau", SortField: "MoLaiLuc"}), 200},
		{"all, a later page", always(engine.Query{}), 200},
		{"one day", func(i int) engine.Query { return engine.Query{Filters: between(i, 1)} }, 0},
		{"one week", func(i int) engine.Query { return engine.Query{Filters: between(i, 7)} }, 0},
		{"one week by name", func(i int) engine.Query { return engine.Query{Filters: between(i, 7), SortField: "ChuHoSo"} }, 0},
		{"from a date", func(i int) engine.Query { return engine.Query{Filters: between(i, 0)[:1]} }, 0},
		{"to a date", func(i int) engine.Query { return engine.Query{Filters: between(i, 0)[1:]} }, 0},
		{"no date", always(engine.Query{Filters: []engine.Filter{{Field: "NgayTiepNhan", Op: engine.Missing}}}), 0},
		{"a status of most", always(engine.Query{Filters: []engine.Filter{{Field: "TrangThaiHoSo", Op: engine.Equal, Value: "10"}}}), 0},
		{"a status of few", always(engine.Query{Filters: []engine.Filter{{Field: "TrangThaiHoSo", Op: engine.Equal, Value: "2"}}}), 0},
		{"a channel and a status", always(engine.Query{Filters: []engine.Filter{{Field: "KenhThucHien", Op: engine.Equal, Value: "2"}, {Field: "TrangThaiHoSo", Op: engine.Equal, Value: "10"}}}), 0},
		{"a word of all", always(engine.Query{Text: "mau"}), 0},
		{"a word of all, a later page", always(engine.Query{Text: "mau"}), 200},
		{"a word of all by name", always(engine.Query{Text: "mau", SortField: "ChuHoSo"}), 0},
		{"a word of a tenth", always(engine.Query{Text: "nguyen "}), 0},
		{"a letter", always(engine.Query{Text: "n"}), 0},
		{"a name", always(engine.Query{Text: "nguyen van an"}), 0},
		{"several common words", always(engine.Query{Text: "ban sao tu ban chinh giay to"}), 0},
		{"a telephone", func(i int) engine.Query {
			return engine.Query{Text: fullDossier(i * 7919 % records)["SoDienThoai"].(string)}
		}, 0},
		{"a word of none", always(engine.Query{Text: "xyzzy"}), 0},
		{"a word of none and one of all", always(engine.Query{Text: "mau xyzzy"}), 0},
		{"flagged", always(engine.Query{Flagged: true}), 0},
		{"conflicted", always(engine.Query{Conflicted: true}), 0},
		{"open", always(engine.Query{Open: true}), 0},
		{"overdue", always(engine.Query{Overdue: true}), 0},
		{"here", always(tick(engine.Here)), 0},
		{"at the office", always(tick(engine.Office)), 0},
		{"at the province", always(tick(engine.Province)), 0},
	}
}

func processorTime(b *testing.B) int64 {
	var u syscall.Rusage
	testkit.Check(b, syscall.Getrusage(syscall.RUSAGE_SELF, &u))
	return u.Utime.Nano() + u.Stime.Nano()
}

// listsOffice opens the box, and fills it where it isn't there.
func listsOffice(b *testing.B) (*daemon.Daemon, error) {
	dir := *listsIn
	if dir == "" {
		dir = b.TempDir()
	}
	open := func() (*daemon.Daemon, error) {
		return daemon.OpenOffice(filepath.Join(dir, "box"), daemon.Options{Now: time.Now, Rand: rand.Reader, Log: slog.New(slog.DiscardHandler)})
	}
	if _, err := os.Stat(filepath.Join(dir, "filled")); !errors.Is(err, fs.ErrNotExist) {
		return open()
	}
	if err := demo.Provision(dir, rand.Reader); err != nil {
		return nil, err
	}
	office, err := open()
	if err != nil {
		return nil, err
	}
	if err := fillLists(b.Context(), office, *listsRecords); err != nil {
		return nil, errors.Join(err, office.Close())
	}
	return office, os.WriteFile(filepath.Join(dir, "filled"), nil, 0o600)
}

// fillLists stores dossiers, some of which a check marks, lets the province sign for
// them, and edits a few, some of them twice at once.
func fillLists(ctx context.Context, office *daemon.Daemon, records int) error {
	e := office.Engine()
	var ids []crdt.RecordID
	for i := 0; i < records; i += crdt.MaxRecords {
		var rows []engine.Row
		for j := i; j < min(i+crdt.MaxRecords, records); j++ {
			v := fullDossier(j)
			if j%500 == 3 {
				v["NgayNop"] = receivedAt(j).Add(time.Hour).UnixMilli()
			}
			rows = append(rows, engine.Row{Key: fmt.Sprintf("bench-%07d", j), Values: v})
		}
		outcomes, err := e.Upsert(ctx, "bench", "dossiers", rows, false)
		if err != nil {
			return err
		}
		ids = append(ids, outcomes[0].Record)
	}
	if err := provinceSigns(office); err != nil {
		return err
	}
	for i := range min(200, len(ids)) {
		id := ids[i*len(ids)/min(200, len(ids))]
		v, err := e.Get(ctx, "dossiers", id)
		if err != nil {
			return err
		}
		for n := range 1 + i%2 {
			change := engine.Change{Collection: "dossiers", Record: &id, Seen: v.Version, Values: map[string]any{"ChuHoSo": fmt.Sprint("Người Khác ", n)}}
			if _, err := e.Save(ctx, engine.Save{Officer: fmt.Sprint("bench ", n), Class: crdt.ClassRecords, Changes: []engine.Change{change}}); err != nil {
				return err
			}
		}
	}
	return nil
}

func provinceSigns(office *daemon.Daemon) error {
	for _, d := range office.Certified() {
		if d.Role != "province" {
			continue
		}
		device, err := crdt.ParseDevice(d.Device)
		if err != nil {
			return err
		}
		heads, err := office.Engine().Heads(demo.Scope())
		if err != nil {
			return err
		}
		r := &identity.Receipt{Signer: device, Scope: demo.Scope(), HubEpoch: 1, Index: 1}
		for _, log := range slices.SortedFunc(maps.Keys(heads), crdt.LogID.Compare) {
			r.Heads = append(r.Heads, identity.LogHead{Log: log, Head: heads[log]})
		}
		if err := r.Sign(func([]byte) []byte { return make([]byte, ed25519.SignatureSize) }); err != nil {
			return err
		}
		return office.Engine().StoreReceipt(r)
	}
	return errors.New("no province is certified")
}

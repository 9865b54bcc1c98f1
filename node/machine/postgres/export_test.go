//go:build linux && ondemand

package postgres

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"io/fs"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
)

const testPack = `
pack: {id: test, version: 1, label: &l, utc_offset: "+07:00"}
roles: [{id: head, label: &l, hint: &l, rights: [read]}]
collections:
  - id: cases
    label: &l
    title: Subject
    columns: [Subject]
    sort: {field: Subject}
    secret: {flag: Secret, roles: [head]}
    database: [MARKED]
    sections: [{label: &l, fields: [Subject, Order, Day, At, Done, Papers, Phone, Secret]}]
    fields:
      - {id: 1, name: Subject, label: &l, type: text, sortable: true}
      - {id: 2, name: Order, label: &l, type: integer}
      - {id: 3, name: Day, label: &l, type: date}
      - {id: 4, name: At, label: &l, type: datetime}
      - {id: 5, name: Done, label: &l, type: bool}
      - {id: 6, name: Papers, label: &l, type: list}
      - {id: 7, name: Phone, label: &l, type: text}
      - {id: 8, name: Secret, label: &l, type: bool, policy: max}
`

type values = map[string]any

// office is a real engine that exports.
type office struct {
	*engine.Bare
	t       *testing.T
	dir     string
	key     ed25519.PrivateKey
	records Records
}

func newOffice(t *testing.T, marked string) *office {
	_, key, err := ed25519.GenerateKey(nil)
	testkit.Check(t, err)
	o := &office{t: t, dir: t.TempDir(), key: key}
	o.open(marked)
	t.Cleanup(func() { testkit.Check(t, o.Close()) })
	return o
}

func (o *office) open(marked string, overlays ...fs.FS) {
	if o.Bare != nil {
		testkit.Check(o.t, o.Close())
	}
	pack, err := schema.Load(fstest.MapFS{"pack.yaml": {Data: []byte(strings.NewReplacer("&l", "{vi: Thử, en: Test}", "MARKED", marked).Replace(testPack))}}, overlays...)
	testkit.Check(o.t, err)
	cfg := engine.Config{Pack: pack, Scopes: []crdt.Scope{"c/03646"}, Now: time.Now, Rand: rand.Reader}
	o.Bare = testkit.OpenEngine(o.t, o.dir, o.key, cfg)
	o.records = Records{Source: "c/03646", Pack: pack, Changes: o.Changes}
}

func (o *office) save(c engine.Change) *crdt.RecordID {
	o.t.Helper()
	c.Collection = "cases"
	ids, err := o.Save(o.t.Context(), engine.Save{Officer: "a", Class: crdt.ClassRecords, Changes: []engine.Change{c}})
	testkit.Check(o.t, err)
	return &ids[0]
}

func (o *office) try(dsn string, change ...func(*Export)) (done Done, err error) {
	target, err := ReadTarget(dsnFile(o.t, dsn), "vungxa")
	testkit.Check(o.t, err)
	e := &Export{Target: target, Ask: o.records.Page, InStep: func(d Done) { done = d }}
	for _, f := range change {
		f(e)
	}
	err = e.Run(o.t.Context())
	done.Position = ""
	return done, err
}

func (o *office) export(s *server, want Done, change ...func(*Export)) {
	o.t.Helper()
	s.idle()
	if done, err := o.try(s.dsn(), change...); err != nil || done != want {
		o.t.Fatalf("the export: %+v, %v; want %+v", done, err, want)
	}
}

func (o *office) refused(s *server, dsn, want string, change ...func(*Export)) {
	o.t.Helper()
	s.idle()
	if _, err := o.try(dsn, change...); err == nil || !strings.Contains(err.Error(), want) {
		o.t.Errorf("the export: %v; want %q", err, want)
	}
}

// idle waits until the server has noticed that the last export is gone.
func (s *server) idle() {
	eventually(s.t, "the last export's lock is free", 10*time.Millisecond, func() bool { return s.sql("SELECT 1 FROM pg_locks WHERE locktype = 'advisory'") == "" })
}

func rebuild(e *Export) { e.Rebuild = true }

func TestADatabaseFollows(t *testing.T) {
	const all, odd = "Subject, Order, Day, At, Done, Papers", "Đèn'); DROP TABLE cases; --\t\\N \\."
	s, o := startServer(t), newOffice(t, all)
	full := values{"Subject": odd, "Order": int64(1<<53 - 1), "Day": "2026-11-23", "At": int64(1795401000123), "Done": false, "Papers": []string{`a "b", {c}\`, "NULL"}, "Phone": "0900"}
	first := o.save(engine.Change{Values: full})
	o.save(engine.Change{Values: values{"Subject": "Tố cáo", "Secret": true}})
	o.export(s, Done{Loaded: 1})
	second := o.save(engine.Change{Values: full})
	o.export(s, Done{Written: 1})
	row := "c/03646|" + odd + `|9007199254740991|2026-11-23|2026-11-23 09:30:00.123+07|f|a "b", {c}\|NULL`
	s.has(`SELECT scope, subject, "order", day, at, done, papers[1], papers[2] FROM cases`, row+"\n"+row)
	const columns = `SELECT string_agg(column_name || ' ' || udt_name, ', ' ORDER BY column_name) FROM information_schema.columns WHERE table_name = 'cases'`
	s.has(columns, "at timestamptz, day date, done bool, id text, order int8, papers _text, scope text, subject text")

	const subjects = `SELECT string_agg(coalesce(subject, 'null'), ', ' ORDER BY subject) FROM cases`
	o.save(engine.Change{Record: first, Values: values{"Subject": "A"}})
	o.save(engine.Change{Record: second, Delete: true})
	third := o.save(engine.Change{Values: values{"Subject": "B"}})
	o.export(s, Done{Written: 2, Removed: 1})
	s.has(subjects, "A, B")

	t.Log("a transaction that fails at its very end leaves neither rows nor position")
	o.save(engine.Change{Record: third, Values: values{"Secret": true}})
	s.sql(`ALTER TABLE _vungxa ADD CONSTRAINT stop CHECK (false) NOT VALID`)
	o.refused(s, s.dsn(), "stop")
	s.has(subjects, "A, B")
	s.sql(`ALTER TABLE _vungxa DROP CONSTRAINT stop`)
	o.export(s, Done{Removed: 1})
	s.has(subjects, "A")

	t.Log("a cut, and an erasure")
	laptop := newOffice(t, all)
	laptop.save(engine.Change{Values: values{"Subject": "Bịa"}})
	_, err := laptop.Heads("c/03646")
	testkit.Check(t, err)
	testkit.Check(t, laptop.Segments(func(segment *wire.Segment) error { return o.Ingest(t.Context(), []*wire.Segment{segment}) }))
	o.export(s, Done{Written: 1})
	cut := &crdt.Checkpoint{Scope: "c/03646", At: crdt.Cite{Epoch: 1, Index: 1}, TimeMS: time.Now().UnixMilli(), Cuts: []crdt.Cut{
		{Subject: crdt.Subject{Kind: crdt.SubjectDevice, Device: identity.DeviceOf(identity.Public(laptop.key))}, Epoch: 1},
	}}
	raw, err := wire.Marshal(cut)
	testkit.Check(t, errors.Join(err, o.ApplyCheckpoint(cut, sha256.Sum256(raw))))
	order, err := o.ErasureOf(t.Context(), "12/QĐ", "cases", *first, "Subject")
	testkit.Check(t, errors.Join(err, o.Erase(order)))
	o.export(s, Done{Written: 1, Removed: 1})
	s.has(subjects, "null")

	t.Log("another pack adds and drops columns, and another store is loaded, under a view that stays")
	s.sql(`CREATE VIEW theirs AS SELECT subject FROM cases; GRANT SELECT ON cases TO analyst`)
	o.open("Subject, Phone")
	o.export(s, Done{Loaded: 1})
	s.has(columns, "id text, phone text, scope text, subject text")
	s.has(`SELECT phone FROM cases`, "0900")
	laptop.open("Subject, Phone")
	laptop.export(s, Done{Loaded: 1})
	s.has(`SELECT * FROM theirs`, "Bịa")

	t.Log("a rebuild")
	o.refused(s, s.dsn(), "drop the views", rebuild)
	s.sql(`DROP VIEW theirs; UPDATE cases SET subject = 'by hand'`)
	o.export(s, Done{Loaded: 1}, rebuild, func(e *Export) {
		e.Ask = func(ctx context.Context, order Order) (Page, error) {
			page, err := o.records.Page(ctx, order)
			if e.Rebuild && order.Since != "" { // the new table is filled
				s.has(subjects, "by hand")
				_, err := o.try(s.dsn())
				if err == nil || !strings.Contains(err.Error(), "another export") {
					t.Errorf("a second export: %v", err)
				}
			}
			page.More = page.Anew
			return page, err
		}
	})
	s.has(subjects, "null")
	s.has(`SELECT has_table_privilege('analyst', 'cases', 'SELECT')`, "t")
	s.has(`SELECT string_agg(tablename, ' ' ORDER BY tablename) FROM pg_tables WHERE schemaname = 'vungxa'`, "_vungxa cases")

	o.refused(s, s.adminDSN(), "administers the whole server")
	o.refused(s, strings.Replace(s.dsn(), "data/server.crt", "other.crt", 1), "isn't trusted")
	o.refused(s, strings.Replace(s.dsn(), "127.0.0.1", "localhost", 1), "isn't trusted", func(e *Export) {
		e.Target.config.LookupFunc = func(context.Context, string) ([]string, error) { return []string{"127.0.0.1"}, nil }
	})
	o.refused(s, strings.Replace(s.dsn(), "of-the-test", "wrong", 1), "password authentication failed")
	o.records.Source = "c/00001"
	o.refused(s, s.dsn(), "holds the data of c/03646")
}

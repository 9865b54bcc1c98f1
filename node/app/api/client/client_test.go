package client

import (
	"context"
	"io"
	"log/slog"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"go.uber.org/goleak"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/api"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/office/imports/importsapi"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

const secret = "the-control-secret"

func now() time.Time { return time.Date(2026, 11, 23, 2, 0, 0, 0, time.UTC) }

// box is a running node: its page's address, engine and pack.
type box struct {
	t      *testing.T
	page   string
	engine *engine.Engine
	pack   *schema.Pack
}

func (b *box) must(err error) {
	b.t.Helper()
	if err != nil {
		b.t.Fatal(err)
	}
}

func newBox(t *testing.T) *box {
	t.Helper()
	b := &box{t: t, pack: testkit.Pack(t)}
	b.engine = testkit.Engine(t, testkit.Key("box"), engine.Config{Scopes: []crdt.Scope{"c/03646"}, Now: now}).Engine
	a, err := auth.New(noOfficers{}, now, rand.NewChaCha8([32]byte{}))
	b.must(err)
	srv := httptest.NewUnstartedServer(nil)
	host := srv.Listener.Addr().String()
	cfg := api.Config{
		Hosts: []string{host}, UI: fstest.MapFS{}, Engine: b.engine, Pack: func() *schema.Pack { return b.pack }, Auth: a,
		Control: api.Control{Secret: secret, Officer: "import:thu"}, Now: now, Log: slog.New(slog.DiscardHandler),
	}
	cfg.Routes = importsapi.Handlers{Workspace: api.NewWorkspace(cfg), Unfiltered: b.engine}.Routes()
	srv.Config = api.Server(api.New(cfg), cfg.Log)
	srv.Start()
	b.page = "http://" + host + "/"
	t.Cleanup(srv.Close)
	return b
}

type noOfficers struct{}

func (noOfficers) LoadOfficers() ([]byte, error) { return nil, nil }
func (noOfficers) StoreOfficers([]byte) error    { return nil }

func (b *box) sink(change ...func(*Config)) *Sink {
	b.t.Helper()
	c, ok := b.pack.Collection("petitions")
	if !ok {
		b.t.Fatal("the pack has no petitions")
	}
	cfg := Config{Page: b.page, Secret: secret, Collection: c}
	for _, f := range change {
		f(&cfg)
	}
	s, err := New(cfg)
	b.must(err)
	b.t.Cleanup(s.Close)
	return s
}

func (b *box) total() int {
	b.t.Helper()
	p, err := b.engine.Search(context.Background(), engine.Query{Collection: "petitions", Limit: 1})
	b.must(err)
	return p.Total
}

func row(number int, key, content string) imports.Row {
	received := now().UnixMilli() + 7
	return imports.Row{Number: number, Key: key, Values: map[string]any{
		"NoiDung": content, "MaNguon": key, "NgayTiepNhan": received, "CongKhai": true, "TraLoi": nil,
	}}
}

func TestRowsReachARunningNode(t *testing.T) {
	b := newBox(t)
	ctx := context.Background()
	rows := []imports.Row{row(2, "a", "Đường hỏng"), row(3, "b", "Đèn tắt")}
	rows[1].Values["NgayGiaiQuyet"] = now().UnixMilli() - 1000

	planned, err := b.sink(func(c *Config) { c.Dry = true }).Upsert(ctx, rows)
	b.must(err)
	if len(planned) != 2 || planned[0].State != imports.Created || b.total() != 0 {
		t.Fatalf("a dry run gives %v and leaves %d records", planned, b.total())
	}
	s := b.sink()
	got, err := s.Upsert(ctx, rows)
	b.must(err)
	if got[0].State != imports.Created || len(got[0].Flags) != 0 || len(got[1].Flags) == 0 || got[1].Flags[0].Message.VI == "" {
		t.Errorf("outcomes %+v; want two created, the second flagged", got)
	}
	again, err := s.Upsert(ctx, rows)
	b.must(err)
	if again[0].State != imports.Unchanged || again[1].State != imports.Unchanged || len(again[1].Flags) == 0 {
		t.Errorf("outcomes %+v the second time; want unchanged, with the flags that stand", again)
	}
	rows[0].Values["NoiDung"] = "Đường hỏng nặng"
	changed, err := s.Upsert(ctx, rows)
	b.must(err)
	if changed[0].State != imports.Changed || changed[1].State != imports.Unchanged {
		t.Errorf("outcomes %+v; want the first changed", changed)
	}
	p, err := b.engine.Search(ctx, engine.Query{Collection: "petitions", Text: "hong nang", Limit: 1})
	b.must(err)
	v := p.Items[0].Values
	if v["NgayTiepNhan"] != now().UnixMilli()+7 || v["CongKhai"] != true || v["TraLoi"] != nil || p.Items[0].UpdatedBy != "import:thu" {
		t.Errorf("stored %v by %s", v, p.Items[0].UpdatedBy)
	}
}

func TestRefusals(t *testing.T) {
	b := newBox(t)
	rows := []imports.Row{row(2, "a", "Đường hỏng")}
	refuses := func(name string, s *Sink, rows []imports.Row, code node.Code, says string) {
		t.Helper()
		_, err := s.Upsert(context.Background(), rows)
		if err == nil || node.CodeOf(err) != code || !strings.Contains(err.Error(), says) {
			t.Errorf("%s: %v; want code %s and %q", name, err, code, says)
		}
	}
	refuses("wrong secret", b.sink(func(c *Config) { c.Secret = "x" }), rows, node.Unauthenticated, "người dùng đã khởi động")
	refuses("in English", b.sink(func(c *Config) { c.Secret, c.English = "x", true }), rows, node.Unauthenticated, "the user who started")
	refuses("another name", b.sink(func(c *Config) { c.Page = strings.Replace(c.Page, "127.0.0.1", "localhost", 1) }), rows, node.Forbidden, "")
	two, err := b.sink().Upsert(context.Background(), []imports.Row{row(2, "a", "Đường"), row(7, "b", "")})
	b.must(err)
	if two[0].State != imports.Created || two[1].State != imports.Refused || two[1].Reason.VI == "" {
		t.Errorf("a good row and a bad one: %+v; want created and refused with a reason", two)
	}
	gone := b.sink(func(c *Config) { c.Page = "http://127.0.0.1:1/" })
	refuses("nobody there", gone, rows, node.Unavailable, "does not answer")

	for name, h := range map[string]http.HandlerFunc{
		"another program": func(w http.ResponseWriter, _ *http.Request) { http.Error(w, "teapot", http.StatusTeapot) },
		"a redirect": func(w http.ResponseWriter, r *http.Request) {
			http.Redirect(w, r, b.page+"api/v0/import/petitions", http.StatusTemporaryRedirect)
		},
	} {
		srv := httptest.NewServer(h)
		refuses(name, b.sink(func(c *Config) { c.Page = srv.URL }), rows, node.Unavailable, "something else answers")
		srv.Close()
	}
	if got := b.total(); got != 1 { // row 2 of the batch with row 7
		t.Errorf("%d records stored; want 1", got)
	}
}

func TestAnswersThatDontFit(t *testing.T) {
	b := newBox(t)
	for _, body := range []string{`{`, `{"outcomes":[{"number":2,"result":"eaten","record":"","flags":[]}]}`, strings.Repeat(" ", maxAnswer) + `{}`} {
		srv := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, body) }))
		if _, err := b.sink(func(c *Config) { c.Page = srv.URL }).Upsert(context.Background(), []imports.Row{row(2, "a", "x")}); err == nil {
			t.Errorf("the answer %.40q is taken", body)
		}
		srv.Close()
	}
}

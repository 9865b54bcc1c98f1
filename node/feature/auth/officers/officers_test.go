package officers

import (
	"context"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

type memory struct{ b []byte }

func (m *memory) LoadOfficers() ([]byte, error) { return m.b, nil }
func (m *memory) StoreOfficers(b []byte) error  { m.b = b; return nil }

// desk is the officers of an office, over a real engine, and the day that it is.
type desk struct {
	*Office
	t   *testing.T
	now time.Time
}

func newDesk(t *testing.T) *desk {
	t.Helper()
	d := &desk{t: t, now: time.Date(2026, 11, 23, 2, 0, 0, 0, time.UTC)}
	now := func() time.Time { return d.now }
	pack, bare := testkit.Pack(t), testkit.Engine(t, testkit.Key("box"), engine.Config{Now: now})
	a, err := auth.New(&memory{}, now, rand.NewChaCha8([32]byte{}))
	d.must(err)
	d.Office = &Office{Engine: bare.Engine, Pack: func() *schema.Pack { return pack }, Auth: a, Now: now}
	return d
}

func (d *desk) must(err error) {
	d.t.Helper()
	testkit.Check(d.t, err)
}

// here is who may sign in.
func (d *desk) here() string {
	d.t.Helper()
	d.must(d.Follow())
	var ids []string
	for _, o := range d.Auth.Officers() {
		ids = append(ids, o.ID)
	}
	return strings.Join(ids, " ")
}

func TestHandles(t *testing.T) {
	taken := []string{"nong-thi-hoa", "nong-thi-hoa-2"}
	for name, want := range map[string]string{
		"Nông Thị Hoa": "nong-thi-hoa-3", " Đỗ  Ân ": "do-an", "Y Ngông Niê Kdăm": "y-ngong-nie-kdam", "王": "can-bo",
		"Công Tằng Tôn Nữ Thị Hoàng Quỳnh Anh": "cong-tang-ton-nu-thi-hoang-quynh",
	} {
		if got := Handle(name, func(id string) bool { return slices.Contains(taken, id) }); got != want || auth.CheckOfficer(got, "x") != nil {
			t.Errorf("%s becomes %s; want %s", name, got, want)
		}
	}
}

// Two machines without a line gave two people one handle: they are listed once, under the older name.
func TestOneHandleTwice(t *testing.T) {
	d := newDesk(t)
	for _, name := range []string{"Hoa", "Hòa"} {
		_, err := d.Engine.Save(context.Background(), engine.Save{Keeper: Collection, Class: crdt.ClassRecords, Changes: []engine.Change{{
			Collection: Collection, Values: map[string]any{fieldID: "hoa", fieldName: name, fieldRoles: []string{"mot-cua"}},
		}}})
		d.must(err)
		d.now = d.now.Add(time.Second)
	}
	if all, err := d.List(); err != nil || len(all) != 1 || all[0].Name != "Hoa" {
		t.Errorf("officers %+v, %v", all, err)
	}
}

// Who leaves signs in until that day begins at the office.
func TestLeavingOnADay(t *testing.T) {
	d := newDesk(t)
	for _, o := range []Officer{{Name: "Lan", Roles: []string{"quan-tri"}}, {Name: "Hoa", Roles: []string{"mot-cua"}}} {
		_, err := d.Add(t.Context(), "Lan", o)
		d.must(err)
	}
	_, err := d.ChangeAs(t.Context(), auth.Officer{Name: "Lan"}, Officer{ID: "hoa", Name: "Hoa", Roles: []string{"mot-cua"}, Left: "2026-11-24"})
	d.must(err)
	d.now = time.Date(2026, 11, 23, 16, 59, 0, 0, time.UTC)
	if got := d.here(); got != "hoa lan" {
		t.Errorf("on the last day %s sign in", got)
	}
	d.now = d.now.Add(time.Minute)
	if got := d.here(); got != "lan" {
		t.Errorf("the day after, %s sign in", got)
	}
}

// Two machines took the role from each other's administrator: the console makes one again.
func TestNoAdministratorIsLeft(t *testing.T) {
	d := newDesk(t)
	_, err := d.Console(t.Context(), "")
	if node.CodeOf(err) != node.Invalid {
		t.Errorf("an office without officers: %v", err)
	}
	for _, name := range []string{"Lan", "Hoa"} {
		_, err := d.Add(t.Context(), "Lan", Officer{Name: name, Roles: []string{"mot-cua"}})
		d.must(err)
		d.now = d.now.Add(time.Second)
	}
	who, err := d.Console(t.Context(), "")
	if err != nil || who.ID != "lan" || !d.manages(who) {
		t.Errorf("the console signs in %+v, %v", who, err)
	}
	testkit.Equal(t, "her roles", slices.Sorted(slices.Values(who.Roles)), []string{"mot-cua", "quan-tri"})
	if who, err = d.Console(t.Context(), "hoa"); err != nil || who.ID != "hoa" || d.manages(who) {
		t.Errorf("the console was asked for hoa, and signs in %+v, %v", who, err)
	}
}

func TestAnOfficerWhoHadLeftComesBackOnlyAsAnAdministrator(t *testing.T) {
	d := newDesk(t)
	_, err := d.Add(t.Context(), "Lan", Officer{Name: "Lan", Roles: []string{"lanh-dao"}, Left: "2026-01-01"})
	d.must(err)
	who := testkit.Must(d.Console(t.Context(), ""))
	testkit.Equal(t, "her roles", who.Roles, []string{"quan-tri"})
	testkit.Equal(t, "who signs in", d.here(), "lan")
}

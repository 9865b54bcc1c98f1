package officers

import (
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

// store writes a record with the handle hoa, as a program that knows nothing of collisions does.
func (d *desk) store(record *crdt.RecordID, roles string) *crdt.RecordID {
	d.now = d.now.Add(time.Second)
	values := map[string]any{fieldID: "hoa", fieldName: "Hoa", fieldRoles: strings.Fields(roles), fieldLeft: nil}
	change := engine.Change{Collection: Collection, Record: record, Values: values}
	return new(testkit.Must(d.write(d.t.Context(), "Lan", change)))
}

func (d *desk) hoa() Officer { return testkit.Must(d.Find("hoa")) }

func (d *desk) settle(separate bool) error {
	s := Settlement{ID: "hoa", Separate: separate}
	for _, f := range d.hoa().People {
		s.Seen = append(s.Seen, f.Fingerprint())
	}
	_, err := d.Settle(d.t.Context(), auth.Officer{ID: "lan", Name: "Lan"}, s)
	return err
}

func TestUndecidedAccountHasTheRightsOfBoth(t *testing.T) {
	d := newDesk(t)
	for _, c := range [][3]string{
		{"quan-tri", "mot-cua", ""}, {"lanh-dao", "mot-cua", "mot-cua"}, {"chuyen-mon", "mot-cua", "chuyen-mon"},
		{"lanh-dao quan-tri", "lanh-dao", "lanh-dao"}, {"tinh-quan-tri", "tinh-giam-sat", ""},
	} {
		got := d.narrowed(Officer{Roles: strings.Fields(c[0])}, Officer{Roles: strings.Fields(c[1])})
		testkit.Equal(t, c[0]+" and "+c[1], strings.Join(got.Roles, " "), c[2])
	}
	free := Officer{Limits: Limits{Withheld: []schema.Right{schema.Export}, SeesResidents: true}}
	limited := Officer{Fields: []string{"a", "b"}, Left: "2030-01-01"}
	limited.Limits = Limits{Withheld: []schema.Right{schema.Delete}, FieldsOnly: true}
	want := limited
	want.Withheld = []schema.Right{schema.Export, schema.Delete}
	testkit.Equal(t, "limits", d.narrowed(free, limited), want)
	testkit.Equal(t, "limits in the other order", d.narrowed(limited, free), want)
	limited.Fields = []string{"b", "c"}
	testkit.Equal(t, "fields of work", d.narrowed(want, limited).Fields, []string{"b"})
}

func TestOnePersonIsAskedAboutAgainIfHerOtherRecordChanges(t *testing.T) {
	d := newDesk(t)
	first, second := d.store(nil, "quan-tri"), d.store(nil, "mot-cua")
	_, err := d.ChangeAs(t.Context(), auth.Officer{Name: "Lan"}, Officer{ID: "hoa", Name: "Hoa", Roles: []string{"quan-tri"}})
	testkit.Refused(t, "editing an undecided account", err, node.Conflict)
	d.must(d.settle(false))
	d.store(first, "lanh-dao")
	testkit.Equal(t, "roles after an edit", d.hoa().Roles, []string{"lanh-dao"})
	d.store(second, "chuyen-mon")
	testkit.Equal(t, "roles after an unseen edit", d.hoa().Roles, []string{"chuyen-mon"})
}

func TestRetiredHandleNeverSignsInAgain(t *testing.T) {
	d := newDesk(t)
	d.Named = []auth.Officer{{ID: "hoa", Name: "Hoa"}}
	d.store(nil, "quan-tri")
	d.store(nil, "mot-cua")
	d.must(d.settle(true))
	two := d.here()
	d.store(d.hoa().record, "quan-tri")
	d.store(nil, "lanh-dao")
	testkit.Equal(t, "after it was enabled, and a third record came", d.here(), two)
	testkit.Refused(t, "one person", d.settle(false), node.Conflict)
	d.must(d.settle(true))
	testkit.Equal(t, "accounts", len(strings.Fields(d.here())), 3)
}

func TestRetiredHandleStaysOnAServerUntilAnAdministratorHasAPassword(t *testing.T) {
	d := newDesk(t)
	d.Province, d.Protected = true, true
	all := []Officer{
		{ID: "hoa", Collision: Collision{Retired: true}},
		{ID: "hoa-1", Roles: []string{"tinh-quan-tri"}, Collision: Collision{Former: []string{"hoa"}}},
		{ID: "mai", Roles: []string{"tinh-xem"}},
	}
	d.must(d.Auth.Follow([]auth.Officer{{ID: "hoa", Name: "Hoa"}, {ID: "hoa-1", Name: "Hòa"}, {ID: "mai", Name: "Mai"}}))
	for _, handle := range []string{"hoa", "mai", "hoa-1"} {
		session, _, err := d.Auth.SignInByCode("127.0.0.1", testkit.Must(d.Auth.NewCode(handle)))
		d.must(err)
		d.must(d.Auth.SetPassword(t.Context(), session, "mùa gặt ở bản Lĩnh", ""))
		stays := find(testkit.Must(d.admitted(all)), "hoa") >= 0
		testkit.Equal(t, "it stays after the password of "+handle, stays, handle != "hoa-1")
	}
}

// sharedPasswordOf stands for the office's shared passwords, of which one handle has one.
type sharedPasswordOf struct {
	auth.SharedPasswords
	handle string
}

func (s sharedPasswordOf) Admits(o auth.Officer, _ *[32]byte) bool { return o.ID == s.handle }

func TestRetiredHandleLeavesAPCOnceSomebodyWithASharedPasswordSignsIn(t *testing.T) {
	d := newDesk(t)
	d.Protected, d.AddedOnMain = true, nil
	all := []Officer{
		{ID: "hoa", Collision: Collision{Retired: true}},
		{ID: "hoa-1", Roles: []string{"mot-cua"}, Collision: Collision{Former: []string{"hoa"}}},
	}
	d.must(d.Auth.Follow([]auth.Officer{{ID: "hoa", Name: "Hoa"}, {ID: "hoa-1", Name: "Hòa"}}))
	signIn := func(handle string) *auth.Session {
		session, _, err := d.Auth.SignInByCode("127.0.0.1", testkit.Must(d.Auth.NewCode(handle)))
		d.must(err)
		return session
	}
	stays := func() bool { return find(testkit.Must(d.admitted(all)), "hoa") >= 0 }
	d.must(d.Auth.SetPassword(t.Context(), signIn("hoa"), "mùa gặt ở bản Lĩnh", ""))
	d.Auth.Shared = sharedPasswordOf{handle: "hoa-1"}
	testkit.Equal(t, "it stays before she has been here", stays(), true)
	signIn("hoa-1")
	testkit.Equal(t, "it stays after she has signed in", stays(), false)
}

func TestOldestRecordStaysTheOldestWhenTheClockIsSetBack(t *testing.T) {
	d, box := newDesk(t), testkit.NewWorld(t).Box("01279")
	d.Engine = box
	box.Clock.Shift(365 * 24 * time.Hour)
	first := d.store(nil, "mot-cua")
	box.Clock.Shift(366 * 24 * time.Hour)
	box.Create("meetings", map[string]any{"Ten": "Giao ban", "Ngay": "2026-11-02"})
	box.Clock.Shift(0)
	d.store(nil, "quan-tri")
	testkit.Equal(t, "the oldest", *d.hoa().People[0].record, *first)
}

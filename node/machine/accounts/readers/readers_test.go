package readers

import (
	"context"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/auth/officers"
	"github.com/vungxa/vungxa/node/feature/notices"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

const commune = "01279"

// province is a server that holds one denunciation. Its two officers have every role, as a founder has.
type province struct {
	Service
	t             *testing.T
	server        *testkit.Node
	staff         officers.Office
	audited, told []string
}

func newProvince(t *testing.T, world *testkit.World) *province {
	p := &province{t: t, server: world.Province(commune)}
	box := world.Box(commune)
	box.Create("letters", map[string]any{"Loai": "denunciation", "NguoiGui": "Lê Kín", "NoiDung": "Thu sai"})
	// A changed program in a commune names a reader, which must never count.
	forged := listRecords.Create(listRecords.By.Set("Mai"), listRecords.Officers.Set([]string{"son"}))
	testkit.Check(t, listRecords.Save(t.Context(), box, "Mai", forged))
	world.Sync(box, p.server)
	pack := func() *schema.Pack { return testkit.Pack(t) }
	p.staff = officers.Office{
		Engine: p.server.Engine, Pack: pack, Now: world.Now, Province: true,
		Named: []auth.Officer{{ID: "son", Name: "Sơn"}, {ID: "mai", Name: "Mai"}},
	}
	p.Env = part.Env{Unfiltered: p.server.Engine, Pack: pack, Scope: testkit.ProvinceScope}
	p.Office = func() *officers.Office { return &p.staff }
	p.Audit = func(_ context.Context, a audit.Act) error { p.audited = append(p.audited, a.About); return nil }
	p.Notify = func(_ context.Context, n notices.Notice) error { p.told = append(p.told, n.Text.EN); return nil }
	return p
}

func (p *province) name(handles ...string) {
	p.t.Helper()
	testkit.Check(p.t, p.choose(p.t.Context(), "Sơn", handles))
}

func (p *province) shows(o officers.Officer) bool {
	viewer := testkit.Must(Load(p.Unfiltered, p.Scope)).Viewer(p.Pack(), o)
	query := engine.Query{Collection: "letters", Viewer: viewer, Limit: 1}
	return testkit.Must(p.server.Search(p.t.Context(), query)).Total > 0
}

const asking, answered = false, true

func (p *province) want(done bool, handles ...string) {
	p.t.Helper()
	var got []string
	for _, o := range testkit.Must(p.staff.List()) {
		if p.shows(o) {
			got = append(got, o.ID)
		}
	}
	testkit.Equal(p.t, "who finds the denunciation", got, handles)
	testkit.Equal(p.t, "the checklist is done", testkit.Must(p.Checklist(p.t.Context()))[0].Done, done)
}

func TestNewProvinceHasNoReaderUntilOneIsNamed(t *testing.T) {
	p := newProvince(t, testkit.NewWorld(t))
	testkit.Check(t, Begin(t.Context(), p.server))
	p.want(asking)
	p.name("mai")
	p.name("mai", "mai")
	p.want(answered, "mai")
	p.name()
	p.want(answered)
	testkit.Equal(t, "notices", p.told, []string{
		"Sơn has let Mai (mai) read restricted records.", "Sơn has stopped Mai (mai) from reading restricted records.",
	})
}

func TestProvinceWithoutAListShowsComplaintsToNobodyAndAsks(t *testing.T) {
	p := newProvince(t, testkit.NewWorld(t))
	p.want(asking)
	p.name("mai")
	p.want(answered, "mai")
	if want := []string{"Cho đọc hồ sơ hạn chế “Mai (mai)”"}; !slices.Equal(p.audited, want) {
		t.Errorf("the audit log has %q; want %q", p.audited, want)
	}
}

func TestReaderMustBeOnePersonWhoWorksHereAndSeesRecords(t *testing.T) {
	p := newProvince(t, testkit.NewWorld(t))
	p.name("mai")
	for role, want := range map[string]bool{"tinh-quan-tri": true, "tinh-giam-sat": true, "tinh-xem": false} {
		mai := officers.Officer{ID: "mai", Roles: []string{role}}
		testkit.Equal(t, role, p.shows(mai), want)
		mai.Undecided = true
		testkit.Equal(t, role+" with a namesake", p.shows(mai), false)
	}
	p.staff.Named = p.staff.Named[:1]
	testkit.Refused(t, "one who is gone", p.choose(t.Context(), "Sơn", []string{"son", "mai"}), node.Invalid)
	p.want(asking)
}

func TestNobodyBecomesAReaderWithoutAnAuditEvent(t *testing.T) {
	p := newProvince(t, testkit.NewWorld(t))
	testkit.Check(t, Begin(t.Context(), p.server))
	p.Audit = func(context.Context, audit.Act) error { return &node.Error{Code: node.ReadOnly} }
	testkit.Refused(t, "the choice", p.choose(t.Context(), "Sơn", []string{"son"}), node.ReadOnly)
	p.want(asking)
}

func TestMembersThatChooseApartKeepEachOthersRemovals(t *testing.T) {
	world := testkit.NewWorld(t)
	a, b := newProvince(t, world), newProvince(t, world)
	a.name("son", "mai")
	b.name("mai")
	world.Sync(a.server, b.server)
	a.want(answered, "mai")
	a.name("son", "mai")
	world.Sync(a.server, b.server)
	b.want(answered, "son", "mai")
	a.name("son")
	b.name("mai")
	world.Sync(a.server, b.server)
	a.want(answered)
	b.want(answered)
}

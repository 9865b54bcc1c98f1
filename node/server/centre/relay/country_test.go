package relay

import (
	"context"
	"fmt"
	"testing"

	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/directives"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/server/centre"
	"github.com/vungxa/vungxa/node/testkit"
)

// The province's communes. The last one hasn't joined.
const near, far, absent = "01290", "01294", "01297"

// country is a centre, one province with its uplink, and two communes, all on real engines.
type country struct {
	*testkit.World
	t                                   *testing.T
	centre, uplink, province, near, far *testkit.Node
	relay                               *Province
}

type joinedCommunes struct{ *testkit.Node }

func (joinedCommunes) Joined() ([]places.Commune, error) { return members(near, far), nil }

func members(codes ...string) (all []places.Commune) {
	for _, code := range codes {
		all = append(all, places.Commune{Code: code})
	}
	return all
}

func newCountry(t *testing.T) *country {
	w := testkit.NewWorld(t)
	c := &country{
		World: w, t: t, centre: w.Centre("04"), uplink: w.Box("04"), province: w.Province(near, far, absent),
		near: w.Box(near), far: w.Box(far),
	}
	c.relay = c.member(c.province, c.uplink)
	return c
}

func (c *country) member(server, uplink *testkit.Node) *Province {
	return &Province{
		Env: part.Env{
			Unfiltered: server.Engine, Scope: testkit.ProvinceScope, Pack: c.pack, Now: server.Clock.Now,
		},
		Uplink:   func() *engine.Engine { return uplink.Engine },
		Communes: joinedCommunes{server}, All: members(near, far, absent),
		Machines: func() ([]overview.Machine, error) {
			return []overview.Machine{{Commune: near, Connected: true, HeardMS: new(c.Now().UnixMilli())}}, nil
		},
		CatchUp: func(context.Context) error { return nil },
	}
}

func (c *country) pack() *schema.Pack { return testkit.Pack(c.t) }

func (c *country) directives(n *testkit.Node) *directives.Book {
	var provinces []overview.Machine
	if n == c.centre {
		provinces = testkit.Must(centre.Provinces(n, c.pack(), map[string]bool{"04": true}, c.Now()))
	}
	book := &directives.Book{Desk: testkit.Must(overview.Open(n, c.pack(), provinces)), Records: n, Officer: "minh"}
	if n == c.centre || n == c.province {
		book.SaveIn = n.SaveIn
	}
	return book
}

func (c *country) listDirectives(n *testkit.Node) []directives.Directive {
	return testkit.Must(c.directives(n).List(c.t.Context(), 10))
}

func (c *country) issueDirective() string {
	return testkit.Must(c.directives(c.centre).Issue(c.t.Context(), directives.Draft{
		Text: "Giải quyết hồ sơ quá hạn", Owner: "Chủ tịch", Deadline: "2027-12-31", Units: []string{"04"},
		Aims: []directives.Aim{{Figure: "petitions.on_time", Target: 95}},
	}))
}

func (c *country) withdrawDirective(n *testkit.Node) {
	testkit.Check(c.t, c.directives(n).Withdraw(c.t.Context(), c.listDirectives(n)[0]))
}

func (c *country) reports(n *testkit.Node) *reports.Desk {
	desk := &reports.Desk{Engine: n, Pack: c.pack, Now: c.Now}
	if n == c.centre || n == c.province {
		desk.SaveIn = n.SaveIn
	}
	return desk
}

func (c *country) rules(n *testkit.Node) *rules.Book {
	book := &rules.Book{Pack: c.pack(), Engine: n, SaveIn: n.SaveIn, Communes: c.relay.All}
	if n == c.centre {
		book.Communes = members("04")
	}
	return book
}

// receive syncs the uplink, and returns its only message.
func (c *country) receive() Message {
	c.t.Helper()
	c.Sync(c.centre, c.uplink)
	all := testkit.Must(c.relay.List())
	if len(all) != 1 {
		c.t.Fatalf("the province has %d messages; want one", len(all))
	}
	return all[0]
}

func (c *country) decide(d Decision) error {
	c.t.Helper()
	m := c.receive()
	d.ID, d.Edition = m.ID, m.Edition
	return c.relay.Decide(c.t.Context(), "lan", d)
}

// passOn passes the only message on, and syncs the near commune.
func (c *country) passOn(communes ...string) {
	c.t.Helper()
	testkit.Check(c.t, c.decide(Decision{Communes: communes}))
	c.Sync(c.province, c.near)
}

// delivery returns what the centre shows for the province now.
func (c *country) delivery(id string) string {
	centre := Centre{c.centre, func() ([]places.Commune, error) { return members("01", "04"), nil }}
	d := testkit.Must(centre.Deliveries(id))[0]
	return fmt.Sprintf("%s %d/%d", d.State, d.Arrived, d.Communes)
}

// wantAtCentre has the province report, and checks what the centre then shows.
func (c *country) wantAtCentre(want string) {
	c.t.Helper()
	id := c.receive().ID
	testkit.Check(c.t, c.relay.SendStatuses(c.t.Context(), c.uplink.Engine))
	c.Sync(c.centre, c.uplink)
	testkit.Equal(c.t, "at the centre", c.delivery(id), want)
}

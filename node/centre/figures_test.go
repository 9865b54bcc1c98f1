package centre

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/internal/testkit"
	"github.com/vungxa/vungxa/node/overview"
	"github.com/vungxa/vungxa/node/places"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/views/figures"
	"github.com/vungxa/vungxa/sync/fleet"
)

func TestCentreCountsCompleteCommunesAsTheProvinceDoes(t *testing.T) {
	w, pack := testkit.NewWorld(t), testkit.Pack(t)
	server, centre := w.Province(), w.Centre("04", "96")
	lastWeek, yesterday := new(w.Now().Add(-144*time.Hour).UnixMilli()), new(w.Now().Add(-24*time.Hour).UnixMilli())
	contacts := map[string]overview.Contact{
		"weekly": {State: fleet.Well, LastMS: lastWeek}, "nightly": {State: fleet.Due, LastMS: yesterday},
		"late": {State: fleet.Late, LastMS: yesterday}, "never": {State: fleet.New},
	}
	var machines []overview.Machine // None is connected.
	for code, c := range contacts {
		machines = append(machines, overview.Machine{Commune: code, HeardMS: c.LastMS})
	}
	connected := map[string]bool{}
	send := func(code string, contacts func() (map[string]overview.Contact, error)) *overview.Cover {
		uplink := w.Box(code)
		post := &Post{
			Province: places.Province{Code: code, Name: code}, Pack: func() *schema.Pack { return pack },
			From: server, Envoy: uplink.Engine, Now: w.Now, Contacts: contacts,
			Machines: func() ([]overview.Machine, error) { return machines, nil },
		}
		testkit.Check(t, post.SendFigures(t.Context()))
		w.Sync(uplink, centre)
		connected[code] = true
		provinces := testkit.Must(Provinces(centre, pack, connected, w.Now()))
		return testkit.Must(overview.Open(centre, pack, provinces)).Reach(figures.Query{}).Cover
	}

	desk := testkit.Must(overview.Open(server, pack, machines))
	desk.Contacts = contacts
	own := desk.Reach(figures.Query{}).Coverage
	testkit.Equal(t, "at the province", []int{own.Communes - len(own.Gaps), own.Communes}, []int{2, 4})
	c := send("04", func() (map[string]overview.Contact, error) { return contacts, nil })
	testkit.Equal(t, "at the centre", []int{c.Complete, c.Joined, c.Outdated}, []int{2, 4, 0})
	testkit.Equal(t, "as an earlier centre reads it", []int{c.Heard, c.Behind}, []int{3, 1})
	testkit.Equal(t, "the longest gap", c.SinceMS, *yesterday)

	c = send("96", nil) // This is the statement of an earlier release.
	testkit.Equal(t, "with an outdated province", []int{c.Complete, c.Joined, c.Outdated}, []int{2, 4, 1})
}

package centre

import (
	"fmt"
	"testing"
	"testing/fstest"
	"time"

	"github.com/vungxa/vungxa/kpi/formula"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/figures"
	"github.com/vungxa/vungxa/node/testkit"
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

func TestACountThatAProvinceCannotSendIsUnknownAndItsOthersAreMarked(t *testing.T) {
	w, pack := testkit.NewWorld(t), testkit.Pack(t)
	box, centre := w.Box("00001"), w.Centre("04", "96")
	for _, channel := range []any{"1", "2", nil} {
		box.Create("dossiers", map[string]any{
			"MaTTHC": "1.001193", "ChuHoSo": "Người Mẫu", "KenhThucHien": channel, "NgayTiepNhan": w.Now().UnixMilli(),
		})
	}
	uplinks := map[string]*testkit.Node{"04": w.Box("04"), "96": w.Box("96")}
	post := func(code string) *Post {
		return &Post{
			Province: places.Province{Code: code, Name: code}, Pack: func() *schema.Pack { return pack },
			From: box, Envoy: uplinks[code].Engine, Now: w.Now,
			Machines: func() ([]overview.Machine, error) {
				return []overview.Machine{{Commune: "00001", Connected: true}}, nil
			},
		}
	}
	var beside []overview.UnknownPart
	read := func(province string) (shown []any) {
		for _, uplink := range uplinks {
			w.Sync(uplink, centre)
		}
		provinces := testkit.Must(Provinces(centre, pack, map[string]bool{"04": true, "96": true}, w.Now()))
		desk := testkit.Must(overview.Open(centre, pack, provinces))
		q := testkit.Must(desk.Query(overview.Question{Commune: province}))
		ids := []string{"dossiers.received", "dossiers.late", "dossiers.online_share", "dossiers.no_channel"}
		for _, v := range testkit.Must(desk.Values(t.Context(), q, q.Range, ids...)) {
			if v.State == formula.Known {
				shown = append(shown, int(v.N))
			} else {
				shown = append(shown, v.State.String())
			}
		}
		share := testkit.Must(desk.Explain(t.Context(), q, "dossiers.online_share"))
		reach := share.Reach
		beside = share.Card.Unknown
		return append(shown, reach.NoChannel, reach.Cover.Differs)
	}
	testkit.Check(t, post("04").SendFigures(t.Context()))
	today := w.Now().In(pack.Zone()).Format(time.DateOnly)
	for range 2 { // The second time, the province has gone back to 1.0.0 after an update.
		said := fmt.Sprintf(`{"as_of_ms": %d, "heard": 1, "joined": 1, "definitions": "old"}`, w.Now().UnixMilli())
		sums := map[string]any{"Ngay": today, "So": []string{"dossiers.received=3 dossiers.online=1"}}
		testkit.Check(t, post("96").save(t.Context(), []engine.Change{
			{Collection: figures.Sums, Key: today, Values: sums},
			{Collection: covers, Key: "96", Values: map[string]any{"Tinh": "96", "NoiDung": said}},
		}))
		testkit.Equal(t, "the newer province", read("04"), []any{3, 0, 50, 1, 1, false})
		testkit.Equal(t, "the older province", read("96"), []any{3, 0, "unknown", "unknown", 0, true})
		testkit.Equal(t, "the country", read(""), []any{6, 0, "unknown", "unknown", 0, true})
		if len(beside) != 1 || beside[0].Count != 1 || !beside[0].AtLeast {
			t.Errorf("the country's unknown part: got %+v, want at least 1", beside)
		}

		testkit.Check(t, post("96").SendFigures(t.Context()))
		testkit.Equal(t, "the country after the update", read(""), []any{6, 0, 50, 2, 2, false})
	}
	added := fstest.MapFS{"a.yaml": {Data: []byte("figures: [{id: added, of: [tasks], label: {vi: a, en: a}}]")}}
	provinces := testkit.Must(Provinces(centre, testkit.Must(packs.Commune(added)), map[string]bool{"04": true}, w.Now()))
	testkit.Equal(t, "what a later centre misses", provinces[0].Lacks, "tasks.added")
}

package overview_test

import (
	"reflect"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/server/centre"
	"github.com/vungxa/vungxa/node/testkit"
)

// The sums of a random history, sent now and then, give the figures of the records themselves.
// One engine stands for both the envoy and the centre.
func TestSumsGiveTheSameFigures(t *testing.T) {
	o := newOffice(t)
	now := func() time.Time { return time.UnixMilli(o.now.Load()) }
	up := testkit.Engine(t, testkit.Key("uplink"), engine.Config{Pack: o.pack, Scopes: []crdt.Scope{"n"}, Now: now})
	post := &centre.Post{
		Province: places.Province{Code: "n", Name: "Tỉnh"}, Pack: func() *schema.Pack { return o.pack }, From: o, Envoy: up.Engine, Now: now,
		Machines: func() ([]overview.Machine, error) { return nil, nil },
	}
	for i := range 120 {
		o.now.Add(12 * hourMS)
		if o.happen(); i%40 == 39 {
			o.must(post.SendFigures(t.Context()))
		}
	}
	sent := up.Position()
	if o.must(post.SendFigures(t.Context())); up.Position() != sent {
		t.Error("something was sent although nothing had changed")
	}
	up.Figures().Wait()
	there, err := overview.Open(up, o.pack, []overview.Machine{{Cover: &overview.Cover{AsOfMS: o.now.Load(), Heard: 1}}})
	o.must(err)
	here := o.desk()
	for _, period := range []string{"2025-02", "2025-W07", "2025-01-20..2025-02-03", "2025", "2026"} {
		q, err := here.Query(overview.Question{Period: period})
		o.must(err)
		want, _ := o.cards(here, q)
		got, _ := o.cards(there, q)
		for i := range want {
			if got[i].Usual == nil && want[i].Unit != "percent" { // The centre judges no counts or sums.
				want[i].Usual = nil
			}
			if !reflect.DeepEqual(got[i], want[i]) {
				t.Errorf("%s of %s is %v at the centre; want %v", want[i].ID, period, shown(got[i].Now.Value), shown(want[i].Now.Value))
			}
		}
	}
	o.now.Add(48 * hourMS)
	there, err = overview.Open(up, o.pack, []overview.Machine{{Cover: &overview.Cover{AsOfMS: o.now.Load() - 48*hourMS, Heard: 1}}})
	o.must(err)
	q, err := there.Query(overview.Question{Period: there.Clock.Today().String()})
	o.must(err)
	if cards, _ := o.cards(there, q); cards[0].Now.State != "unknown" {
		t.Errorf("a day since which no province has spoken reads %v", shown(cards[0].Now.Value))
	}
}

package roadmap_test

import (
	"crypto/rand"
	"fmt"
	"os"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/machine/updates"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/server/roadmap"
	"github.com/vungxa/vungxa/node/testkit"
)

// provinceOn returns the roadmap of a server that has just started. Its communes go in a single wave.
func provinceOn(t *testing.T, w *testkit.World, hub *testkit.Node, codes []string) *roadmap.Province {
	pack := testkit.Pack(t)
	m := testkit.Must(roadmap.Read(testkit.Must(os.ReadFile("../../../deploy/roadmap/roadmap.yaml")), pack))
	m.Waves.Shares = nil
	book := &rules.Book{Pack: pack, Engine: hub, SaveIn: hub.SaveIn}
	var communes []downlink.Commune
	for _, code := range codes {
		book.Communes = append(book.Communes, places.Commune{Code: code})
		communes = append(communes, downlink.Commune{Code: code, Joined: true, HeardMS: w.Now().UnixMilli()})
	}
	return &roadmap.Province{
		Engine: hub, Scope: testkit.ProvinceScope, Pack: pack, SaveIn: hub.SaveIn, Rules: book, Now: w.Now,
		Releases: &updates.Province{Records: hub}, Rand: rand.Reader,
		Map:      func() (*roadmap.Map, error) { return m, nil },
		Communes: func() ([]downlink.Commune, error) { return communes, nil },
	}
}

func TestTheNextRoundCompletesAnInterruptedWaveAfterARestart(t *testing.T) {
	codes := []string{"00001", "00002"}
	rule := rules.Draft{Kind: "office_days", From: "2027-01-04", Basis: "TB 1", Values: map[string]any{"Ten": "Nghỉ"}}
	for committed := 1; committed <= 5; committed++ { // The plan, two rules and two notices precede the wave's event.
		t.Run(fmt.Sprint("after ", committed), func(t *testing.T) {
			t.Parallel()
			w := testkit.NewWorld(t)
			hub := w.Province(codes...)
			hub.FailAfter(committed)
			_, err := provinceOn(t, w, hub, codes).SendRule(t.Context(), "Lan", rule)
			testkit.Equal(t, "the first attempt", err, testkit.ErrInterrupted)

			hub.Restart()
			province := provinceOn(t, w, hub, codes)
			testkit.Check(t, province.Round(t.Context()))
			testkit.Equal(t, "copies of the rule", len(hub.All(rules.Collection)), 2)
			testkit.Equal(t, "notices", len(hub.All(roadmap.News)), 2)
			_, err = province.SendRule(t.Context(), "Lan", rule)
			testkit.Refused(t, "sending it again", err, node.Conflict)
		})
	}
}

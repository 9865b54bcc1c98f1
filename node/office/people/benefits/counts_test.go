package benefits

import (
	"fmt"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestTheProvinceGetsCountsOnlyWhenTheyChange(t *testing.T) {
	m := newOffice(t)
	hub := m.world.Province(communeCode)
	province := Province{
		Env:      part.Env{Unfiltered: hub.Engine, Pack: m.cfg.Pack},
		Communes: []places.Commune{{Code: communeCode, Name: "A"}},
	}
	publish := func(wantWrites uint64) CommunePensions {
		t.Helper()
		testkit.Check(t, m.Publish(t.Context()))
		testkit.Equal(t, "writes", m.Revision("benefit_counts"), wantWrites)
		m.world.Sync(m.Node, hub)
		return testkit.Must(province.Counts(t.Context())).Communes[0]
	}
	want := CommunePensions{Code: communeCode, Name: "A", State: noList, Hamlets: []HamletPensions{}}
	testkit.Equal(t, "without a list", publish(0), want)

	m.add(households.Copy{Kind: households.ResidentList, Source: "a", Date: "2026-11-01", ImportedMS: 1})
	first := m.add(resident{Name: "An", Born: "1940", Hamlet: "Nà Mẫu"})
	proud := m.add(resident{Name: "Bình", Born: "1940", Hamlet: "Nà Mẫu"})
	m.add(resident{Name: "Cúc", Born: "1940"})
	m.add(resident{Name: "Next Month", Born: "1951-12-09", Hamlet: "Nà Mẫu"})
	want.State, want.ListDate = noPayments, "2026-11-01"
	testkit.Equal(t, "without a payment list", publish(1), want)

	for range 2 {
		m.add(payment{Name: "Cúc", Kind: households.SocialPension})
	}
	m.prepare(first)
	testkit.Must(m.pension(proud, "declined", "không cần"))
	got := publish(2)
	testkit.Equal(t, "the total", *got.Total, PensionCount{Unserved: 1, InHand: 1, Unsure: 1, Declined: 1})
	testkit.Equal(t, "the hamlets", got.Hamlets, []HamletPensions{
		{"Nà Mẫu", PensionCount{Unserved: 1, InHand: 1, Declined: 1}}, {"", PensionCount{Unsure: 1}},
	})
	m.add(resident{Name: "Child", Born: "2020"})
	publish(2)
}

func TestFindingsArePartialUntilAListOfTheInterruptedKindEnds(t *testing.T) {
	m := newOffice(t)
	m.add(resident{Name: "An", Born: "1940"})
	partialAfter := func(kind households.CopyKind, importedMS int64) bool {
		m.add(households.Copy{Kind: kind, Source: "a", Date: "2026-11-01", ImportedMS: importedMS})
		return testkit.Must(m.Findings(t.Context())).Partial
	}
	later := m.world.Now().AddDate(0, 0, 1).UnixMilli()
	testkit.Equal(t, "a finished list", partialAfter(households.ResidentList, 1), false)
	testkit.Equal(t, "an interrupted one", partialAfter(households.ResidentList, 0), true)
	testkit.Equal(t, "one of another kind", partialAfter(households.PaymentList, later), true)
	testkit.Equal(t, "a later one of its kind", partialAfter(households.ResidentList, later), false)
}

func TestOnlyOneMachinePublishes(t *testing.T) {
	pack := func() *schema.Pack { return testkit.Pack(t) }
	for publishes, want := range map[bool]string{false: "benefits.release", true: "benefits.release benefits.counts"} {
		var names []string
		for _, l := range New(Config{Env: part.Env{Pack: pack}, Publishes: publishes}).Part().Loops {
			names = append(names, l.Name)
		}
		if got := strings.Join(names, " "); got != want {
			t.Errorf("publishes %t: got the loops %q, want %q", publishes, got, want)
		}
	}
}

func TestHamletsThatDoNotFitAreSummed(t *testing.T) {
	var hamlets []HamletPensions
	for i := range 500 {
		hamlets = append(hamlets, HamletPensions{fmt.Sprintf("Thôn \"%d\" %s", i, strings.Repeat("ề", 20)), countOf[Due]})
	}
	text := encodeHamlets(hamlets)
	decoded, ok := decodeHamlets(text)
	testkit.Equal(t, "readable and short", ok && len([]rune(text)) <= 8000, true)
	testkit.Equal(t, "the first", decoded[0], hamlets[0])
	testkit.Equal(t, "the total", CommunePensions{State: counted}.with(decoded).Total.Unserved, 500)
}

func TestCountsAreAsOldAsTheOldestListThatHolds(t *testing.T) {
	m := newOffice(t)
	m.add(resident{Name: "An", Born: "1940", Hamlet: "Đông"})
	for date, hamlets := range map[string]string{"2026-06-01": "Đông\nTây", "2026-11-01": "Tây"} {
		list := households.Create("", households.Copy{Kind: households.ResidentList, Source: "a", Date: date, ImportedMS: 1})
		list.Values[households.FieldCoveredHamlets] = hamlets
		testkit.Must(households.Save(t.Context(), m.Node, m.cfg.Pack(), officer, list))
	}
	testkit.Equal(t, "the date", testkit.Must(m.Counts(t.Context())).Communes[0].ListDate, "2026-06-01")
}

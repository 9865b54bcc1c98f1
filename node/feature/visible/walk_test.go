package visible_test

import (
	"context"
	"errors"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/visible"
	"github.com/vungxa/vungxa/node/feature/visible/visibletest"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestEachStopsAtAnError(t *testing.T) {
	o, enough := newOffice(t), errors.New("enough")
	for _, last := range []int{1, 2} {
		calls := 0
		err := o.as("holder").Each(t.Context(), "petitions", func(crdt.RecordID, values) error {
			if calls++; calls == last {
				return enough
			}
			return nil
		})
		testkit.Equal(t, "the error", err, enough)
		testkit.Equal(t, "calls", calls, last)
	}
}

func TestEachAsksForTheViewerOnce(t *testing.T) {
	o, asked := newOffice(t), 0
	cfg := o.config("limited")
	cfg.Viewer = func(context.Context) *schema.Viewer { asked++; return viewers["limited"] }
	testkit.Must(probes["Each"](t.Context(), visible.New(cfg), o.samples["land"]))
	testkit.Equal(t, "asked", asked, 1)
}

func TestEachSkipsARestrictedRecordThatIsDeletedMeanwhile(t *testing.T) {
	o := newOffice(t)
	cfg := o.config("holder")
	for code, fails := range map[node.Code]bool{node.NotFound: false, node.Damaged: true} {
		cfg.Unfiltered = unreadable{o, &node.Error{Code: code}}
		found, err := probes["Each"](t.Context(), visible.New(cfg), o.samples["complaint"])
		if found || (err != nil) != fails {
			t.Errorf("after %v it is found: %v, %v", code, found, err)
		}
	}
}

func TestNobodyWalksAnUnlistedCollection(t *testing.T) {
	records := visibletest.All(nil) // It must not ask the engine.
	for _, collection := range []string{"credentials", "access", "person_decisions", "twin_decisions", "book_events"} {
		c, _ := testkit.Pack(t).Collection(collection)
		for _, method := range []string{"Each", "EachRecord", "EachCandidate", "EachPlaced"} {
			reached := testkit.Must(probes[method](t.Context(), records, sample{c: c}))
			testkit.Equal(t, method+" of "+collection, reached, false)
		}
	}
}

func TestOnlyReferenceDataIsWalkedWithoutACaller(t *testing.T) {
	o := newOffice(t)
	for _, office := range []string{"03646", "03646/party", "03646/front"} {
		pack := testkit.Must(packs.Of(office))
		records := visibletest.As(o, pack, viewers["clerk"])
		for collection, want := range map[string]bool{
			"office_days": true, "officers": true, "hamlets": true, "departments": true, "directives": true,
			"copies": false, "meetings": false, "outgoing": false, "score_steps": false, "household_copies": false,
		} {
			_, known := pack.Collection(collection)
			err := records.EachPlaced(collection, func(engine.Placed) error { return nil })
			testkit.Equal(t, collection+" at "+office, err == nil, want || !known)
		}
	}
	hamlet := o.Create("hamlets", values{"Ten": "Nà Mẫu"})
	var walked []crdt.RecordID
	testkit.Check(t, o.as("token").EachRecord("hamlets", func(id crdt.RecordID, _ int64, _ values) error {
		walked = append(walked, id)
		return nil
	}))
	testkit.Equal(t, "hamlets", walked, []crdt.RecordID{hamlet})
}

// encrypting is an engine whose walk can't read whom a complaint is about, as on a protected machine.
type encrypting struct{ visible.Source }

func (e encrypting) EachRecord(collection string, f func(crdt.RecordID, int64, values) error) error {
	return e.Source.EachRecord(collection, func(id crdt.RecordID, madeMS int64, v values) error {
		delete(v, "VeCanBo")
		return f(id, madeMS, v)
	})
}

func TestEachKeepsAnEncryptedComplaintFromTheAccused(t *testing.T) {
	o := newOffice(t)
	for who, want := range map[string]bool{"chairman": true, "accused": false} {
		records := visibletest.As(encrypting{o}, o.pack, viewers[who])
		testkit.Equal(t, who, testkit.Must(probes["Each"](t.Context(), records, o.samples["complaint"])), want)
	}
}

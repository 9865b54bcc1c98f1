package erasures_test

import (
	"bytes"
	"context"
	"crypto/ecdh"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/testkit"
)

const marker = "Quagga"

var check, equal = testkit.Check, testkit.Equal

type office struct {
	*testkit.World
	t                     *testing.T
	box, laptop, province *testkit.Node
	petition              crdt.RecordID
	scrub                 func(context.Context) error
	nightly               bool
}

// newOffice has a petition on the box, which no other machine has yet.
func newOffice(t *testing.T) *office {
	t.Parallel()
	w := testkit.NewWorld(t)
	o := &office{World: w, t: t, box: w.Box("00001"), laptop: w.Laptop("00001"), province: w.Province("00001", "00002")}
	o.petition = o.box.Create("petitions", map[string]any{"NoiDung": "Rác thải", "NguoiGui": marker + " Cũ"})
	o.box.Edit("petitions", o.petition, map[string]any{"NguoiGui": marker + " Mới"})
	return o
}

func (o *office) service(n *testkit.Node) *erasures.Service {
	cfg := erasures.Config{
		Env: part.Env{Unfiltered: n.Engine, Now: o.Now}, LoadedPack: testkit.Pack(o.t), Device: n.ID,
		Scrub:   o.scrub,
		Nightly: func() bool { return o.nightly },
		Purge: func(ctx context.Context) error {
			return n.ObeyInBackground(ctx, func([]attach.Hash) error { return nil }, func(ctx context.Context) error {
				// This would never return if the purge kept saves waiting.
				if n != o.province {
					n.Create("petitions", map[string]any{"NoiDung": "Saved during the purge"})
				}
				_, err := n.Store.PurgeContext(ctx)
				return err
			})
		},
		Machines: func(crdt.Scope) []erasures.Machine {
			return []erasures.Machine{
				{Device: o.box.ID, Name: "box"}, {Device: o.laptop.ID, Name: "laptop"}, {Device: o.province.ID, Name: "province"},
			}
		},
	}
	if n == o.province {
		cfg.SaveIn = n.SaveIn
	}
	return erasures.New(cfg)
}

func (o *office) request(through string) erasures.Request {
	return erasures.Request{Officer: "minh", Targets: []erasures.Target{
		{Collection: "petitions", Record: o.petition, Fields: []string{"NguoiGui"}, Through: through},
	}}
}

func (o *office) order(through string) {
	testkit.Must(o.service(o.box).Order(o.t.Context(), o.request(through)))
}

func (o *office) obey(n *testkit.Node) {
	s := o.service(n)
	check(o.t, errors.Join(s.Apply(o.t.Context()), s.Purge(o.t.Context())))
}

func (o *office) view(n *testkit.Node) *engine.View {
	return testkit.Must(n.Get(o.t.Context(), "petitions", o.petition))
}

func (o *office) waiting() (names []string) {
	for _, status := range testkit.Must(o.service(o.box).Statuses()) {
		for _, m := range status.Waiting {
			names = append(names, m.Name)
		}
	}
	return names
}

// holds reports whether a word is in any of a node's entries, and checks the node.
func (o *office) holds(n *testkit.Node, word string) (found bool) {
	o.t.Helper()
	for log, head := range testkit.Must(n.Heads("c/00001")) {
		for seq := uint64(1); seq <= head.Seq; seq++ {
			found = found || bytes.Contains(testkit.Must(n.Entry(log, seq)), []byte(word))
		}
	}
	check(o.t, n.Verify(o.t.Context(), func(f engine.Finding) { o.t.Errorf("verification found %+v", f) }))
	return found
}

func TestEveryMachineObeysAndIsListedUntilItsReceiptArrives(t *testing.T) {
	o := newOffice(t)
	o.Sync(o.box, o.laptop)
	o.order("")
	equal(t, "the sender, at once", o.view(o.box).Values["NguoiGui"], nil)
	equal(t, "the text", o.view(o.box).Values["NoiDung"], "Rác thải")
	equal(t, "waiting", o.waiting(), []string{"box", "laptop", "province"})

	// The laptop stands for an older program, which syncs and doesn't obey. The province never had the values.
	o.Sync(o.box, o.laptop)
	o.Sync(o.box, o.province)
	o.obey(o.box)
	o.obey(o.province)
	o.Sync(o.box, o.province)
	o.Sync(o.box, o.laptop)
	equal(t, "waiting", o.waiting(), []string{"laptop"})
	equal(t, "the laptop has the name", o.holds(o.laptop, marker), true)

	o.obey(o.laptop)
	o.obey(o.laptop)
	o.Sync(o.box, o.laptop)
	o.Sync(o.box, o.province)
	equal(t, "waiting", o.waiting(), []string{})
	equal(t, "receipts of the office", len(o.box.All("erasure_receipts")), 2)
	for _, n := range []*testkit.Node{o.box, o.laptop, o.province} {
		equal(t, "the name is in a log", o.holds(n, marker), false)
	}
	equal(t, "the state", testkit.Must(o.laptop.StateHash()), testkit.Must(o.box.StateHash()))
}

func TestAnEditThatArrivesLaterIsNeverStored(t *testing.T) {
	o := newOffice(t)
	o.Sync(o.box, o.laptop)
	o.order("")
	o.obey(o.box)
	o.box.Restart()
	before := o.box.ErasedCount()
	o.laptop.Edit("petitions", o.petition, map[string]any{"NguoiGui": marker + " Muộn", "DiaDiem": "Chợ"})
	o.Push(o.laptop, o.box)
	equal(t, "the name is in a log", o.holds(o.box, marker), false)
	equal(t, "the rest of the edit", o.view(o.box).Values["DiaDiem"], "Chợ")
	equal(t, "operations for the next purge", o.box.ErasedCount()-before, 1)
}

func TestAnOrderForValuesThatAreErasedAlreadyIsFinished(t *testing.T) {
	o := newOffice(t)
	for _, through := range []string{o.view(o.box).Version, ""} {
		o.order(through)
		o.obey(o.box)
		equal(t, "unfinished orders", len(testkit.Must(o.box.Unobeyed())), 0)
	}
}

func TestErasedFieldsTakeNoValueAgain(t *testing.T) {
	o := newOffice(t)
	o.order("")
	// The order covers the reasons of corrections without naming them, since an older program doesn't know that field.
	equal(t, "the erased fields", o.view(o.box).Erased, []string{"NguoiGui", "LyDoDinhChinh"})
	_, err := o.box.Save(t.Context(), engine.Save{Officer: "lan", Changes: []engine.Change{
		{Collection: "petitions", Record: &o.petition, Values: map[string]any{"NguoiGui": marker}},
	}})
	testkit.Refused(t, "typing the name again", err, node.Invalid)
	o.box.Edit("petitions", o.petition, map[string]any{"NguoiGui": nil, "DiaDiem": "Chợ"})
	equal(t, "another field", o.view(o.box).Values["DiaDiem"], "Chợ")
}

func TestAnOrderOfRelease120ErasesTheAnswersAboutAListsRow(t *testing.T) {
	o := newOffice(t)
	id := o.box.Create("dossiers", map[string]any{
		"MaTTHC": "1.001193", "ChuHoSo": "Thử", "KhacDanhSach": []string{"a1"},
	})
	c, _ := testkit.Pack(t).Collection("dossiers")
	name, _ := c.Field("ChuHoSo")
	target := fmt.Sprint("dossiers ", id.String(), " ", name.ID)
	order := []engine.Change{{Collection: erasures.Collection, Values: map[string]any{"HoSo": []string{target}}}}
	testkit.Must(o.box.Save(t.Context(), engine.Save{Officer: "x", Keeper: schema.KeeperErasures, Changes: order}))
	o.obey(o.box)
	if values := testkit.Must(o.box.Get(t.Context(), c.ID, id)).Values; values["KhacDanhSach"] != nil {
		t.Errorf("the dossier still has %v", values)
	}
}

func TestAnOldFileDoesNotBringErasedValuesBack(t *testing.T) {
	o := newOffice(t)
	rows := []engine.Row{{Key: "A-1", Values: map[string]any{"NoiDung": "Đèn hỏng", "NguoiGui": "Okapi"}}}
	o.petition = testkit.Must(o.box.Upsert(t.Context(), "lan", "petitions", rows, false))[0].Record
	o.order("")
	outcome := testkit.Must(o.box.Upsert(t.Context(), "lan", "petitions", rows, false))[0]
	testkit.Refused(t, "the row", outcome.Err, node.Invalid)

	testkit.Must(o.laptop.Upsert(t.Context(), "lan", "petitions", rows, false)) // It has heard of nothing.
	o.Sync(o.box, o.laptop)
	o.obey(o.laptop)
	equal(t, "the name is on a machine", o.holds(o.box, "Okapi") || o.holds(o.laptop, "Okapi"), false)
}

func TestAnOrderThroughAVersionSparesLaterValues(t *testing.T) {
	o := newOffice(t)
	o.Sync(o.box, o.laptop)
	o.laptop.Edit("petitions", o.petition, map[string]any{"NguoiGui": "Okapi"})
	o.order(o.view(o.box).Version)
	o.Sync(o.box, o.laptop)
	o.obey(o.laptop)
	equal(t, "the old names are on a machine", o.holds(o.box, marker) || o.holds(o.laptop, marker), false)
	equal(t, "the unseen edit", o.view(o.box).Values["NguoiGui"], "Okapi")
	o.box.Edit("petitions", o.petition, map[string]any{"NguoiGui": "Tapir"})
	equal(t, "a new value", o.view(o.box).Values["NguoiGui"], "Tapir")
}

func TestOrdersThatMustNotBeObeyed(t *testing.T) {
	o := newOffice(t)
	o.Sync(o.box, o.laptop)
	o.Sync(o.box, o.province)
	forge := func(n *testkit.Node, keeper string, targets ...string) error {
		_, err := n.Save(t.Context(), engine.Save{Officer: "x", Keeper: keeper, Changes: []engine.Change{
			{Collection: erasures.Collection, Values: map[string]any{"HoSo": targets}},
		}})
		return err
	}
	target := "petitions " + o.petition.String() + " 4"
	testkit.Refused(t, "an ordinary save", forge(o.box, "", target), node.Forbidden)
	_, err := o.box.Upsert(t.Context(), "x", erasures.Collection, []engine.Row{{Key: "1"}}, false)
	testkit.Refused(t, "an import", err, node.Forbidden)

	neighbour := o.Box("00002")
	check(t, forge(neighbour, schema.KeeperErasures, target))
	o.Sync(neighbour, o.province)
	o.obey(o.province)
	equal(t, "after another commune's order", o.view(o.province).Values["NguoiGui"], marker+" Mới")

	for _, forbidden := range []string{"acts", "copies"} {
		check(t, forge(o.box, schema.KeeperErasures, target, forbidden+" "+o.petition.String()+" 3"))
	}
	check(t, forge(o.laptop, schema.KeeperErasures, target))
	o.box.Obey(o.laptop.Revocation())
	o.Push(o.laptop, o.box)
	o.obey(o.box)
	equal(t, "after orders of a revoked machine, and for the audit log", o.view(o.box).Values["NguoiGui"], marker+" Mới")
}

func TestTheReceiptWaitsForThePurgeWhichRestsBetweenTries(t *testing.T) {
	o := newOffice(t)
	tries, failure := 0, errors.New("busy")
	o.scrub = func(context.Context) error {
		tries++
		o.Advance(time.Second)
		return failure
	}
	s := o.service(o.box)
	testkit.Must(s.Order(t.Context(), o.request("")))
	equal(t, "the first purge", s.Purge(t.Context()), failure)
	failure = nil
	check(t, s.Purge(t.Context()))
	equal(t, "waiting", o.waiting(), []string{"box", "laptop", "province"})
	o.Advance(time.Minute)
	check(t, s.Purge(t.Context()))
	o.Advance(time.Minute)
	check(t, s.Purge(t.Context()))
	equal(t, "tries", tries, 2)
	equal(t, "waiting", o.waiting(), []string{"laptop", "province"})
}

func TestNightlyPurgesComeOnceANightAndReceiptsWaitForThem(t *testing.T) {
	o := newOffice(t)
	purges := 0
	o.nightly, o.scrub = true, func(context.Context) error { purges++; return nil }
	s := o.service(o.box)
	testkit.Must(s.Order(t.Context(), o.request(o.view(o.box).Version)))
	after := func(d time.Duration, what string, want int) {
		t.Helper()
		o.Advance(d)
		check(t, s.Purge(t.Context()))
		equal(t, "purges "+what, purges, want)
	}
	after(12*time.Hour, "at 21:30", 0)
	equal(t, "the sender, by day", o.view(o.box).Values["NguoiGui"], nil)
	equal(t, "waiting by day", o.waiting(), []string{"box", "laptop", "province"})
	after(time.Hour, "at 22:30", 1)
	equal(t, "waiting at night", o.waiting(), []string{"laptop", "province"})
	equal(t, "unfinished orders", len(testkit.Must(o.box.Unobeyed())), 0)

	o.box.Edit("petitions", o.petition, map[string]any{"NguoiGui": marker})
	testkit.Must(s.Order(t.Context(), o.request("")))
	after(time.Hour, "later that night", 1)
	after(10*time.Hour, "the next morning", 1)
	s = o.service(o.box) // The server is switched off every night.
	check(t, s.Apply(t.Context()))
	after(24*time.Hour, "a day later", 1)
	after(24*time.Hour, "two days later", 2)
}

func TestAnOrderRemovesTheDraftsOfItsRecordAndItsPerson(t *testing.T) {
	o := newOffice(t)
	o.box.Edit("petitions", o.petition, map[string]any{"SoDienThoai": "0912345678"})
	drafts := map[string]string{"petitions." + o.petition.String(): "{}", "new": "0912345678", "other": marker + " Mới"}
	for key, form := range drafts {
		check(t, o.box.PutDraft("lan", key, []byte(form)))
	}
	o.order("")
	for key := range drafts {
		form, _, err := o.box.Draft("lan", key)
		check(t, err)
		equal(t, "the draft "+key+" stays", form != nil, key == "other")
	}
}

func TestAnOrderRemovesPrivateDraftsBeforeAnybodyReadsThem(t *testing.T) {
	o := newOffice(t)
	o.box.Edit("petitions", o.petition, map[string]any{"SoDienThoai": "0912345678"})
	key := testkit.Must(ecdh.X25519().NewPrivateKey([]byte("thirty-two bytes for a test key.")))
	drafts := map[string]string{"petitions." + o.petition.String(): "{}", "new": "0912 345 678", "other": "0987654321"}
	for name, form := range drafts {
		check(t, o.box.PutPrivateDraft("lan", name, []byte(form), key.PublicKey()))
	}
	o.order("")
	equal(t, "drafts left without her key", len(testkit.Must(o.box.Drafts("lan", nil))), 2)
	stored, _, err := o.box.Draft("lan", "other")
	check(t, err)
	equal(t, "the erased number is readable", strings.Contains(string(stored), "0912345678"), false)

	left := testkit.Must(o.box.Drafts("lan", []*ecdh.PrivateKey{key}))
	equal(t, "drafts that she gets", len(left), 1)
	equal(t, "her draft", string(left[0].Form), "0987654321")
	equal(t, "drafts left in the store", len(testkit.Must(o.box.Drafts("lan", nil))), 1)
	settled, _, err := o.box.Draft("lan", "other")
	check(t, err)
	equal(t, "the erasure's marks have gone", len(settled) < len(stored), true)
}

func TestAnOrderRemovesAPrivateDraftThatLinksToARecordAboutNobody(t *testing.T) {
	o := newOffice(t)
	task := o.box.Create("tasks", map[string]any{"NoiDung": marker})
	key := testkit.Must(ecdh.X25519().NewPrivateKey([]byte("thirty-two bytes for a test key.")))
	for name, form := range map[string]string{"linked": `{"origin":"` + task.String() + `"}`, "other": "{}"} {
		check(t, o.box.PutPrivateDraft("lan", name, []byte(form), key.PublicKey()))
	}
	testkit.Must(o.service(o.box).Order(t.Context(), erasures.Request{Officer: "minh", Targets: []erasures.Target{
		{Collection: "tasks", Record: task, Fields: []string{"NoiDung"}},
	}}))
	left := testkit.Must(o.box.Drafts("lan", []*ecdh.PrivateKey{key}))
	equal(t, "drafts that she gets", len(left), 1)
	equal(t, "her draft", left[0].Key, "other")
}

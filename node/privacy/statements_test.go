package privacy

import (
	"bytes"
	"compress/flate"
	"context"
	"encoding/base64"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/scores"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

// step saves a step of a score sheet as release a8faf07 does.
func (o *office) step(kind, text string) string {
	var packed bytes.Buffer
	w := testkit.Must(flate.NewWriter(&packed, flate.BestSpeed))
	testkit.Must(w.Write([]byte(asJSON(scores.ScoreRequest{
		Kind: kind, Statement: &scores.ScoreStatement{Text: text, Product: "DC.01", Quantity: 1},
	}))))
	check(o.t, w.Close())
	change := engine.Change{Collection: scores.StepsCollection, Values: map[string]any{
		"Ky": int64(202611), "CanBo": "lan", "ThuTu": int64(1), "Buoc": kind,
		"NoiDung": []string{base64.StdEncoding.EncodeToString(packed.Bytes())},
	}}
	save := engine.Save{Officer: "Lan", Class: crdt.ClassRecords, Keeper: "scores", Changes: []engine.Change{change}}
	return scores.StepsCollection + "/" + testkit.Must(o.box.Save(o.t.Context(), save))[0].String()
}

func TestARequestFindsAndErasesHerInWorkThatAnOfficerAdded(t *testing.T) {
	o := newOffice(t)
	dossier := o.dossier(name, "MaDoiTuong", number)
	stated := o.step("state", "Thăm hộ bà "+name)
	o.step("state", "Thăm hộ ông Vi Văn Khác")
	want := map[string]string{dossier: matchSame, stated: matchNamesake}
	equal(t, "found by her number", matchesOf(testkit.Must(o.Find(t.Context(), number))), want)
	equal(t, "found by its reference",
		matchesOf(testkit.Must(o.Find(t.Context(), stated))), map[string]string{stated: matchNumber})

	clerk := func(r record) bool { return !r.restricted() }
	for who, sees := range map[string]sight{"a leader": seesAll, "a clerk": clerk} {
		found := testkit.Must(o.Holdings(t.Context(), dossier, sees))
		equal(t, "what "+who+" is offered", matchesOf(found), want)
		for _, shown := range []string{asJSON(found),
			asJSON(testkit.Must(o.Extract(t.Context(), dossier, []string{stated}, sees)))} {
			equal(t, who+" sees the words", strings.Contains(shown, "Thăm hộ"), who == "a leader")
			equal(t, who+" sees whose sheet it is", strings.Contains(shown, `lan"`), false)
		}
	}

	check(t, o.PassOn(t.Context(), admin, dossier, []string{stated}, clerk))
	equal(t, "requests", len(testkit.Must(o.Requests())), 1)
	check(t, o.erase("theo đơn", stated))
	equal(t, "requests afterwards", len(testkit.Must(o.Requests())), 0)
	equal(t, "what is left",
		matchesOf(testkit.Must(o.Find(t.Context(), number))), map[string]string{dossier: matchSame})
	equal(t, "its history", len(testkit.Must(o.box.EverWritten(scores.StepsCollection, o.record(stated).ID))[7]), 0)
	equal(t, "the sheet's steps", len(o.box.All(scores.StepsCollection)), 2)
}

func TestOtherStepsOfASheetCannotBeErased(t *testing.T) {
	o := newOffice(t)
	_, err := o.Plan(t.Context(), []string{o.step("confirm", name)})
	refused(t, "a confirmation", err, node.NotFound)
}

// writeOnly is the cipher of a machine that isn't marked.
type writeOnly struct{}

func (writeOnly) Prepare(context.Context) error          { return nil }
func (writeOnly) Active() bool                           { return true }
func (writeOnly) Encrypt(string, []byte) ([]byte, error) { return []byte("ciphertext"), nil }
func (writeOnly) Decrypt(string, []byte) ([]byte, bool)  { return nil, false }

func TestAnUnmarkedMachineSaysThatItCannotSearchOrEraseEncryptedWork(t *testing.T) {
	o := newOffice(t)
	dossier := o.dossier(name)
	equal(t, "notes at first", len(o.candidatesOf(dossier).Unsearched), 0)
	o.box.UseCipher(writeOnly{})
	stated := o.step("state", "Thăm hộ bà "+name)
	found := o.candidatesOf(dossier)
	equal(t, "records and notes", []int{len(found.Records), len(found.Unsearched)}, []int{1, 1})
	refused(t, "the erasure", o.erase("theo đơn", stated), node.Conflict)
}

func (o *office) candidatesOf(ref string) Candidates {
	found, err := o.Holdings(o.t.Context(), ref, seesAll)
	return testkit.Must(o.candidates(o.t.Context(), found, err))
}

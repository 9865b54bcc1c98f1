package workflow_test

import (
	"context"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/records/checkpoints/erasure"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

// A dispute is read from a record's past. These tests encrypt, erase and misdate that past.

// reversingCipher stands in for the keys of a marked machine, which need a certified office.
type reversingCipher struct{}

func (reversingCipher) Prepare(context.Context) error { return nil }
func (reversingCipher) Active() bool                  { return true }

func (reversingCipher) Encrypt(_ string, text []byte) ([]byte, error) { return reversed(text), nil }
func (reversingCipher) Decrypt(_ string, text []byte) ([]byte, bool)  { return reversed(text), true }

func reversed(text []byte) []byte {
	text = slices.Clone(text)
	slices.Reverse(text)
	return text
}

// erase erases fields through a version, or for good if that is empty.
func (r *record) erase(through string, names ...string) {
	rule := erasure.Rule{Number: "1" + through, Scope: "c/03646", Collection: r.c.ID, Record: r.id}
	rule.Through = testkit.Must(engine.ParseVersion(through))
	for _, name := range names {
		f, _ := r.c.Field(name)
		rule.Fields = append(rule.Fields, f.ID)
	}
	testkit.Check(r.t, r.node.EraseFields(rule))
}

// sweep restricts the record, encrypts its text and erases the readable values, as a marked machine does.
func (r *record) sweep() {
	r.node.UseCipher(reversingCipher{})
	r.node.Edit(r.c.ID, r.id, values{"HanChe": true})
	for range 2 {
		names, through, err := r.node.EncryptExposed(r.t.Context(), r.c, r.id, nil)
		if testkit.Check(r.t, err); len(names) > 0 {
			r.erase(through, names...)
		}
	}
	testkit.Equal(r.t, "records with readable text", len(testkit.Must(r.node.ExposedIn(r.c))), 0)
}

func (r *record) checkIndex() {
	r.t.Helper()
	report := func(f engine.Finding) { r.t.Errorf("inconsistent store: %+v", f) }
	testkit.Check(r.t, r.node.Verify(r.t.Context(), report))
}

var signedText = values{"TrichYeu": "Đã ký", "NoiDung": nil}

func TestADisputeKeepsItsSidesWhenItsRecordIsEncrypted(t *testing.T) {
	reworded := values{"TrichYeu": "Chưa ký", "NoiDung": "Thêm"}
	for name, c := range map[string]struct {
		start           func(*testing.T) *record
		first, second   action
		author          auth.Officer
		meanwhile, want values
	}{
		"issued":            {signedDocument, issue, rework, chairman, signedText, signedText},
		"signed":            {draft, sign, reword, chairman, signedText, signedText},
		"edited":            {draft, sign, reword, deputy, signedText, reworded},
		"numbered":          {signedDocument, step("issue", nil), rework, chairman, nil, signedText},
		"reworked, earlier": {signedDocument, rework, step("issue", nil), chairman, signedText, reworded},
	} {
		t.Run(name, func(t *testing.T) {
			a := c.start(t)
			apart(a, c.first, c.second)
			a.sweep()
			a.has(c.meanwhile)
			if d := a.view().Disputes; len(d) != 1 || d[0].Sides[0].Officer != chairman.Name {
				t.Fatalf("the disputes are %+v", d)
			}
			testkit.Check(t, a.choose(chairman, c.author))
			a.asks(false)
			a.has(c.want)
			a.checkIndex()
		})
	}
}

func TestTheSignedTextOutlastsAnEncryptedEdit(t *testing.T) {
	for _, sweptApart := range []bool{false, true} {
		a := signedDocument(t)
		b := a.elsewhere()
		issue(a, chairman)
		b.node.UseCipher(reversingCipher{})
		both(form(values{"HanChe": true}), rework)(b, deputy)
		if sweptApart {
			b.sweep()
		}
		b.world.Push(a.node, b.node)
		b.sweep()
		b.has(signedText)
		testkit.Check(t, b.choose(chairman, chairman))
		b.asks(false)
		b.has(signedText)
	}
}

func TestAnEncryptedDocumentCanBeSubmitted(t *testing.T) {
	a := draft(t)
	a.take(chairman, "return", values{"LyDo": "Sai"})
	a.sweep()
	a.take(clerk, "submit", nil)
	testkit.Refused(t, "removing the signer", a.edit(clerk, values{"NguoiKy": nil}), node.Invalid)
}

func TestErasingADisputedDocumentClearsItsIndex(t *testing.T) {
	a := signedDocument(t)
	b := a.elsewhere()
	mirrored := signedDocument(t) // Logs are erased in the order of their names, so each machine takes each part once.
	for _, pair := range [][2]*record{{a, b}, {mirrored.elsewhere(), mirrored}} {
		issue(pair[0], chairman)
		rework(pair[1], deputy)
		pair[0].meet(pair[1])
		pair[0].erase("", "TrichYeu", "NoiDung", "CacBuoc")
		pair[0].checkIndex()
		testkit.Check(t, pair[0].choose(chairman, chairman))
		pair[0].asks(false)
	}
}

func TestTheLastSignatureCountsAlthoughAnEarlierOneHadAFastClock(t *testing.T) {
	fast := draft(t)
	a := fast.elsewhere()
	fast.world.Advance(time.Hour)
	both(reword, sign)(fast, chairman)
	fast.world.Advance(-time.Hour)
	a.meet(fast)
	a.take(chairman, "return", values{"LyDo": "Sai"})
	both(form(signedText), sign)(a, chairman)
	apart(a, issue, step("return", values{"LyDo": "Nhầm"}))
	a.has(signedText)
	testkit.Check(t, a.choose(chairman, chairman))
	a.has(signedText)
}

func TestAnEditWithASlowClockDoesNotPassForTheSignedText(t *testing.T) {
	a := draft(t)
	slow := a.elsewhere()
	a.world.Advance(time.Hour)
	sign(a, chairman)
	a.world.Advance(-time.Hour)
	a.meet(slow)
	issue(a, chairman)
	rework(slow, deputy)
	a.meet(slow)
	a.node.Edit(a.c.ID, a.id, values{"TrangThai": "issued"}) // An older program settles only the status.
	a.has(signedText)
}

package drafts

import (
	"bytes"
	"crypto/ecdh"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

var check, equal = testkit.Check, testkit.Equal

type office struct {
	*testkit.World
	*Service
	t        *testing.T
	box      *testkit.Node
	encrypts bool
}

func newOffice(t *testing.T) *office {
	t.Parallel()
	o := &office{World: testkit.NewWorld(t), t: t}
	o.box = o.Box("00001")
	pack := testkit.Pack(t)
	o.Service = &Service{
		Env:      part.Env{Unfiltered: o.box.Engine, Pack: func() *schema.Pack { return pack }},
		Encrypts: func() bool { return o.encrypts },
	}
	return o
}

func keyOf(password byte) *ecdh.PrivateKey {
	return testkit.Must(ecdh.X25519().NewPrivateKey(bytes.Repeat([]byte{password}, 32)))
}

func typed(key string, revision int, text string) DraftRequest {
	content := DraftContent{Revision: revision, Title: text, Form: map[string]any{"text": text}}
	return DraftRequest{Key: key, DraftContent: content}
}

func (o *office) keep(r DraftRequest, keys ...*ecdh.PrivateKey) error {
	o.Advance(time.Second)
	return o.Keep("lan", keys, r)
}

// texts returns what Lan's drafts say, the newest first.
func (o *office) texts(keys ...*ecdh.PrivateKey) string {
	var texts []string
	for _, d := range testkit.Must(o.List("lan", keys)) {
		if d.Locked {
			texts = append(texts, "locked"+d.Title)
		} else {
			texts = append(texts, fmt.Sprint(d.Form["text"]))
		}
	}
	return strings.Join(texts, ", ")
}

func TestADraftIsOnlyItsOfficersAndStaysOnItsMachine(t *testing.T) {
	o := newOffice(t)
	check(t, o.keep(typed("a", 1, "first")))
	check(t, o.keep(typed("b", 1, "second")))
	equal(t, "her drafts", o.texts(), "second, first")
	for _, other := range []string{"hung", "la", "lan2"} {
		equal(t, other+"'s drafts", len(testkit.Must(o.List(other, nil))), 0)
	}
	laptop := o.Laptop("00001")
	o.Sync(o.box, laptop)
	equal(t, "her drafts on another machine", len(testkit.Must(laptop.Drafts("lan", nil))), 0)
}

func TestAnOvertakenRequestIsIgnored(t *testing.T) {
	o := newOffice(t)
	check(t, o.keep(typed("a", 2, "newer")))
	check(t, o.keep(typed("a", 1, "older")))
	equal(t, "the draft", o.texts(), "newer")
}

func TestAContinuedDraftGoesUnlessAnotherWindowHasChangedIt(t *testing.T) {
	o := newOffice(t)
	check(t, o.keep(typed("a", 1, "begun")))
	next := typed("b", 1, "continued")
	next.Replaces = &DraftRevision{"a", 1}
	check(t, o.keep(next))
	equal(t, "the drafts", o.texts(), "continued")

	check(t, o.keep(typed("b", 2, "one window")))
	next = typed("c", 1, "another window")
	next.Replaces = &DraftRevision{"b", 1}
	check(t, o.keep(next))
	equal(t, "the drafts", o.texts(), "another window, one window")
}

func TestALateRequestDoesNotBringBackADroppedDraft(t *testing.T) {
	o := newOffice(t)
	check(t, o.keep(typed("a", 1, "begun")))
	check(t, o.Drop("lan", nil, DraftRevision{"a", 2}))
	check(t, o.keep(typed("a", 2, "late")))
	equal(t, "the drafts", o.texts(), "")
}

func TestDroppingSparesWhatAnotherWindowTypes(t *testing.T) {
	o := newOffice(t)
	check(t, o.keep(typed("a", 2, "before")))
	check(t, o.Drop("lan", nil, DraftRevision{"a", 1}))
	check(t, o.Drop("hung", nil, DraftRevision{"a", 9}))
	equal(t, "the drafts", o.texts(), "before")
	check(t, o.Drop("lan", nil, DraftRevision{"a", 2}))
	check(t, o.keep(typed("a", 3, "afterwards")))
	equal(t, "the drafts", o.texts(), "afterwards")
}

func TestLimitsRefuseAndLoseNothing(t *testing.T) {
	o := newOffice(t)
	check(t, o.keep(typed("0", 1, "short")))
	testkit.Refused(t, "a long draft", o.keep(typed("0", 2, strings.Repeat("x", maxBytes))), node.TooLarge)
	equal(t, "the draft", o.texts(), "short")
	for i := 1; i < maxDrafts; i++ {
		check(t, o.keep(typed(fmt.Sprint(i), 1, "x")))
	}
	extra := typed("extra", 1, "extra")
	testkit.Refused(t, "one draft too many", o.keep(extra), node.TooLarge)
	check(t, o.keep(typed("1", 2, "changed")))
	extra.Replaces = &DraftRevision{"2", 1}
	check(t, o.keep(extra))
	equal(t, "the drafts", o.texts(), "extra, changed, "+strings.Repeat("x, ", maxDrafts-3)+"short")
}

func TestADraftExpiresAfterThirtyDays(t *testing.T) {
	o := newOffice(t)
	check(t, o.keep(typed("a", 1, "old")))
	o.Advance(30 * 24 * time.Hour)
	equal(t, "on the last day", o.texts(), "old")
	o.Advance(time.Second)
	equal(t, "afterwards", o.texts(), "")
}

func TestAnEarlierReleasesDraftIsListed(t *testing.T) {
	o := newOffice(t)
	check(t, o.box.PutDraft("lan", "reception.dossiers", []byte(`{"text":"from before"}`)))
	equal(t, "the draft", o.texts(), "from before")
}

func complaint() DraftRequest {
	r := typed("letters.new", 1, "a denunciation")
	r.Register = "letters"
	return r
}

func TestOnlyHerPasswordOpensADraftOfARegisterWithRestrictedRecords(t *testing.T) {
	o := newOffice(t)
	check(t, o.keep(complaint(), keyOf(1)))
	stored, _, err := o.box.Draft("lan", "letters.new")
	check(t, err)
	equal(t, "the store has the text", bytes.Contains(stored, []byte("denunciation")), false)
	equal(t, "after a sign-in code", o.texts(), "locked")
	equal(t, "after her password was reset", o.texts(keyOf(2)), "locked")
	equal(t, "with her password", o.texts(keyOf(1)), "a denunciation")
}

func TestAPrivateDraftFollowsAChangeOfPassword(t *testing.T) {
	o := newOffice(t)
	check(t, o.keep(complaint(), keyOf(1)))
	equal(t, "in the session of the change", o.texts(keyOf(2), keyOf(1)), "a denunciation")
	equal(t, "with the new password", o.texts(keyOf(2)), "a denunciation")
	equal(t, "with the old password", o.texts(keyOf(1)), "locked")
}

func TestWithoutAPasswordADraftIsNeverLessPrivateThanItsRecord(t *testing.T) {
	o := newOffice(t)
	o.encrypts = true
	testkit.Refused(t, "in an office that encrypts", o.keep(complaint()), node.Invalid)
	reception := typed("reception", 1, "a reception")
	reception.Register = "dossiers"
	check(t, o.keep(reception))
	o.encrypts = false
	check(t, o.keep(complaint()))
	equal(t, "the drafts", o.texts(), "a denunciation, a reception")
}

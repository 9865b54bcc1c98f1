package tokens_test

import (
	"context"
	"crypto/rand"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/clock/clocktest"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/machine/accounts/tokens"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
)

func newBook(t *testing.T) (*testkit.World, *tokens.Book) {
	t.Parallel()
	w := testkit.NewWorld(t)
	box := w.Box("00001")
	return w, &tokens.Book{
		Store: box.Store, Pack: testkit.Pack(t), Acts: &audit.Log{Engine: box}, Now: w.Now, Rand: rand.Reader,
	}
}

func scope(name string, right schema.Right, collections ...string) tokens.Scope {
	return tokens.Scope{Name: name, Rights: []schema.Right{right}, Collections: collections}
}

func TestMakeRefusesABadScopeAndLeavesNoTrace(t *testing.T) {
	_, book := newBook(t)
	for name, s := range map[string]tokens.Scope{
		"no name":                   scope("", schema.Figures),
		"a name with a colon":       scope("program:a", schema.Figures),
		"a name of 41 characters":   scope(strings.Repeat("a", 41), schema.Figures),
		"no right":                  {Name: "a"},
		"the right to manage":       scope("a", schema.Manage),
		"reading no register":       scope("a", schema.Read),
		"reading the officers":      scope("a", schema.Read, "officers"),
		"reading the directives":    scope("a", schema.Read, "dossiers", "directives"),
		"the figures of a register": scope("a", schema.Figures, "dossiers"),
	} {
		_, err := book.Make(t.Context(), "Lan", s)
		testkit.Refused(t, name, err, node.Invalid)
	}
	testkit.Equal(t, "tokens and audit events",
		len(testkit.Must(book.List()))+len(testkit.Must(book.Acts.List())), 0)
}

func TestATokenThatWritesAlsoReadsAndCoversOnlyItsRegisters(t *testing.T) {
	_, book := newBook(t)
	secret := testkit.Must(book.Make(t.Context(), "Lan",
		scope("ke-toan", schema.Write, "petitions", "copies", "copies")))
	token := testkit.Must(book.Check(secret))
	testkit.Equal(t, "the scope", token.Scope, "ke-toan: read, write; copies, petitions")
	testkit.Equal(t, "the author", token.Author(), "program:ke-toan")
	for id, want := range map[string]bool{"copies": true, "dossiers": false} {
		c, _ := book.Pack.Collection(id)
		testkit.Equal(t, "covers "+id, token.Covers(c), want)
	}
}

func TestOnlyTheExactSecretIsAcceptedAndItIsNotStored(t *testing.T) {
	_, book := newBook(t)
	secret := testkit.Must(book.Make(t.Context(), "Lan", scope("a", schema.Figures)))
	testkit.Check(t, book.Store.View(func(tx *store.Tx) error {
		return tx.Locals(tokens.Kind, func(key string, value []byte) error {
			testkit.Equal(t, "the secret is stored", strings.Contains(key+string(value), secret[4:]), false)
			_, err := book.Check(key)
			testkit.Refused(t, "the stored hash", err, node.Unauthenticated)
			return nil
		})
	}))
	for _, wrong := range []string{"", secret[:len(secret)-1], secret + " "} {
		_, err := book.Check(wrong)
		testkit.Refused(t, "a wrong secret", err, node.Unauthenticated)
	}
}

func TestRevokingEndsATokenFreesItsNameAndIsAudited(t *testing.T) {
	w, book := newBook(t)
	ctx, s := t.Context(), scope("a", schema.Figures)
	old := testkit.Must(book.Make(ctx, "Lan", s))
	_, err := book.Make(ctx, "Lan", s)
	testkit.Refused(t, "a second token of that name", err, node.Conflict)
	w.Advance(time.Minute)
	testkit.Check(t, book.Revoke(ctx, "Minh", "a"))
	testkit.Refused(t, "revoking it again", book.Revoke(ctx, "Minh", "a"), node.NotFound)
	event := testkit.Must(book.Acts.List())[0]
	testkit.Equal(t, "the audit event", event.Kind+" by "+event.By, "token-revoked by Minh")

	testkit.Must(book.Check(testkit.Must(book.Make(ctx, "Lan", s))))
	_, err = book.Check(old)
	testkit.Refused(t, "the revoked secret", err, node.Unauthenticated)
	list := testkit.Must(book.List())
	testkit.Equal(t, "revoked at", []int64{list[0].RevokedMS, list[1].RevokedMS}, []int64{0, w.Now().UnixMilli()})
}

// isolatedMember is a member of a cluster that has lost contact with the others.
type isolatedMember struct{ tokens.Group }

func (isolatedMember) Serves() error {
	return node.Errorf(node.Unavailable, "mất liên lạc", "no contact")
}

func TestAMemberThatMayHaveMissedARevocationAcceptsNoToken(t *testing.T) {
	_, book := newBook(t)
	secret := testkit.Must(book.Make(t.Context(), "Lan", scope("a", schema.Figures)))
	book.Group = isolatedMember{}
	_, err := book.Check(secret)
	testkit.Refused(t, "a valid secret", err, node.Unavailable)
}

func TestNoTokenIsMadeIfItCannotBeAudited(t *testing.T) {
	_, book := newBook(t)
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	_, err := book.Make(ctx, "Lan", scope("a", schema.Figures))
	testkit.Equal(t, "the error", err, context.Canceled)
	testkit.Equal(t, "tokens", len(testkit.Must(book.List())), 0)
}

func TestAnExpiredTokenStaysEndedWhenTheClockIsSetBack(t *testing.T) {
	w, book := newBook(t)
	s := scope("bao-cao", schema.Figures)
	s.ExpiresMS = w.Now().UnixMilli()
	_, err := book.Make(t.Context(), "Lan", s)
	testkit.Refused(t, "an expiry that has passed", err, node.Invalid)
	s.ExpiresMS = w.Now().Add(time.Hour).UnixMilli()
	secret := testkit.Must(book.Make(t.Context(), "Lan", s))
	testkit.Check(t, book.RevokeEnded(t.Context()))
	testkit.Must(book.Check(secret))

	w.Advance(time.Hour)
	_, err = book.Check(secret)
	testkit.Refused(t, "an expired token", err, node.Unauthenticated)
	testkit.Check(t, book.RevokeEnded(t.Context()))
	w.Advance(-time.Hour)
	_, err = book.Check(secret)
	testkit.Refused(t, "the token, an hour earlier", err, node.Unauthenticated)
}

func TestNoTokenSignsAnyoneInOrMakesTokens(t *testing.T) {
	_, book := newBook(t)
	for _, command := range []string{"signin", "tokens", "invite"} {
		_, err := book.Make(t.Context(), "Lan", tokens.Scope{Name: "a", Commands: []string{command}})
		testkit.Refused(t, command, err, node.Invalid)
	}
}

func TestATokenOutlastsALeapAndExpiresWhileTheTimeIsHeld(t *testing.T) {
	w, book := newBook(t)
	m := clocktest.New(t, w.Now())
	book.Now, book.Clock = m.Now, m.Clock
	s := scope("bao-cao", schema.Figures)
	s.ExpiresMS = m.Now().Add(time.Hour).UnixMilli()
	secret := testkit.Must(book.Make(t.Context(), "Lan", s))
	m.SetSystem(w.Now().AddDate(1, 0, 0))
	testkit.Check(t, book.RevokeEnded(t.Context()))
	testkit.Must(book.Check(secret))

	m.Pass(time.Hour)
	_, err := book.Check(secret)
	testkit.Refused(t, "an expired token", err, node.Unauthenticated)
	testkit.Check(t, m.Set(w.Now().Add(time.Minute)))
	_, err = book.Check(secret)
	testkit.Refused(t, "the token, after the time was set back", err, node.Unauthenticated)
}

package tokens_test

import (
	"context"
	"crypto/rand"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/acts"
	"github.com/vungxa/vungxa/node/internal/testkit/enginetest"
	"github.com/vungxa/vungxa/node/schema"
	"github.com/vungxa/vungxa/node/store"
	"github.com/vungxa/vungxa/node/tokens"
)

func newBook(t *testing.T) (*enginetest.World, *tokens.Book) {
	t.Parallel()
	w := enginetest.New(t)
	box := w.Box("00001")
	return w, &tokens.Book{
		Store: box.Store, Pack: enginetest.Pack(t), Acts: &acts.Log{Engine: box}, Now: w.Now, Rand: rand.Reader,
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
		enginetest.Refused(t, name, err, node.Invalid)
	}
	enginetest.Equal(t, "tokens and audit events",
		len(enginetest.Must(book.List()))+len(enginetest.Must(book.Acts.List())), 0)
}

func TestATokenThatWritesAlsoReadsAndCoversOnlyItsRegisters(t *testing.T) {
	_, book := newBook(t)
	secret := enginetest.Must(book.Make(t.Context(), "Lan",
		scope("ke-toan", schema.Write, "petitions", "copies", "copies")))
	token := enginetest.Must(book.Check(secret))
	enginetest.Equal(t, "the scope", token.Scope, "ke-toan: read, write; copies, petitions")
	enginetest.Equal(t, "the author", token.Author(), "program:ke-toan")
	for id, want := range map[string]bool{"copies": true, "dossiers": false} {
		c, _ := book.Pack.Collection(id)
		enginetest.Equal(t, "covers "+id, token.Covers(c), want)
	}
}

func TestOnlyTheExactSecretIsAcceptedAndItIsNotStored(t *testing.T) {
	_, book := newBook(t)
	secret := enginetest.Must(book.Make(t.Context(), "Lan", scope("a", schema.Figures)))
	enginetest.Check(t, book.Store.View(func(tx *store.Tx) error {
		return tx.Locals(tokens.Kind, func(key string, value []byte) error {
			enginetest.Equal(t, "the secret is stored", strings.Contains(key+string(value), secret[4:]), false)
			_, err := book.Check(key)
			enginetest.Refused(t, "the stored hash", err, node.Unauthenticated)
			return nil
		})
	}))
	for _, wrong := range []string{"", secret[:len(secret)-1], secret + " "} {
		_, err := book.Check(wrong)
		enginetest.Refused(t, "a wrong secret", err, node.Unauthenticated)
	}
}

func TestRevokingEndsATokenFreesItsNameAndIsAudited(t *testing.T) {
	w, book := newBook(t)
	ctx, s := t.Context(), scope("a", schema.Figures)
	old := enginetest.Must(book.Make(ctx, "Lan", s))
	_, err := book.Make(ctx, "Lan", s)
	enginetest.Refused(t, "a second token of that name", err, node.Conflict)
	w.Advance(time.Minute)
	enginetest.Check(t, book.Revoke(ctx, "Minh", "a"))
	enginetest.Refused(t, "revoking it again", book.Revoke(ctx, "Minh", "a"), node.NotFound)
	event := enginetest.Must(book.Acts.List())[0]
	enginetest.Equal(t, "the audit event", event.Kind+" by "+event.By, "token-revoked by Minh")

	enginetest.Must(book.Check(enginetest.Must(book.Make(ctx, "Lan", s))))
	_, err = book.Check(old)
	enginetest.Refused(t, "the revoked secret", err, node.Unauthenticated)
	list := enginetest.Must(book.List())
	enginetest.Equal(t, "revoked at", []int64{list[0].RevokedMS, list[1].RevokedMS}, []int64{0, w.Now().UnixMilli()})
}

// isolatedMember is a member of a cluster that has lost contact with the others.
type isolatedMember struct{ tokens.Group }

func (isolatedMember) Serves() error {
	return node.Errorf(node.Unavailable, "mất liên lạc", "no contact")
}

func TestAMemberThatMayHaveMissedARevocationAcceptsNoToken(t *testing.T) {
	_, book := newBook(t)
	secret := enginetest.Must(book.Make(t.Context(), "Lan", scope("a", schema.Figures)))
	book.Group = isolatedMember{}
	_, err := book.Check(secret)
	enginetest.Refused(t, "a valid secret", err, node.Unavailable)
}

func TestNoTokenIsMadeIfItCannotBeAudited(t *testing.T) {
	_, book := newBook(t)
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	_, err := book.Make(ctx, "Lan", scope("a", schema.Figures))
	enginetest.Equal(t, "the error", err, context.Canceled)
	enginetest.Equal(t, "tokens", len(enginetest.Must(book.List())), 0)
}

func TestAnExpiredTokenStaysEndedWhenTheClockIsSetBack(t *testing.T) {
	w, book := newBook(t)
	s := scope("bao-cao", schema.Figures)
	s.ExpiresMS = w.Now().UnixMilli()
	_, err := book.Make(t.Context(), "Lan", s)
	enginetest.Refused(t, "an expiry that has passed", err, node.Invalid)
	s.ExpiresMS = w.Now().Add(time.Hour).UnixMilli()
	secret := enginetest.Must(book.Make(t.Context(), "Lan", s))
	enginetest.Check(t, book.RevokeEnded(t.Context()))
	enginetest.Must(book.Check(secret))

	w.Advance(time.Hour)
	_, err = book.Check(secret)
	enginetest.Refused(t, "an expired token", err, node.Unauthenticated)
	enginetest.Check(t, book.RevokeEnded(t.Context()))
	w.Advance(-time.Hour)
	_, err = book.Check(secret)
	enginetest.Refused(t, "the token, an hour earlier", err, node.Unauthenticated)
}

func TestNoTokenSignsAnyoneInOrMakesTokens(t *testing.T) {
	_, book := newBook(t)
	for _, command := range []string{"signin", "tokens", "invite"} {
		_, err := book.Make(t.Context(), "Lan", tokens.Scope{Name: "a", Commands: []string{command}})
		enginetest.Refused(t, command, err, node.Invalid)
	}
}

package engine

import (
	"context"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/views"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/identity"
)

// letters counts, by the first letter of their subject, the records that are shown: in memory,
// and how many changes there were in the store.
type letters struct {
	of    views.Source
	count map[string]int
	at    uint64
}

const lettersKind = "letters"

func openLetters(of views.Source) (*letters, error) {
	l := &letters{of: of}
	l.Renew()
	return l, nil
}

func letter(r *views.Record) string {
	if subject, _ := r.Values["subject"].(string); r.Shown() && subject != "" {
		return subject[:1]
	}
	return ""
}

func (l *letters) Write(tx *store.Tx, changes []views.Change) error {
	n, err := tx.Local(lettersKind, "")
	if err != nil || len(changes) == 0 {
		return err
	}
	return tx.PutLocal(lettersKind, "", append(n, make([]byte, len(changes))...))
}

func (l *letters) Publish(changes []views.Change, position uint64) {
	for _, c := range changes {
		l.count[letter(c.Before)]--
		l.count[letter(c.After)]++
	}
	l.at = position
}

func (l *letters) Renew() {
	l.count = map[string]int{}
	_ = l.of.Store.View(func(tx *store.Tx) error {
		return tx.Records("cases", func(r *crdt.Record) error {
			read, err := l.of.Read(tx, r)
			l.count[letter(&read)]++
			return err
		})
	})
}

func (l *letters) State(*store.Tx) (views.State, error) {
	return views.State{Name: lettersKind, Ready: true, Position: l.at}, nil
}

func (l *letters) Close() error { return nil }

// A view that the engine has never heard of follows what is saved, restarts and records that
// are made anew.
func TestAnotherViewFollowsTheRecords(t *testing.T) {
	p := newPeer(t, "box", identity.RoleBox, t.TempDir(), map[crdt.Device]identity.Role{})
	var l *letters
	p.views = append(p.views, func(of views.Source) (_ views.View, err error) {
		l, err = openLetters(of)
		return l, err
	})
	p.open()
	t.Cleanup(p.close)
	want := func(when string, a, b int) {
		t.Helper()
		if l.count["A"] != a || l.count["B"] != b {
			t.Errorf("%s: %v; want %d of A and %d of B", when, l.count, a, b)
		}
	}
	id := p.create(map[string]any{"subject": "A1"})
	p.create(map[string]any{"subject": "A2"})
	want("saved", 2, 0)
	p.edit(id, "", map[string]any{"subject": "B1"})
	want("edited", 1, 1)
	if all, err := p.Views(); err != nil || len(all) != 3 || all[2].Behind() {
		t.Errorf("%+v, %v; want a third view that isn't behind", all, err)
	}
	var stored []byte
	err := p.Store.View(func(tx *store.Tx) (err error) {
		stored, err = tx.Local(lettersKind, "")
		return err
	})
	if err != nil || len(stored) != 3 {
		t.Errorf("%d changes stored, %v; want 3", len(stored), err)
	}
	p.close()
	p.open()
	want("opened again", 1, 1)
	if err := p.Recompute(context.Background()); err != nil {
		t.Fatal(err)
	}
	want("records made anew", 1, 1)
}

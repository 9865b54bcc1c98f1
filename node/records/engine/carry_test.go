package engine

import (
	"bytes"
	"errors"
	"flag"
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/internal/testsize"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/identity"
)

var carrySeed = flag.Uint64("carry.seed", 1, "the first seed of TestEveryHistoryReachesAFreshPeer")

// wideFields is how many short fields widePack adds. An erasure enlarges an entry most if its values are short.
const wideFields = 100

// widePack is testPack with many short fields, and a few long ones.
func widePack() string {
	var names, fields strings.Builder
	for i := range wideFields + 7 {
		kind := "text"
		if i >= wideFields {
			kind = "multiline, max: 8000"
		}
		fmt.Fprintf(&names, ", f%d", i)
		fmt.Fprintf(&fields, "      - {id: %d, name: f%d, label: {vi: Ô %[2]d, en: Cell %[2]d}, type: %s, kind: "+
			"assign, policy: lww}\n",
			10+i, i, kind)
	}
	return strings.NewReplacer("source, note]", "source, note"+names.String()+"]",
		"    checks:", fields.String()+"    checks:").Replace(testPack)
}

func wideEngine(t *testing.T, name string, role identity.Role, roles map[crdt.Device]identity.Role) *peer {
	p := newPeer(t, name, role, t.TempDir(), roles)
	p.openWith(widePack())
	t.Cleanup(p.close)
	return p
}

// importWide imports new records, each with the given number of short values, and returns their ids.
func (p *peer) importWide(key string, records, cells int) (ids []crdt.RecordID) {
	p.t.Helper()
	rows := make([]Row, records)
	for i := range rows {
		rows[i] = Row{Key: fmt.Sprint(key, "/", i), Values: map[string]any{"subject": "Việc"}}
		for cell := range cells {
			rows[i].Values[fmt.Sprint("f", cell)] = "x"
		}
	}
	for save := range slices.Chunk(rows, crdt.MaxRecords) {
		outcomes, err := p.Upsert(p.t.Context(), "a", "cases", save, false)
		for _, o := range outcomes {
			ids, err = append(ids, o.Record), errors.Join(err, o.Err)
		}
		if err != nil {
			p.t.Fatal(err)
		}
	}
	return ids
}

// saveLargest saves a record that nearly fills an entry, with text that doesn't compress.
func (p *peer) saveLargest(random *rand.Rand) crdt.RecordID {
	values := map[string]any{"subject": "Việc dài"}
	for i := range 7 {
		text := make([]byte, 8000)
		for j := range text {
			text[j] = byte('a' + random.IntN(26))
		}
		values[fmt.Sprint("f", wideFields+i)] = string(text)
	}
	return p.create(values)
}

// eraseAt erases records on several machines, by orders that the first one makes.
func eraseAt(t *testing.T, ids []crdt.RecordID, fields []string, machines ...*peer) {
	t.Helper()
	for _, id := range ids {
		order, err := machines[0].ErasureOf(t.Context(), id.String(), "cases", id, fields...)
		for _, m := range machines {
			if err == nil {
				err = m.Erase(order)
			}
		}
		if err != nil {
			t.Fatal(err)
		}
	}
}

// storedEntries returns every stored entry, read one by one and not through segments.
func (p *peer) storedEntries() map[crdt.Pos][]byte {
	p.t.Helper()
	all := map[crdt.Pos][]byte{}
	err := p.Store.View(func(tx *store.Tx) error {
		return tx.Logs(func(l store.Log) error {
			return tx.Entries(l, 0, func(seq uint64, s store.Stored) (bool, error) {
				all[crdt.Pos{Log: l.ID, Seq: seq}] = bytes.Clone(s.Raw)
				return true, nil
			})
		})
	})
	if err != nil {
		p.t.Fatal(err)
	}
	return all
}

// Two machines save, import and erase at the limits of size, and sync now and then. Each then gives everything to a
// fresh peer, so every log travels once from its writer and once from a machine that can't seal it. One of those peers
// fills another from its snapshot.
func TestEveryHistoryReachesAFreshPeer(t *testing.T) {
	for seed := range uint64(testsize.Of(5)) {
		seed += *carrySeed
		t.Run(fmt.Sprint("carry.seed=", seed), func(t *testing.T) {
			t.Parallel()
			random, roles, w := rand.New(rand.NewPCG(seed, 0)), map[crdt.Device]identity.Role{}, newTown(t)
			box := w.join("box", wideEngine(t, "box", identity.RoleBox, roles))
			laptop := w.join("laptop", wideEngine(t, "laptop", identity.RoleLaptop, roles))
			workAtTheLimits(w, random, box, laptop)

			var fresh *townsman
			for _, from := range []*townsman{box, laptop} {
				fresh = w.join("after "+from.place, wideEngine(t, "after "+from.place, identity.RoleHub, roles))
				w.meet(from, fresh, math.MaxInt)
				sameHistory(t, from.peer, fresh.peer)
			}
			member := wideEngine(t, "member", identity.RoleHub, roles)
			err := fresh.Segments(func(s *wire.Segment) error {
				encoded, err := wire.EncodeSegmentQuickly(s)
				if err == nil {
					s, err = wire.DecodeSegment(encoded)
				}
				if err == nil {
					err = member.ApplySegments(1, []*wire.Segment{s})
				}
				return err
			})
			if err != nil {
				t.Fatal(err)
			}
			sameHistory(t, laptop.peer, member)
		})
	}
}

// workAtTheLimits leaves both machines with the same history, in which the last erasures touch every long import.
func workAtTheLimits(w *town, random *rand.Rand, a, b *townsman) {
	var imported []crdt.RecordID
	for step := range 8 {
		writer, other := a.peer, b.peer
		if step%2 == 1 {
			writer, other = other, writer
		}
		switch kind := random.IntN(4); {
		case step < 2:
			imported = append(imported, writer.importWide(fmt.Sprint(step), 130, 70+random.IntN(wideFields-69))...)
		case kind == 0:
			writer.importWide(fmt.Sprint(step), 1+random.IntN(80), random.IntN(wideFields+1))
		case kind == 1:
			var saved []crdt.RecordID
			for range 1 + random.IntN(5) {
				saved = append(saved, writer.saveLargest(random))
			}
			eraseAt(w.t, saved[:random.IntN(2)], nil, writer, other)
		case kind == 2:
			for range 1 + random.IntN(20) {
				writer.create(map[string]any{"subject": "Việc ngắn"})
			}
		default:
			w.meet(a, b, math.MaxInt)
		}
	}
	w.meet(a, b, math.MaxInt)
	var erased []crdt.RecordID
	for i := random.IntN(10); i < len(imported); i += 10 + random.IntN(10) {
		erased = append(erased, imported[i])
	}
	eraseAt(w.t, erased, [][]string{nil, {"f0"}}[random.IntN(2)], a.peer, b.peer)
}

func sameHistory(t *testing.T, want, got *peer) {
	t.Helper()
	if w, g := want.storedEntries(), got.storedEntries(); !maps.EqualFunc(w, g, bytes.Equal) {
		t.Fatalf("the fresh peer has %d entries, which aren't the sender's %d", len(g), len(w))
	}
	if w, g := want.search(Query{}).Total, got.search(Query{}).Total; w != g {
		t.Fatalf("the fresh peer shows %d records; want %d", g, w)
	}
}

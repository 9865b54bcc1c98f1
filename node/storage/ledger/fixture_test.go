package ledger_test

import (
	"crypto/ed25519"
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
)

// The machine under test writes ownLog, and receives peerLog from another device.
var (
	ownLog    = crdt.LogID{Device: crdt.Device{1}, Scope: testkit.CommuneScope}
	peerLog   = crdt.LogID{Device: crdt.Device{2}, Scope: testkit.CommuneScope}
	sealKey   = testkit.Key("ledger")
	firstSalt = wire.Salt{1}
)

func sign(message []byte) []byte { return ed25519.Sign(sealKey, message) }

func verifies(log crdt.LogID, seal wire.Seal) bool {
	return seal.Verify(log, sealKey.Public().(ed25519.PublicKey))
}

// history is the entries of a log, in which the first creates a petition and the others edit it.
type history struct {
	log crdt.LogID
	raw [][]byte
}

// newHistory returns n entries by the officer "lan".
func newHistory(log crdt.LogID, n int) history { return history{log: log}.then(n, "lan", "A") }

// then returns the history with n more entries, in which an officer saves a text.
func (h history) then(n int, officer, text string) history {
	h.raw = slices.Clone(h.raw)
	for range n {
		seq := uint64(len(h.raw) + 1)
		op := crdt.Op{Collection: "petitions", Record: h.ref(), Field: 1, Value: testkit.Must(wire.Marshal(text))}
		if seq == 1 {
			op.Field, op.Value = crdt.FieldExistence, []byte{crdt.True}
		}
		h.raw = append(h.raw, testkit.Must(wire.EncodeEntry(&crdt.Entry{
			Log: h.log, Seq: seq, Prev: h.hash(seq - 1), Officer: officer, Pack: crdt.Pack{ID: "commune", Version: 1},
			Ops: []crdt.Op{op}, Key: wire.EntryKey(firstSalt, seq),
		})))
	}
	return h
}

// fork returns a history that shares the first entries, and goes on with n others by the officer "minh".
func (h history) fork(shared, n int) history {
	return history{h.log, h.raw[:shared]}.then(n, "minh", "B")
}

func (h history) ref() crdt.Ref { return crdt.Ref{Dot: crdt.Dot{Log: h.log, Seq: 1}} }

func (h history) entry(seq uint64) *crdt.Entry { return testkit.Must(wire.DecodeEntry(h.raw[seq-1])) }

func (h history) hash(seq uint64) crdt.Hash {
	if seq == 0 {
		return crdt.Hash{}
	}
	return wire.ChainHash(h.raw[seq-1])
}

func (h history) head(seq uint64) crdt.Head { return crdt.Head{Seq: seq, Hash: h.hash(seq)} }

func (h history) segment(first, last uint64) *wire.Segment {
	seal := testkit.Must(wire.Sign(h.log, h.head(last), sign))
	return &wire.Segment{Log: h.log, First: first, Entries: h.raw[first-1 : last], Seal: seal}
}

// machine is a ledger on a real store, with no engine above it.
type machine struct {
	*ledger.Ledger
	t     *testing.T
	woken int // how often the ledger has called Tell
}

func newMachine(t *testing.T) *machine {
	m := &machine{t: t}
	m.Ledger = &ledger.Ledger{
		Store: testkit.Store(t, testkit.Now), Device: ownLog.Device, Sign: sign, Rand: rand.NewChaCha8([32]byte{}),
		NowMS: testkit.Start.UnixMilli, Write: &sync.Mutex{}, Tell: func() { m.woken++ },
	}
	return m
}

func (m *machine) update(f func(tx *store.Tx) error) {
	m.t.Helper()
	testkit.Check(m.t, m.Store.Update(f))
}

// withLog runs f in a transaction, with the stored state of a log.
func (m *machine) withLog(log crdt.LogID, f func(tx *store.Tx, l *store.Log) error) {
	m.t.Helper()
	m.update(func(tx *store.Tx) error {
		l := testkit.Must(tx.Log(log))
		return f(tx, &l)
	})
}

func (m *machine) state(log crdt.LogID) (state store.Log) {
	m.withLog(log, func(_ *store.Tx, l *store.Log) error { state = *l; return nil })
	return state
}

// hold stores the entries of a history that the machine lacks, with seals at the given ones of them.
func (m *machine) hold(h history, seals ...uint64) history {
	m.t.Helper()
	for batch := range slices.Chunk(h.raw[m.state(h.log).Head.Seq:], 100) {
		m.withLog(h.log, func(tx *store.Tx, l *store.Log) error {
			for _, raw := range batch {
				testkit.Check(m.t, tx.Append(l, raw))
				if slices.Contains(seals, l.Head.Seq) {
					testkit.Check(m.t, tx.Seal(l, h.segment(1, l.Head.Seq).Seal))
				}
			}
			return nil
		})
	}
	return h
}

// compact removes the oldest n entries of a log.
func (m *machine) compact(log crdt.LogID, n int) {
	m.withLog(log, func(tx *store.Tx, l *store.Log) error { return testkit.DropEntries(tx, l, uint64(n)) })
}

// The first bytes of the store's keys for entries and seals.
const entryItem, sealItem = 'e', 's'

// damage overwrites an entry or a seal with a byte that can't be decoded, and lets the store find that.
func (m *machine) damage(item byte, log crdt.LogID, seq uint64) {
	m.t.Helper()
	key := binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint32([]byte{item}, m.state(log).Number()), seq)
	m.update(func(tx *store.Tx) error { return tx.Put(key, []byte{0xff}) })
	if item == sealItem {
		m.withLog(log, func(tx *store.Tx, l *store.Log) error {
			_, err := tx.SealAt(*l, seq)
			testkit.Equal(m.t, "the seal is unreadable", err != nil, true)
			return nil
		})
	} else {
		testkit.Must(m.Store.Scrub(m.t.Context(), nil))
	}
	if len(m.Store.Damage()) == 0 {
		m.t.Fatal("the store hasn't found the damage")
	}
}

// sends returns the range of the segment that follows a seq, such as "1..3", or "none".
func (m *machine) sends(log crdt.LogID, after uint64) string {
	m.t.Helper()
	s, err := m.Segment(log, after, 0)
	testkit.Check(m.t, err)
	if s == nil {
		return "none"
	}
	testkit.Equal(m.t, "the segment's seal verifies", verifies(log, s.Seal), true)
	testkit.Equal(m.t, "the sealed hash", s.Seal.Hash, wire.ChainHash(s.Entries[len(s.Entries)-1]))
	return fmt.Sprint(s.First, "..", s.Last())
}

func (m *machine) heads() map[crdt.LogID]crdt.Head {
	return testkit.Must(m.Heads(testkit.CommuneScope))
}

// items returns the names of the local items of a kind.
func (m *machine) items(kind string) []string {
	return testkit.Must(m.Store.LocalNames(kind, "", 1000))
}

func (m *machine) asides() (all []*ledger.Aside) {
	m.update(func(tx *store.Tx) error {
		return ledger.EachAside(tx, func(a *ledger.Aside) error { all = append(all, a); return nil })
	})
	return all
}

// checkAsides checks that exactly the entries of a history past the shared ones are set aside, as one losing history.
func (m *machine) checkAsides(lost history, shared uint64) {
	m.t.Helper()
	var got, want []string
	for _, a := range m.asides() {
		got = append(got, fmt.Sprint(a.LogID(), a.Seq, a.After, a.First, wire.ChainHash(a.Entry)))
	}
	for seq := shared + 1; seq <= uint64(len(lost.raw)); seq++ {
		want = append(want, fmt.Sprint(lost.log, seq, shared, lost.hash(shared+1), lost.hash(seq)))
	}
	testkit.Equal(m.t, "the entries set aside", got, want)
}

// record returns the store's key for the history's petition, in hexadecimal.
func (h history) record() string { return fmt.Sprintf("%x", store.Place("petitions", h.ref().ID())) }

// toRebuild returns the keys of the records that are marked for rebuilding, in hexadecimal.
func (m *machine) toRebuild() (records []string) {
	for _, name := range m.items(ledger.KindAnew) {
		records = append(records, fmt.Sprintf("%x", name))
	}
	return records
}

package erasure

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/ledger"
	"github.com/vungxa/vungxa/node/storage/store"
)

// RuleKind is the kind of the local items that keep rules, each after a byte that is [Ordered] or [Done]. Older
// programs ignore this kind, so they can still open the store.
const RuleKind = "erasure-rule"

// Rule asks for the values of some fields of one record to be erased. Unlike an [Order], it names no operations, so it
// also covers those that its author hasn't seen. Each node turns it into orders for what it holds and receives.
type Rule struct {
	Number     string // names the order for people; no personal data
	Scope      crdt.Scope
	Collection string
	Record     crdt.RecordID
	Fields     []uint32
	// Through limits the rule to the readable writes at or below these positions, and their resaves; encrypted ones
	// stay. If it is empty, the rule is permanent: it covers every write, and the fields take no value again.
	Through []crdt.Pos
	// MadeMS, unless 0, is what [MadeMS] gave for the record. The rule spares one of another history with the same id.
	MadeMS int64
}

// Permanent reports whether the rule covers future writes too.
func (r Rule) Permanent() bool { return len(r.Through) == 0 }

func (r Rule) record() ledger.RecordName {
	return ledger.RecordName{Collection: r.Collection, ID: r.Record}
}

func (r Rule) hasField(field uint32) bool {
	return field != crdt.FieldExistence && slices.Contains(r.Fields, field)
}

func (r Rule) reaches(at crdt.Pos) bool {
	return at.Log.Scope == r.Scope && (r.Permanent() || crdt.Covers(r.Through, at))
}

// reachesEntry also covers the resaves of what the rule reaches, which its author may not have had.
func (r Rule) reachesEntry(entry *crdt.Entry) bool {
	return r.reaches(entry.Pos()) || entry.Log.Scope == r.Scope && ledger.RepeatsAny(entry, r.Through)
}

// spares reports whether a rule that isn't permanent leaves a payload alone because it reveals nothing without a key.
func (r Rule) spares(elem, value []byte) bool {
	return !r.Permanent() && !schema.IsReadable(elem, value)
}

// spared returns the record's operations that a rule which isn't permanent doesn't reach, or spares.
func (r Rule) spared(tx *store.Tx) (map[crdt.Dot]bool, error) {
	dots := map[crdt.Dot]bool{}
	if r.Permanent() {
		return dots, nil
	}
	ops, _, err := operations(tx, r.record())
	if err != nil {
		return nil, err
	}
	for _, o := range ops {
		op := &o.entry.Ops[o.index]
		dots[o.dot()] = !r.reachesEntry(o.entry) || op.Erased == (crdt.Hash{}) && r.spares(op.Elem, op.Value)
	}
	record, err := tx.Record(r.Collection, r.Record)
	if err != nil || record == nil {
		return dots, err
	}
	resaves := ledger.ResavesOf(record)
	isBeyond := func(w crdt.Write) bool { return !r.reaches(w.Pos()) && !r.reaches(resaves.OriginOf(w).At) }
	for _, field := range r.Fields { // Their entries may be damaged.
		for _, w := range record.Cells[field].Writes {
			// A stub may stand for an encrypted value. The rule is applied again when its entry is back.
			dots[w.Dot] = isBeyond(w) || len(w.Value) > 0 && r.spares(nil, w.Value) || store.IsStub(w.Value)
		}
		for elem, cell := range record.Sets[field] {
			for _, w := range cell.Writes {
				dots[w.Dot] = isBeyond(w) || r.spares([]byte(elem), w.Value)
			}
		}
	}
	return dots, nil
}

// Order returns the order that names all that the rule covers here. If damaged is true, an entry of the record can't
// be read and the order may be incomplete. A lost entry doesn't count, because the rule applies to it if it comes back.
func (r Rule) Order(tx *store.Tx) (order Order, damaged bool, err error) {
	order.Number = r.Number
	left, err := nameReadable(tx, &order, r.record(), r.hasField)
	if damaged = left.damaged; err != nil {
		return order, damaged, err
	}
	spared, err := r.spared(tx)
	if err != nil {
		return order, damaged, err
	}
	misses := r.MissesIn(tx)
	order.Ops = slices.DeleteFunc(order.Ops, func(o Op) bool { return misses || o.Scope != r.Scope || spared[o.Dot()] })
	var only Rules
	only.Add(r)
	aside, err := only.CoveredAside(tx)
	order.Ops = append(order.Ops, aside.Ops...)
	return order, damaged, err
}

// Rules is the set of rules that a node obeys. It is safe for concurrent use, and its zero value is empty.
type Rules struct {
	mu       sync.RWMutex
	byRecord map[ledger.RecordName][]Rule
}

// Add adds a rule, unless it is there.
func (all *Rules) Add(r Rule) {
	all.mu.Lock()
	defer all.mu.Unlock()
	if all.byRecord == nil {
		all.byRecord = map[ledger.RecordName][]Rule{}
	}
	same := func(other Rule) bool {
		return other.Scope == r.Scope && other.MadeMS == r.MadeMS &&
			slices.Equal(other.Fields, r.Fields) && slices.Equal(other.Through, r.Through)
	}
	if !slices.ContainsFunc(all.byRecord[r.record()], same) {
		all.byRecord[r.record()] = append(all.byRecord[r.record()], r)
	}
}

// Closed returns the fields of a record that permanent rules cover.
func (all *Rules) Closed(record *crdt.Record) (fields []uint32) {
	all.mu.RLock()
	defer all.mu.RUnlock()
	if len(all.byRecord) == 0 {
		return nil
	}
	for _, r := range all.byRecord[ledger.NameOf(record)] {
		if r.Permanent() && r.Scope == record.Scope && r.isOf(shownMadeMS(record)) {
			fields = append(fields, r.Fields...)
		}
	}
	return fields
}

// Covered returns the order that names an entry's operations which a rule covers and which still have their payload.
func (all *Rules) Covered(entry *crdt.Entry, raw []byte) (order Order) {
	return all.covered(entry, raw, func(crdt.Ref) int64 { return 0 })
}

// covered asks madeMS when a record was made that an earlier entry has created.
func (all *Rules) covered(entry *crdt.Entry, raw []byte, madeMS func(crdt.Ref) int64) (order Order) {
	all.mu.RLock()
	defer all.mu.RUnlock()
	if len(all.byRecord) == 0 {
		return order
	}
	for i := range entry.Ops {
		op := &entry.Ops[i]
		rules := all.byRecord[ledger.RecordOf(op)]
		if len(rules) == 0 {
			continue
		}
		made := entry.Stamp.Millis()
		if op.Record.ByKey() || !entry.Makes(i) {
			made = madeMS(op.Record)
		}
		at := slices.IndexFunc(rules, func(r Rule) bool {
			return r.isOf(made) && r.hasField(op.Field) && r.reachesEntry(entry) && !r.spares(op.Elem, op.Value)
		})
		if at >= 0 && op.Erased == (crdt.Hash{}) {
			order.Number = rules[at].Number
			order.Ops = append(order.Ops, operation{entry, i, wire.ChainHash(raw)}.erased(rules[at].record()))
		}
	}
	return order
}

// CoveredAside is like Covered, for all entries from the losing sides of forked logs.
func (all *Rules) CoveredAside(tx *store.Tx) (order Order, err error) {
	losing := losingHistories{}
	err = ledger.EachAside(tx, func(a *ledger.Aside) error {
		if len(a.Entry) == 0 {
			return nil
		}
		entry, err := wire.DecodeEntry(a.Entry)
		if err != nil {
			return err
		}
		losing[losingEntry{a.First, a.Seq}] = entry.Stamp.Millis()
		madeMS := func(record crdt.Ref) int64 { return losing.madeMS(tx, a, record) }
		if covered := all.covered(entry, a.Entry, madeMS); len(covered.Ops) > 0 {
			order.Number, order.Ops = covered.Number, append(order.Ops, covered.Ops...)
		}
		return nil
	})
	return order, err
}

type storedRule struct {
	_          struct{} `cbor:",toarray"`
	Number     string
	Scope      crdt.Scope
	Collection string
	Record     crdt.RecordID
	Fields     []uint32
	Through    []byte // as wire.EncodePositions gives it; empty for a permanent rule
}

func (r Rule) encode() (name string, encoded []byte, err error) {
	stored := storedRule{Number: r.Number, Scope: r.Scope, Collection: r.Collection, Record: r.Record, Fields: r.Fields}
	if !r.Permanent() {
		if stored.Through, err = wire.EncodePositions(r.Through); err != nil {
			return "", nil, err
		}
	}
	encoded, err = wire.Marshal(stored)
	sum := sha256.Sum256(encoded)
	if name = hex.EncodeToString(sum[:]); r.MadeMS != 0 { // Older programs refuse a longer value, and ignore the name.
		name += "/" + strconv.FormatInt(r.MadeMS, 10)
	}
	return name, encoded, err
}

// Note stores the erasure rule with its state, [Ordered] or [Done].
func (r Rule) Note(s *store.Store, state byte) error {
	name, encoded, err := r.encode()
	if err == nil {
		err = s.Update(func(tx *store.Tx) error {
			return tx.PutLocal(RuleKind, name, append([]byte{state}, encoded...))
		})
	}
	if err != nil {
		return fmt.Errorf("keep an order to erase: %w", err)
	}
	return nil
}

// IsDone reports whether the rule is stored, and was applied to all that is held.
func (r Rule) IsDone(s *store.Store) (done bool, err error) {
	name, _, err := r.encode()
	if err != nil {
		return false, err
	}
	err = s.View(func(tx *store.Tx) error {
		stored, err := tx.Local(RuleKind, name)
		done = len(stored) > 0 && stored[0] == Done
		return err
	})
	return done, err
}

// EachRule calls f with every stored erasure rule and its state, [Ordered] or [Done].
func EachRule(s *store.Store, f func(r Rule, state byte)) error {
	return s.View(func(tx *store.Tx) error {
		return tx.Locals(RuleKind, func(name string, b []byte) error {
			var stored storedRule
			err := wire.Unmarshal(b[min(1, len(b)):], store.MaxValue, &stored)
			r := Rule{
				Number: stored.Number, Scope: stored.Scope, Collection: stored.Collection, Record: stored.Record,
				Fields: stored.Fields,
			}
			if _, madeMS, has := strings.Cut(name, "/"); err == nil && has {
				r.MadeMS, err = strconv.ParseInt(madeMS, 10, 64)
			}
			if err == nil && len(stored.Through) > 0 {
				r.Through, err = wire.DecodePositions(stored.Through)
			}
			if err != nil {
				return node.Errorf(node.Damaged, "Lệnh xóa dữ liệu %s đã lưu bị hỏng: %w",
					"the stored order to erase %s is damaged: %w", name, err)
			}
			f(r, b[0])
			return nil
		})
	})
}

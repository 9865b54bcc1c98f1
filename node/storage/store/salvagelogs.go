package store

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"slices"

	"github.com/dgraph-io/badger/v4"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
)

// A store that has lost keys may have given a log's number to another log, or begun a log again from its first entry.
// So the scratch database names entries and seals by what they say of themselves:
//
//	e log's name, seq (8), hash (32) -> the previous entry's hash (32), stamp (8), the stored entry
//	s hash (32)                      -> the seal
const (
	hashSize        = len(crdt.Hash{})
	salvagedEntryAt = hashSize + 8
)

// salvagedEntry returns the key and value of a stored entry in the scratch database, or nil if it can't be decoded.
func salvagedEntry(stored []byte) (key, value []byte) {
	s, _ := decodeStored(stored)
	e, err := wire.DecodeEntry(s.Raw)
	if err != nil {
		return nil, nil
	}
	key = entryOfLog(e.Log, e.Seq, s.Hash)
	return key, slices.Concat(e.Prev[:], binary.BigEndian.AppendUint64(nil, uint64(e.Stamp)), stored)
}

func entryOfLog(log crdt.LogID, seq uint64, hash crdt.Hash) []byte {
	key := logNameKey(log)
	key[0] = keyEntry
	return append(binary.BigEndian.AppendUint64(key, seq), hash[:]...)
}

func sealOfHash(hash crdt.Hash) []byte { return append([]byte{keySeal}, hash[:]...) }

// Piece is a run of salvaged entries of one log, each of which follows the one before.
type Piece struct {
	Log     crdt.LogID
	First   uint64      // the seq of the first entry
	Entries [][]byte    // in wire encoding
	Seals   []wire.Seal // over entries of it, in order
	Cite    crdt.Cite   // the checkpoint that the first entry cites or inherits
	// Rival is set if the entries belong to another history of the log than the pieces that came before.
	Rival bool
}

// Last returns the seq of the piece's last entry.
func (p *Piece) Last() uint64 { return p.First + uint64(len(p.Entries)) - 1 }

// pieceBytes bounds a piece, in bytes of entries.
const pieceBytes = 512 << 10

// Pieces calls f with all entries that were found, log by log: first those of its oldest history in order, and then
// their rivals.
func (s *Salvaged) Pieces(f func(Piece) error) error { return s.PiecesExcept(nil, f) }

// PiecesExcept is like [Salvaged.Pieces], but omits the histories that begin with one of the given hashes.
func (s *Salvaged) PiecesExcept(givenUp map[crdt.Hash]bool, f func(Piece) error) error {
	return viewScratch(s, func(txn *badger.Txn) error {
		for from := []byte{keyEntry}; ; {
			log, links, err := linksOfNextLog(txn, from)
			if err != nil || len(links) == 0 {
				return err
			}
			for _, b := range rank(branchesOf(links), givenUp) {
				if err := b.pieces(txn, log, f); err != nil {
					return err
				}
			}
			from = append(bytes.Clone(log), bytes.Repeat([]byte{0xff}, 8)...)
		}
	})
}

// link is an entry's place in its hash chain.
type link struct {
	seq, version uint64
	hash, prev   crdt.Hash
	stamp        uint64
}

// linksOfNextLog returns the links of the first log at or after a key, and the prefix of that log's keys.
func linksOfNextLog(txn *badger.Txn, from []byte) (log []byte, links []link, err error) {
	it := txn.NewIterator(badger.IteratorOptions{Prefix: []byte{keyEntry}})
	defer it.Close()
	for it.Seek(from); it.Valid() && err == nil; it.Next() {
		key := it.Item().Key()
		name, place := key[:len(key)-8-hashSize], key[len(key)-8-hashSize:]
		if log == nil {
			log = bytes.Clone(name)
		}
		if !bytes.Equal(name, log) {
			break
		}
		err = it.Item().Value(func(value []byte) error {
			links = append(links, link{
				seq: binary.BigEndian.Uint64(place), version: it.Item().Version(), hash: crdt.Hash(place[8:]),
				prev: crdt.Hash(value), stamp: binary.BigEndian.Uint64(value[hashSize:]),
			})
			return nil
		})
	}
	return log, links, err
}

// branch is a run of entries of which each follows the one before.
type branch struct {
	first  link
	hashes []crdt.Hash
	rival  bool
}

// branchesOf joins links into branches. Where a log forks, the entry that was stored last continues the branch.
func branchesOf(links []link) (all []*branch) {
	slices.SortFunc(links, func(a, b link) int {
		return cmp.Or(cmp.Compare(a.seq, b.seq), cmp.Compare(b.version, a.version))
	})
	byTip := map[crdt.Hash]*branch{}
	for _, l := range links {
		b := byTip[l.prev]
		if b == nil {
			b = &branch{first: l}
			all = append(all, b)
		}
		delete(byTip, l.prev)
		b.hashes, byTip[l.hash] = append(b.hashes, l.hash), b
	}
	return all
}

// rank chooses the branches that form the log, and returns them before their rivals. The oldest history keeps the name,
// because peers are most likely to have it. A later branch belongs to it if missing entries could lead up to it.
func rank(branches []*branch, givenUp map[crdt.Hash]bool) []*branch {
	branches = slices.DeleteFunc(branches, func(b *branch) bool { return givenUp[b.first.hash] })
	slices.SortStableFunc(branches, func(a, b *branch) int { return cmp.Compare(a.first.stamp, b.first.stamp) })
	var chosen, rivals []*branch
	next := uint64(0)
	for _, b := range branches {
		if b.rival = b.first.seq <= next; b.rival {
			rivals = append(rivals, b)
			continue
		}
		chosen, next = append(chosen, b), b.first.seq+uint64(len(b.hashes))
	}
	return append(chosen, rivals...)
}

// pieces calls f with the entries and seals of a branch. log is the prefix of its keys.
func (b *branch) pieces(txn *badger.Txn, log []byte, f func(Piece) error) error {
	p, size := Piece{}, 0
	for i, hash := range b.hashes {
		seq := b.first.seq + uint64(i)
		value, err := valueIn(txn, slices.Concat(log, binary.BigEndian.AppendUint64(nil, seq), hash[:]))
		if err != nil {
			return err
		}
		stored, _ := decodeStored(value[salvagedEntryAt:]) // It was decoded when it was found.
		if len(p.Entries) == 0 {
			e, err := wire.DecodeEntry(stored.Raw)
			if err != nil {
				return err
			}
			p, size = Piece{Log: e.Log, First: seq, Cite: stored.Cite, Rival: b.rival}, 0
		}
		p.Entries, size = append(p.Entries, stored.Raw), size+len(stored.Raw)
		if err := addSeal(&p, txn, hash); err != nil {
			return err
		}
		if i == len(b.hashes)-1 || size >= pieceBytes || len(p.Entries) == wire.MaxSegmentEntries {
			if err := f(p); err != nil {
				return err
			}
			p = Piece{}
		}
	}
	return nil
}

// addSeal appends the seal of the entry with a hash, if it was found.
func addSeal(p *Piece, txn *badger.Txn, hash crdt.Hash) error {
	b, err := valueIn(txn, sealOfHash(hash))
	if err != nil || b == nil {
		return err
	}
	var seal wire.Seal
	err = wire.Unmarshal(b, MaxValue, &seal)
	p.Seals = append(p.Seals, seal)
	return err
}

// valueIn returns the value of a key in the scratch database, or nil if there is none.
func valueIn(txn *badger.Txn, key []byte) ([]byte, error) {
	item, err := txn.Get(key)
	if errors.Is(err, badger.ErrKeyNotFound) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	return item.ValueCopy(nil)
}

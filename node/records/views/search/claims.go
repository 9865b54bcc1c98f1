package search

import (
	"crypto/sha256"
	"errors"
	"fmt"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/constraints/claims"
	"github.com/vungxa/vungxa/node/storage/store"
)

// indexClaim rows have the hash of each of views.Record.Claims. An index with Config.ByScope has none. For each term,
// itemKey counts its rows, and itemShared repeats a count above one. Unlike a natural key, a claim loses no holder.
const indexClaim = 'C'

func claimKey(claim claims.Claim) []byte {
	sum := sha256.Sum256(fmt.Append(nil, claim.Year, " ", claim.What))
	return sum[:8]
}

// setClaim adds or removes a claim's row. It counts only a real change, since a repaired record's rows come again.
func setClaim(tx *store.Tx, row []byte, on bool) error {
	term := string(termOf(row))
	had, errRow := tx.HasRow(row)
	holders, _, errCount := readNumber(tx, itemKey+term)
	if err := errors.Join(errRow, errCount); err != nil || had == on {
		return err
	}
	change := tx.PutRow
	if on {
		holders++
	} else {
		change, holders = tx.DeleteRow, holders-1
	}
	var count, shared []byte
	if holders > 0 {
		count = number(holders)
	}
	if holders > 1 {
		shared = count
	}
	return errors.Join(change(row), tx.PutIndexItem(itemKey+term, count), tx.PutIndexItem(itemShared+term, shared))
}

// contested returns the records that share a claim with another.
func (s *search) contested() ([]crdt.RecordID, error) {
	all := s.band(indexClaim)
	if !s.lists(all) {
		return nil, errNotIndexed
	}
	var shared []band
	err := s.tx.IndexItems(itemShared+string(all.prefix), func(name, _ []byte) error {
		shared = append(shared, s.band(indexClaim, name[len(itemShared)+len(all.prefix):]))
		return nil
	})
	if err != nil {
		return nil, err
	}
	return s.inPeriod(shared...)
}

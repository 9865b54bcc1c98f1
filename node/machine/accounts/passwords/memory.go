package passwords

import (
	"encoding/json"
	"fmt"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/store"
)

// This file keeps in local items what a machine has verified, so that deleting a record takes none of it back.

const (
	itemMemory = "memory"
	// pageSize is how many credentials one item holds. An officer can make any number, and an item's size is limited.
	pageSize = 500
)

// memory is written after the pages of credentials that it counts.
type memory struct {
	Credentials int `json:"credentials,omitempty"`
	// Superseded names the officers whose password of this machine is to end, once their shared one unlocks it.
	Superseded []string `json:"superseded,omitempty"`
	// Ordinary is set on an ordinary PC, for commands that run while the node doesn't.
	Ordinary bool `json:"ordinary,omitempty"`
	// CaughtUp is set once the records have brought all the credentials with which this machine was added.
	CaughtUp bool `json:"caught_up,omitempty"`
	// ExpiredSlips has, by officer, when her slip was made, if it has expired. No change of the date revives it.
	ExpiredSlips map[string]int64 `json:"expired_slips,omitempty"`
}

func pageName(first int) string { return fmt.Sprint("credentials-", first/pageSize) }

// remember loads the local items. What is damaged there comes from the records again, unless they were tampered with.
func (s *Service) remember(local func(kind, name string) ([]byte, error)) error {
	stored, err := local(keeper, itemMemory)
	if s.stored = string(stored); json.Unmarshal(stored, &s.memory) != nil {
		s.memory = memory{}
	}
	s.expired.Store(new(s.memory.ExpiredSlips))
	for first := 0; err == nil && first < s.memory.Credentials && first == len(s.verified); first += pageSize {
		var page [][]byte
		if stored, err = local(keeper, pageName(first)); json.Unmarshal(stored, &page) == nil {
			s.verified = append(s.verified, page[:min(len(page), s.memory.Credentials-first)]...)
		}
	}
	if err != nil && node.CodeOf(err) != node.Damaged {
		return fmt.Errorf("read the shared passwords: %w", err)
	}
	s.memory.Credentials = len(s.verified)
	var credentials []*credential
	for _, raw := range s.verified {
		if c, ok := parse(raw); ok {
			credentials = append(credentials, c)
		}
	}
	s.history.Store(new(history{}.plus(credentials)))
	return nil
}

// store writes the items that have changed. On a full disk the credentials are used all the same.
func (s *Service) store() error {
	for s.memory.Credentials < len(s.verified) {
		first := s.memory.Credentials / pageSize * pageSize
		end := min(first+pageSize, len(s.verified))
		page, _ := json.Marshal(s.verified[first:end]) // Plain data always encodes.
		if err := s.cfg.Unfiltered.StoreLocal(keeper, pageName(first), page); err != nil {
			return store.IgnoreReadOnly(err)
		}
		s.memory.Credentials = end
	}
	encoded, err := json.Marshal(s.memory)
	if err != nil || string(encoded) == s.stored || len(s.verified) == 0 {
		return err
	}
	if err = s.cfg.Unfiltered.StoreLocal(keeper, itemMemory, encoded); err == nil {
		s.stored = string(encoded)
	}
	return store.IgnoreReadOnly(err)
}

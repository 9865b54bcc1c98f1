package auth

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
)

// The servers of a province share their officers' passwords and second factors. Each goes on signing in from its own
// list, so that it needs no other server for that, and merges its list with the shared copies in both directions.

// revision orders the changes of an officer's password, and of her second factor's key. Zero means that the value is
// older than sharing, and so may differ between servers.
type revision struct {
	Password int64 `json:"password,omitempty"`
	Factor   int64 `json:"factor,omitempty"`
}

// memberCopy is what the servers share of one officer.
type memberCopy struct {
	Hash     string   `json:"hash,omitempty"`
	Factor   *factor  `json:"factor,omitempty"`
	Revision revision `json:"revision"`
}

func (f *factor) key() []byte {
	if f == nil {
		return nil
	}
	return f.Key
}

// revisionsAfter returns the revisions once the accounts have become next. A change outranks all that were made before
// it. A removal only outranks what it has removed, because every server notices it, and one may do so late.
// a.mu is held.
func (a *Auth) revisionsAfter(next []account) map[string]revision {
	revisions := map[string]revision{}
	maps.Copy(revisions, a.revisions)
	for _, before := range a.accounts {
		var after account
		var atMS int64
		if i := slices.IndexFunc(next, func(c account) bool { return c.ID == before.ID }); i >= 0 {
			after, atMS = next[i], a.now().UnixMilli()
		}
		r := revisions[before.ID]
		if after.Hash != before.Hash {
			r.Password = max(r.Password+1, atMS)
		}
		if !bytes.Equal(after.Factor.key(), before.Factor.key()) {
			r.Factor = max(r.Factor+1, atMS)
		}
		if r != (revision{}) {
			revisions[before.ID] = r
		}
	}
	return revisions
}

// merged returns c with whatever is newer in other. Of two values that are older than sharing, c keeps its own.
func (c memberCopy) merged(other memberCopy) memberCopy {
	if isNewer(other.Revision.Password, c.Revision.Password, []byte(other.Hash), []byte(c.Hash)) {
		c.Hash, c.Revision.Password = other.Hash, other.Revision.Password
	}
	own := c.Factor
	if isNewer(other.Revision.Factor, c.Revision.Factor, other.Factor.key(), own.key()) {
		c.Factor, c.Revision.Factor = other.Factor, other.Revision.Factor
	}
	if own != nil && bytes.Equal(own.Key, other.Factor.key()) { // A code that either has used is spent.
		isUsed := func(code string) bool { return !slices.Contains(other.Factor.Printed, code) }
		c.Factor = &factor{
			Key: own.Key, LastStep: max(own.LastStep, other.Factor.LastStep),
			Spent:   latestSteps(own.Spent, other.Factor.Spent),
			Printed: slices.DeleteFunc(slices.Clone(own.Printed), isUsed), Stale: own.Stale || other.Factor.Stale,
		}
	}
	return c
}

func isNewer(revision, than int64, value, thanValue []byte) bool {
	if revision == 0 && than == 0 {
		return len(thanValue) == 0
	}
	return cmp.Or(cmp.Compare(revision, than), bytes.Compare(value, thanValue)) > 0
}

func (c memberCopy) encode() []byte {
	b, _ := json.Marshal(c) // It has only strings, bytes and numbers.
	return b
}

// MergeWithMembers takes what is newer in the copies that a province's servers share, and returns the copies that this
// server has to replace. Both are by handle, and are secret. An officer whose password or second factor was changed
// elsewhere is signed out here.
func (a *Auth) MergeWithMembers(shared map[string][]byte) (newer map[string][]byte, err error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	own, newer := map[string]memberCopy{}, map[string][]byte{}
	for id, r := range a.revisions { // These include the officers who were disabled.
		own[id] = memberCopy{Revision: r}
	}
	for _, c := range a.accounts {
		own[c.ID] = memberCopy{c.Hash, c.Factor, a.revisions[c.ID]}
	}
	for id, here := range own {
		var there memberCopy
		if len(shared[id]) > 0 {
			if err := json.Unmarshal(shared[id], &there); err != nil {
				return nil, fmt.Errorf("read a shared account: %w", err)
			}
		}
		if both := there.merged(here).encode(); !bytes.Equal(both, there.encode()) {
			newer[id] = both
		}
		i, enabled := a.find(id)
		if both := here.merged(there); enabled && !bytes.Equal(both.encode(), here.encode()) {
			if err := a.adopt(i, both); err != nil {
				return nil, err
			}
		}
	}
	return newer, nil
}

// adopt makes a shared copy the account with an index. a.mu is held.
func (a *Auth) adopt(i int, shared memberCopy) error {
	before, next := a.accounts[i], slices.Clone(a.accounts)
	next[i].Hash, next[i].Factor = shared.Hash, shared.Factor
	revisions := map[string]revision{}
	maps.Copy(revisions, a.revisions)
	revisions[before.ID] = shared.Revision
	if err := a.storeWith(next, revisions); err != nil {
		return err
	}
	keepsPassword := before.Hash == "" || before.Hash == shared.Hash
	if keepsPassword && (before.Factor == nil || bytes.Equal(before.Factor.Key, shared.Factor.key())) {
		return nil // Nothing was replaced, as on a server that has just joined.
	}
	for _, s := range a.sessions {
		if s.Officer.ID == before.ID {
			a.end(s)
		}
	}
	if a.Observer != nil {
		a.Observer.PasswordRemoved() // The former password must not go on unlocking this server.
	}
	return nil
}

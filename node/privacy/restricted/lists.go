package restricted

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/sync/identity"
)

// This file decides which machines are marked. Any machine can write a record, so a list counts only by its signature.

const (
	listContext = "vungxa marked machines 1" // precedes what a machine signs
	maxMarked   = 16
	maxListSize = 2000
	// maxAhead bounds by how much a version may exceed the present one, so that nobody can use the numbers up.
	maxAhead = 10_000
)

// list says which machines of an office are marked after one change.
type list struct {
	_        struct{} `cbor:",toarray"`
	Scope    string
	Version  uint64
	Machines []string // sorted
	Added    string   // the one machine that this list marks; empty if it marks none
}

// signedList is a list with its signature. Without a Signer, Signature is the office key's marking of the list.
type signedList struct {
	_         struct{} `cbor:",toarray"`
	List      []byte
	Signer    string
	Signature []byte
}

// change is a list whose signature is sound. Whether its signer may change the marks is still open.
type change struct {
	list
	signer     string // empty for the office's key
	byProvince bool
}

// marks are the machines that this machine takes to be marked.
type marks struct {
	Version  uint64   `json:"version"` // zero until the office has marked a machine
	Machines []string `json:"machines"`
	// Restarted is set if the office began again after losing all marked machines. The province then grants nothing to
	// the office's machines until a person there has confirmed one.
	Restarted bool `json:"restarted,omitempty"`
}

func (m marks) has(machine string) bool { return slices.Contains(m.Machines, machine) }

// after returns the marks after a change. A change can drop any machines, but add only the one that a person has
// confirmed. So a list from a machine that hadn't heard of an unmarking doesn't undo it.
func (m marks) after(c change, allLost bool) marks {
	next := marks{Version: c.Version, Restarted: m.Restarted && !c.byProvince}
	switch {
	case c.Version < m.Version || c.Version > m.Version+maxAhead:
		return m
	case c.signer == "" && allLost && c.Version > m.Version:
		return marks{Version: c.Version, Machines: []string{c.Added}, Restarted: m.Version > 0}
	case c.byProvince && m.Version == 0: // This machine can't verify how the office began.
		next.Machines = c.Machines
		return next
	case !c.byProvince && !m.has(c.signer):
		return m
	}
	for _, machine := range c.Machines {
		if m.has(machine) || machine == c.Added && c.Version > m.Version {
			next.Machines = append(next.Machines, machine)
		}
	}
	return next
}

// verify reads a signed list.
func (v *Vault) verify(scope crdt.Scope, raw []byte) (c change, ok bool) {
	var signed signedList
	if wire.Unmarshal(raw, maxListSize, &signed) != nil || wire.Unmarshal(signed.List, maxListSize, &c.list) != nil {
		return c, false
	}
	if c.signer = signed.Signer; c.Scope != string(scope) || c.Version == 0 {
		return c, false
	}
	if signed.Signer == "" {
		marked, err := v.cfg.Self.Directory.VerifyMarking(signed.Signature, scope)
		return c, err == nil && slices.Equal(marked, signed.List)
	}
	device, err := crdt.ParseDevice(signed.Signer)
	signer, _, known := v.cfg.Self.Directory.Writer(device, scope)
	c.byProvince = signer.Role == identity.RoleHub
	return c, err == nil && known && signer.Covers(scope) &&
		ed25519.Verify(signer.SealKey, append([]byte(listContext), signed.List...), signed.Signature)
}

// changes returns an office's sound lists in the order in which they are applied. Of two with one version the shorter
// comes first, so that a machine can't answer its unmarking with a list of its own.
func (v *Vault) changes(o *office) (all []change) {
	for _, raw := range o.lists {
		if c, ok := v.verify(o.scope, raw); ok && c.Version >= o.Marks.Version {
			all = append(all, c)
		}
	}
	slices.SortFunc(all, func(a, b change) int {
		return cmp.Or(cmp.Compare(a.Version, b.Version), cmp.Compare(len(a.Machines), len(b.Machines)),
			slices.Compare(a.Machines, b.Machines), cmp.Compare(a.signer, b.signer))
	})
	return all
}

func (v *Vault) followLists(o *office) {
	for _, c := range v.changes(o) {
		o.Marks = o.Marks.after(c, v.allLost(o))
	}
}

// allLost reports whether no marked machine is left. One whose certificate hasn't arrived yet isn't lost.
func (v *Vault) allLost(o *office) bool {
	return !slices.ContainsFunc(o.Marks.Machines, func(machine string) bool {
		device, err := crdt.ParseDevice(machine)
		return err == nil && !v.isLost(device)
	})
}

// publish signs and saves the next list, and applies it. The caller holds v.mu.
func (v *Vault) publish(ctx context.Context, o *office, officer string, machines []string, added string) error {
	next := list{Scope: string(o.scope), Version: o.Marks.Version + 1, Added: added}
	next.Machines = slices.Compact(slices.Sorted(slices.Values(machines)))
	for _, c := range v.changes(o) {
		if c.Version < o.Marks.Version+maxAhead {
			next.Version = max(next.Version, c.Version+1)
		}
	}
	encoded, err := wire.Marshal(next)
	if err != nil {
		return err
	}
	signed := signedList{List: encoded}
	if v.reads(o) && !v.lacksRoot(o) {
		signed.Signer, signed.Signature = v.self(), v.cfg.Self.Sign(append([]byte(listContext), encoded...))
	} else if signed.Signature, err = identity.IssueMarking(v.cfg.Self.Keys.Office, encoded); err != nil {
		return err
	}
	raw, err := wire.Marshal(signed)
	if err == nil {
		err = v.save(ctx, o, officer, fieldList, raw)
	}
	if err != nil {
		return err
	}
	return v.refresh()
}

// lacksRoot reports whether this is a main machine whose key has signed none of the lists, in an office without a
// province. It has then founded the office again, and a machine that joins could verify no mark.
func (v *Vault) lacksRoot(o *office) bool {
	self := v.cfg.Self
	if self.Keys.Office == nil || len(self.Directory.Above(identity.AuthorityProvince)) > 0 {
		return false
	}
	return !slices.ContainsFunc(o.lists, func(raw []byte) bool {
		c, ok := v.verify(o.scope, raw)
		return ok && c.signer == ""
	})
}

// reconcile signs this marked machine's list again if another that names it says otherwise, as happens when two
// machines change the marks while apart. All then end with the machines that both lists have. The caller holds v.mu.
func (v *Vault) reconcile(ctx context.Context, o *office) error {
	if v.reads(o) && v.lacksRoot(o) {
		return v.publish(ctx, o, engine.CopyAuthor, []string{v.self()}, v.self())
	}
	differs := slices.ContainsFunc(v.changes(o), func(c change) bool {
		return c.Version < o.Marks.Version+maxAhead && slices.Contains(c.Machines, v.self()) &&
			!slices.Equal(c.Machines, o.Marks.Machines)
	})
	if !differs || !o.Marks.has(v.self()) {
		return nil
	}
	return v.publish(ctx, o, engine.CopyAuthor, o.Marks.Machines, "")
}

package daemon

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/members"
	"github.com/vungxa/vungxa/node/store"
	"github.com/vungxa/vungxa/node/tokens"
	"github.com/vungxa/vungxa/sync/hub"
	"github.com/vungxa/vungxa/sync/identity"
)

// membersKinds are the kinds of local items that are shared for the members' own sake, before sharedKinds.
var membersKinds = []string{kindCertificate, engine.KindGroup, kindMembers, kindDecided}

const (
	kindCertificate = "certificate"
	kindMembers     = "members"
	nameRoster      = "roster"
	kindDecided     = "decided" // by scope: its newest checkpoint
)

// together says whether this machine is one of several members.
func (d *Daemon) together() bool { return d.self.Config.Group != nil }

// Share writes a local item on every member of a province; it is durable on return, and read by
// the engine's Local. Its kind has to be among sharedKinds.
func (d *Daemon) Share(ctx context.Context, kind, name string, value []byte) error {
	if !d.together() {
		return d.engine.StoreLocal(kind, name, value)
	}
	if d.hub == nil {
		return errAtRest
	}
	return unreached(d.hub.Share(ctx, hub.Item{Kind: kind, Name: name, Value: value}))
}

var errAtRest = node.Errorf(node.Unavailable, "Máy chủ này làm việc cùng các máy chủ khác của tỉnh. Hãy khởi động nó trước (vungxa run), rồi gõ lại lệnh.",
	"this server works together with the province's other members; start it first (vungxa run), and give the command again")

// unreached says in people's words why nothing can be committed.
func unreached(err error) error {
	switch {
	case errors.Is(err, hub.ErrAway):
		return &node.Error{Code: node.Unavailable, Err: err, Message: node.Text{
			VI: "Máy này không liên lạc được với đa số máy chủ của tỉnh, nên chưa biết việc này đã được ghi hay chưa. Hãy xem: vungxa province member status.",
			EN: "this machine reaches no majority of the province's members, so it isn't known whether that was done; see vungxa province member status",
		}}
	case errors.Is(err, hub.ErrReadOnly):
		return &node.Error{Code: node.ReadOnly, Err: err, Message: node.Text{
			VI: "Ổ đĩa của máy chủ này không ghi được. Hãy dọn chỗ, hoặc làm việc này ở máy chủ khác.",
			EN: "this member's disk takes nothing; make room, or do this at another member",
		}}
	case errors.Is(err, hub.ErrChanged):
		return &node.Error{Code: node.Conflict, Err: err, Message: node.Text{
			VI: "Một máy chủ khác vừa thay đổi đúng việc này. Hãy thử lại.", EN: "another member has just changed the same thing; try again",
		}}
	}
	return err
}

// sharing is the engine for those whose certificates and local items all members need.
type sharing struct {
	*engine.Engine
	d *Daemon
}

func (s sharing) StoreLocal(kind, name string, value []byte) error {
	return s.d.Share(context.Background(), kind, name, value)
}

// StoreCertificate has every member know a device before raft brings them its entries.
func (s sharing) StoreCertificate(cert []byte) error {
	if s.d.together() {
		if held, err := s.Local(kindCertificate, nameOf(cert)); err != nil || held != nil {
			return err
		}
	}
	return s.StoreLocal(kindCertificate, nameOf(cert), cert)
}

// nameOf is the name of a certificate's item.
func nameOf(cert []byte) string {
	sum := sha256.Sum256(cert)
	return hex.EncodeToString(sum[:])
}

// hubItems implements hub.Items. Raft calls it while the node is still being opened.
type hubItems struct{ d *Daemon }

func (h hubItems) Item(kind, name string) ([]byte, error) { return h.d.engine.Local(kind, name) }

func (h hubItems) Knows(kind string) bool { return slices.Contains(h.kinds(), kind) }

func (h hubItems) kinds() []string {
	kinds := slices.Concat(membersKinds, sharedKinds)
	for _, item := range h.d.sharedItems() {
		kinds = append(kinds, item.Kind)
	}
	return kinds
}

// PutItem does what an item means, and then keeps it: after a crash in between, both are repeated.
func (h hubItems) PutItem(i hub.Item) error {
	err := h.put(i)
	if readOnly(err) {
		err = fmt.Errorf("%w: %w", hub.ErrReadOnly, err)
	}
	return err
}

func (h hubItems) put(i hub.Item) (err error) {
	d := h.d
	for _, item := range d.sharedItems() {
		if item.Kind == i.Kind && item.Apply != nil {
			return item.Apply(i, func() error { return d.engine.StoreLocal(i.Kind, i.Name, i.Value) })
		}
	}
	switch i.Kind {
	case kindCertificate, engine.KindGroup:
		return h.certificate(i.Value)
	case kindDecided:
		err = d.obeyDecided(i.Value)
	case tokens.Kind:
		if !d.together() && !tokens.Revoked(i.Value) { // replayed after a repair: it may have been revoked since, which raft never saw
			return nil
		}
	case kindMembers:
		var r members.Roster
		if r, err = members.Read(i.Value); err == nil {
			defer d.hearRoster(r)
		}
	}
	if err != nil {
		return err
	}
	return d.engine.StoreLocal(i.Kind, i.Name, i.Value)
}

// certificate keeps what a start would take or pass over, and nothing that would end it.
func (h hubItems) certificate(cert []byte) error {
	err := h.d.self.Directory.Learn(cert)
	switch {
	case err != nil && !errors.Is(err, identity.ErrAuthority) && !errors.Is(err, identity.ErrCut):
		h.d.opts.Log.Warn("another member has taken a certificate that isn't believed here", "error", err)
		return nil
	case identity.IsGroup(cert):
		defer h.d.members.regrouped.wake()
		return h.d.engine.StoreGroup(cert)
	}
	return h.d.engine.StoreCertificate(cert)
}

// Items gives none where there never was a second member: such a snapshot is as it always was.
func (h hubItems) Items(yield func(hub.Item) error) error {
	roster, err := h.Item(kindMembers, nameRoster)
	if err != nil || roster == nil {
		return hole(err)
	}
	var all []hub.Item
	for _, cert := range h.d.self.Directory.Authorities() { // before what they have signed
		all = append(all, hub.Item{Kind: kindCertificate, Name: nameOf(cert), Value: cert})
	}
	for _, c := range h.d.self.Directory.All() { // those of former members lie in files alone, and their logs stay
		if cert, ok := h.d.self.Directory.Certificate(c.Device); ok && c.Role == identity.RoleHub {
			all = append(all, hub.Item{Kind: kindCertificate, Name: nameOf(cert), Value: cert})
		}
	}
	for _, kind := range h.kinds() {
		err := h.d.store.View(func(tx *store.Tx) error {
			return tx.Locals(kind, func(name string, value []byte) error {
				all = append(all, hub.Item{Kind: kind, Name: name, Value: bytes.Clone(value)})
				return nil
			})
		})
		if err != nil {
			return hole(err)
		}
	}
	for _, i := range all {
		if len(i.Value) > hub.MaxItem {
			return fmt.Errorf("%w: the item %s/%s is too large to be shared", hub.ErrHole, i.Kind, i.Name)
		}
		if err := yield(i); err != nil {
			return err
		}
	}
	return nil
}

package checkpointsync_test

import (
	"context"
	"errors"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/peers/checkpointsync"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
)

// alone returns the follower of a machine that has never heard of its province's servers.
func alone(t *testing.T, machine *datadir.Self) *checkpointsync.Follower {
	self := *machine
	var err error
	self.Directory, err = identity.New(self.Authority)
	testkit.Check(t, err)
	return &checkpointsync.Follower{Self: &self, Engine: testkit.EngineOf(t, &self).Engine}
}

func notices(t *testing.T, f *checkpointsync.Follower) *checkpointsync.Notices {
	n, err := checkpointsync.NewNotices(f)
	testkit.Check(t, err)
	return n
}

// laptopsNotice revokes the laptop, and returns what the box tells it.
func (o office) laptopsNotice(t *testing.T) []byte {
	o.Disconnect = func(identity.Claims) {}
	o.Self.Directory.ObeyCuts(o.IsRevoked)
	box := notices(t, o.Follower)
	if box.Has(o.laptop.Claims.PeerKey) {
		t.Fatal("there is a notice before the revocation")
	}
	testkit.Check(t, o.Believe(t.Context(), o.revocation(t, crdt.Hash{})))
	if !box.Has(o.laptop.Claims.PeerKey) || box.Has(o.server.Claims.PeerKey) {
		t.Fatal("the notice is not for the laptop alone")
	}
	notice, err := box.For(o.laptop.Claims.PeerKey)
	testkit.Check(t, err)
	return notice
}

func TestNoticeRevokesItsMachineAlsoAfterARestart(t *testing.T) {
	o := newOffice(t)
	laptop := alone(t, o.laptop)
	n := notices(t, laptop)
	testkit.Check(t, n.Accept(o.laptopsNotice(t)))
	for _, n := range []*checkpointsync.Notices{n, notices(t, laptop)} {
		if !errors.Is(context.Cause(n.Revoked()), checkpointsync.ErrRevoked) || n.RevokedAtMS() != 1234 {
			t.Errorf("revoked at %d: %v", n.RevokedAtMS(), context.Cause(n.Revoked()))
		}
	}
	if laptop.IsRevoked(o.laptop.Claims.Device) {
		t.Error("the checkpoint was applied, which hides the unsent work")
	}
}

func TestNoticeThatProvesNothingRevokesNothing(t *testing.T) {
	o, foreign := newOffice(t), newOffice(t)
	genuine := o.laptopsNotice(t)
	altered := append([]byte(nil), genuine...)
	altered[len(altered)-1] ^= 1
	foreign.laptop = o.laptop // Another province's servers sign the laptop's revocation.
	foreign.Disconnect = func(identity.Claims) {}
	revocation := foreign.revocation(t, crdt.Hash{})

	for name, c := range map[string]struct {
		to     *datadir.Self
		notice []byte
	}{
		"another machine's":  {o.Self, genuine},
		"altered":            {o.laptop, altered},
		"empty":              {o.laptop, nil},
		"another province's": {o.laptop, noticeOf(t, foreign, revocation.Chain)},
	} {
		n := notices(t, alone(t, c.to))
		if err := n.Accept(c.notice); err == nil || n.Revoked().Err() != nil {
			t.Errorf("%s: got %v, revoked at %d", name, err, n.RevokedAtMS())
		}
	}
}

func noticeOf(t *testing.T, o office, chain *identity.Chain) []byte {
	encoded, err := chain.Encode()
	testkit.Check(t, err)
	notice, err := wire.Marshal([]any{[][]byte{o.Self.Directory.GroupCertificate(testkit.CommuneScope)}, encoded})
	testkit.Check(t, err)
	return notice
}

package recovery_test

import (
	"context"
	"crypto/rand"
	"os"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
)

func (o *office) rotate(ctx context.Context, drop bool) error {
	o.stop()
	_, err := o.Rotate(ctx, drop, func() {})
	return err
}

// wantSettled checks that no rotation is under way, and which key the office has.
func (o *office) wantSettled(old keyring.Keys, changed bool) {
	o.t.Helper()
	equal(o.t, "the key has changed", testkit.Ring(o.Dir).Keys().Data != old.Data, changed)
	equal(o.t, "the key file holds two keys", testkit.Must(keyring.Read(o.Dir)).Rotating, false)
	equal(o.t, "the second copy is left", datadir.IsThere(o.Dir, "next"), false)
}

func TestACrashAtEachStepOfARotationLeavesTheOldKeyOrTheNew(t *testing.T) {
	o := newOffice(t)
	old, committed := o.Ring.Keys(), false
	o.OnRotation = func(step string) {
		committed = committed || step == "placing "+datadir.DirStore
		t.Run(step, func(t *testing.T) {
			crashed := officeIn(t, copyOf(t, o.Dir))
			crashed.wantSettled(old, committed)
			equal(t, "the unreadable keys", crashed.Self.Lacking, "[]")
			crashed.start().wantPetitions("first")
		})
	}
	check(t, o.rotate(t.Context(), false))
	o.wantSettled(old, true)
	equal(t, "the findings", officeIn(t, o.Dir).start().findings(), "[]")
}

func TestARotationWithADamagedCommitMarkIsAbandoned(t *testing.T) {
	o, crashed := newOffice(t), ""
	old := o.Ring.Keys()
	o.OnRotation = func(step string) {
		if step == "placing "+datadir.DirStore {
			crashed = copyOf(t, o.Dir)
		}
	}
	check(t, o.rotate(t.Context(), false))
	check(t, flip(crashed+"/next/whole"))
	after := officeIn(t, crashed)
	after.wantSettled(old, false)
	after.start().wantPetitions("first")
}

func TestARotationThatWouldLoseDataIsRefusedAndKeepsTheKey(t *testing.T) {
	sound := newOffice(t)
	sound.stop()
	for _, c := range []struct {
		name  string
		harm  func(*office) error
		code  node.Code
		cause string
	}{
		{"a damaged scan", func(o *office) error { return flip(o.scanFile("first")) }, node.Damaged, "attachment"},
		{"a damaged office key", func(o *office) error {
			return flip(o.path(datadir.FileOfficeKey))
		}, node.Damaged, datadir.FileOfficeKey},
		{"a store that was set aside", func(o *office) error {
			return os.Mkdir(o.path("store.was-1"), 0o700)
		}, node.Conflict, "store.was-1"},
		{"a store that is gone", func(o *office) error {
			check(t, datadir.MarkMade(o.Dir))
			return os.RemoveAll(o.path(datadir.DirStore))
		}, node.Damaged, "has disappeared"},
		{"a slot whose key isn't given", func(o *office) error {
			key := testkit.Must(keyring.KeySecret(keyring.KeyFile, testkit.Must(keyring.NewKeyText(rand.Reader))))
			_, err := o.Ring.Add(key, "USB")
			return err
		}, node.Conflict, "opens the slots 2"},
	} {
		t.Run(c.name, func(t *testing.T) {
			dir := copyOf(t, sound.Dir)
			check(t, c.harm(officeIn(t, dir)))
			o := officeIn(t, dir)
			wantError(t, o.rotate(t.Context(), false), c.code, c.cause)
			o.wantSettled(sound.Ring.Keys(), false)
		})
	}
}

func TestACancelledRotationKeepsTheKey(t *testing.T) {
	o := newOffice(t)
	old := o.Ring.Keys()
	interrupt(t, func(ctx context.Context) error { return o.rotate(ctx, false) }, func() { o.wantSettled(old, false) })
	o.wantSettled(old, true)
	officeIn(t, o.Dir).start().wantPetitions("first")
}

func TestADamagedScanStopsARotationOnlyUntilItsLossIsAccepted(t *testing.T) {
	o := newOffice(t)
	old := o.Ring.Keys()
	o.save("second")
	check(t, flip(o.scanFile("second")))
	o.backUp(0) // It finds the damage.
	wantError(t, o.rotate(t.Context(), false), node.Damaged, "accept its loss")

	o = officeIn(t, o.Dir).start()
	index := o.Engine.AttachmentIndex()
	check(t, index.AcceptLosses(testkit.Must(index.OpenLosses(t.Context(), o.Attached.Has))))
	check(t, o.rotate(t.Context(), false))
	o.wantSettled(old, true)
	o = officeIn(t, o.Dir).start()
	equal(t, "the sound scan is there", testkit.Must(o.Attached.Has(hashOf("first"))), true)
	loss := testkit.Must(o.Engine.AttachmentIndex().LossOf(testkit.CommuneScope, hashOf("second")))
	equal(t, "the loss stays accepted", loss.Accepted, true)
}

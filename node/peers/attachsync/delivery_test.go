package attachsync

import (
	"errors"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/testkit"
)

// wantConfirmed checks whether the machine tells a session that the scan is at the province.
func (m *machine) wantConfirmed(when string, scopes []crdt.Scope, want bool) {
	m.t.Helper()
	equal(m.t, "confirmed "+when, len(testkit.Must(m.There(scopes, [][32]byte{hashOf(scan)}))) == 1, want)
}

func (m *machine) wantUnsure(scopes []crdt.Scope, most, want int) {
	m.t.Helper()
	equal(m.t, "the number of scans to ask about", len(testkit.Must(m.Unsure(scopes, most))), want)
}

func TestAScanCountsAsDeliveredOnlyOnceItIsWholeAtTheProvince(t *testing.T) {
	box, province := synced(t, scan)
	check(t, province.receive(scan, 0, 5))
	province.wantConfirmed("while half is there", commune, false)
	check(t, province.receive(scan, 5, len(scan)))
	province.wantConfirmed("once it is whole", commune, true)
	province.wantConfirmed("to another commune", neighbour, false)
	province.wantUnsure(commune, 10, 0)

	box.wantConfirmed("before the box is told", commune, false)
	box.wantUnsure(commune, 10, 1)
	check(t, box.Arrived([][32]byte{hashOf(scan)}))
	box.wantConfirmed("after the box is told", commune, true)
	box.wantUnsure(commune, 10, 0)
}

func TestAMemberConfirmsAScanOnlyOnceASecondMemberHasIt(t *testing.T) {
	_, member := synced(t, scan, otherScan)
	member.Clustered = true
	member.wantUnsure(members, 10, 0)
	check(t, member.receive(scan, 0, len(scan)))
	member.wantUnsure(members, 10, 1)
	check(t, member.receive(otherScan, 0, len(otherScan)))
	member.wantUnsure(members, 10, 2)
	member.wantUnsure(members, 1, 1)
	member.wantConfirmed("to an office", commune, false)
	member.wantConfirmed("to a member", members, true)

	check(t, member.Arrived([][32]byte{hashOf(scan)}))
	member.wantConfirmed("to an office, with a second copy", commune, true)
}

// bucket is an object store that uploads only when the test says so, and fails while err is set.
type bucket struct {
	held, wanted map[attach.Hash]bool
	err          error
}

func (b *bucket) InUse() (bool, error)              { return true, b.err }
func (b *bucket) Holds(h attach.Hash) (bool, error) { return b.held[h], b.err }
func (b *bucket) Want(h attach.Hash)                { b.wanted[h] = true }

func (b *bucket) Erase(h attach.Hash) error {
	if b.err == nil {
		delete(b.held, h)
	}
	return b.err
}

func TestAServerWithABucketConfirmsOnlyWhatTheBucketHas(t *testing.T) {
	_, province := synced(t, scan)
	b, h := &bucket{held: map[attach.Hash]bool{}, wanted: map[attach.Hash]bool{}}, hashOf(scan)
	province.Bucket = b
	equal(t, "the request to a member", testkit.Must(province.Lacks(members, nil)), "<nil>")
	province.wantRequest(scan, 0)
	check(t, province.receive(scan, 0, len(scan)))
	equal(t, "an upload is requested", b.wanted[h], true)
	province.wantUnsure(members, 10, 0)

	clear(b.wanted)
	province.wantConfirmed("before the upload", commune, false)
	equal(t, "the upload is requested again", b.wanted[h], true)
	b.held[h] = true
	province.wantConfirmed("after the upload", commune, true)

	b.err = errors.New("the bucket is down")
	there, err := province.There(commune, [][32]byte{h})
	equal(t, "confirmed, and the error", []any{len(there), err}, []any{0, b.err})
	equal(t, "the error of an erasure", province.Erase(h), b.err)
	b.err = nil
	check(t, province.Erase(h))
	equal(t, "the bucket has the erased scan", b.held[h], false)
	province.wantStored(scan, 0, false)
}

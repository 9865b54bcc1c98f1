package attachsync

import (
	"crypto/sha256"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/attachrefs"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/reconcile"
)

var check, equal = testkit.Check, testkit.Equal

const scan, otherScan = "the scan of a petition", "the scan of another one"

// The scopes of a session with an office, with another office, and with another member of the cluster.
var (
	commune   = []crdt.Scope{testkit.CommuneScope}
	neighbour = []crdt.Scope{"c/01291"}
	members   = []crdt.Scope{testkit.ProvinceScope, testkit.CommuneScope}
)

func hashOf(content string) [32]byte { return sha256.Sum256([]byte(content)) }

// machine is a real engine with a real store of attachments.
type machine struct {
	*Files
	t       *testing.T
	node    *testkit.Node
	dir     string
	records []crdt.RecordID
}

func newMachine(t *testing.T, n *testkit.Node, scopes []crdt.Scope) *machine {
	m := &machine{t: t, node: n, dir: filepath.Join(t.TempDir(), "attachments")}
	m.Files = &Files{
		Engine: func() *engine.Engine { return n.Engine }, Scopes: scopes, Log: testkit.Log,
		AmongMembers: func(scopes []crdt.Scope) bool { return scopes[0] == testkit.ProvinceScope },
	}
	m.reopen()
	return m
}

// reopen forgets what the store of attachments knows only in memory, as a restart does.
func (m *machine) reopen() {
	m.Attachments = testkit.Must(attach.OpenStore(m.dir, attach.Options{
		Keys: keyring.Keys{Data: [32]byte{1}}, MaxBytes: 1000,
	}))
}

// synced returns a box with a petition for each scan, and a province that has the petitions but not yet the scans.
func synced(t *testing.T, scans ...string) (box, province *machine) {
	w := testkit.NewWorld(t)
	box, province = newMachine(t, w.Box(testkit.Commune), commune), newMachine(t, w.Province(testkit.Commune), members)
	province.Server = true
	for _, content := range scans {
		h, size, err := box.Attachments.Put(t.Context(), strings.NewReader(content))
		check(t, err)
		item := schema.File{Hash: h, Size: size, Type: "text/plain", Name: "scan.txt"}.Item()
		box.records = append(box.records,
			box.node.Create("petitions", map[string]any{"NoiDung": "Đường hỏng", "TepDinhKem": []string{item}}))
	}
	w.Push(box.node, province.node)
	return box, province
}

// receive gives the machine the bytes of a scan from one offset to another.
func (m *machine) receive(content string, from, to int) error {
	return m.Append(hashOf(content), uint64(from), uint64(len(content)), []byte(content[from:to]))
}

func (m *machine) wantRequest(content string, have uint64) {
	m.t.Helper()
	equal(m.t, "the request", testkit.Must(m.Lacks(commune, nil)), &reconcile.Content{Hash: hashOf(content), Have: have})
}

func (m *machine) wantNoRequest() {
	m.t.Helper()
	equal(m.t, "the request", testkit.Must(m.Lacks(commune, nil)), "<nil>")
}

func (m *machine) wantStored(content string, have int, whole bool) {
	m.t.Helper()
	gotHave, gotWhole, err := m.Have(hashOf(content))
	equal(m.t, "the bytes, whether it is whole, the error", []any{gotHave, gotWhole, err}, []any{have, whole, nil})
}

// offered returns what the machine sends of a scan in a session.
func (m *machine) offered(scopes []crdt.Scope, content string) string {
	m.t.Helper()
	b, total, err := m.Piece(scopes, hashOf(content), 0, 1000)
	check(m.t, err)
	equal(m.t, "the size", total, len(b))
	return string(b)
}

func wantRefusal(t *testing.T, what string, err error, code reconcile.Code) {
	t.Helper()
	if refusal := (*reconcile.Refusal)(nil); !errors.As(err, &refusal) || refusal.Code != code {
		t.Errorf("%s: got %v, want a refusal with the code %v", what, err, code)
	}
}

func TestAnInterruptedTransferIsResumedFirst(t *testing.T) {
	for _, order := range [][2]string{{scan, otherScan}, {otherScan, scan}} {
		begun, waiting := order[0], order[1]
		_, province := synced(t, scan, otherScan)
		check(t, province.receive(begun, 0, 5))
		province.reopen()
		province.wantStored(begun, 5, false)
		province.wantRequest(begun, 5)
		equal(t, "what is offered of half a scan", province.offered(commune, begun), "")
		next := testkit.Must(province.Lacks(commune, map[[32]byte]bool{hashOf(begun): true}))
		equal(t, "the request to a peer that lacks it too", next, &reconcile.Content{Hash: hashOf(waiting)})

		check(t, province.receive(begun, 0, 5)) // A repeated piece does no harm.
		check(t, province.receive(begun, 5, len(begun)))
		province.wantStored(begun, 0, true)
		equal(t, "the scan", province.offered(commune, begun), begun)
		province.wantRequest(waiting, 0)
	}
}

func TestABadPieceIsRefusedAndTheScanIsStillRequested(t *testing.T) {
	_, province := synced(t, scan)
	h, size := hashOf(scan), uint64(len(scan))
	wantRefusal(t, "other content", province.Append(h, 0, size, []byte(strings.ToUpper(scan))), reconcile.Malformed)
	wantRefusal(t, "too large", province.Append(h, 0, 1001, []byte(scan)), reconcile.Limit)
	wantRefusal(t, "a gap", province.receive(scan, 5, 10), reconcile.Order)
	wantRefusal(t, "beyond the end", province.Append(h, 0, size-1, []byte(scan)), reconcile.Order)
	check(t, province.receive(scan, 0, 5))
	wantRefusal(t, "another size", province.Append(h, 5, size+1, []byte("x")), reconcile.Malformed)
	province.wantStored(scan, 0, false)
	province.wantRequest(scan, 0)

	check(t, province.receive(scan, 0, len(scan)))
	province.wantNoRequest()
}

func TestAScanThatNoRecordRefersToIsNeitherTakenNorSent(t *testing.T) {
	box, province := synced(t, scan)
	wantRefusal(t, "an unrequested scan", province.receive(otherScan, 0, len(otherScan)), reconcile.Missing)
	province.wantStored(otherScan, 0, false)

	_, _, err := box.Attachments.Put(t.Context(), strings.NewReader(otherScan))
	check(t, err)
	equal(t, "a scan without a record", box.offered(commune, otherScan), "")
	equal(t, "a scan, to another commune", box.offered(neighbour, scan), "")
	equal(t, "a scan, to its own commune", box.offered(commune, scan), scan)
	equal(t, "the request to another commune", testkit.Must(province.Lacks(neighbour, nil)), "<nil>")
}

func TestAMemberSendsAnotherAScanWhoseRecordItHasNotAppliedYet(t *testing.T) {
	_, province := synced(t)
	_, _, err := province.Attachments.Put(t.Context(), strings.NewReader(scan))
	check(t, err)
	equal(t, "the scan, to another member", province.offered(members, scan), scan)
	equal(t, "the scan, to an office", province.offered(commune, scan), "")
	equal(t, "a scan that isn't here", province.offered(members, otherScan), "")
}

func TestADiskErrorRefusesOnlyThePiece(t *testing.T) {
	_, province := synced(t, scan)
	check(t, os.WriteFile(province.dir, nil, 0o600)) // Nothing can be written below a file.
	wantRefusal(t, "a piece", province.receive(scan, 0, len(scan)), reconcile.Unavailable)
	check(t, os.Remove(province.dir))
	province.wantRequest(scan, 0)
	check(t, province.receive(scan, 0, len(scan)))
}

func TestADamagedScanIsNotSentAndIsRequestedAgain(t *testing.T) {
	box, _ := synced(t, scan)
	box.wantNoRequest()
	name := box.Attachments.FileOf(hashOf(scan))
	check(t, os.Truncate(filepath.Join(box.dir, name[:2], name), 20))
	box.reopen()
	equal(t, "the damaged scan", box.offered(commune, scan), "")
	testkit.Must(box.Engine().AttachmentIndex().FindLosses(t.Context(), attachrefs.LossSearch{Has: box.Attachments.Has}))
	box.wantRequest(scan, 0)

	check(t, box.receive(scan, 0, len(scan)))
	equal(t, "the mended scan", box.offered(commune, scan), scan)
	box.wantNoRequest()
}

func TestAnEmptyFileIsNeverRequested(t *testing.T) {
	_, province := synced(t, "")
	province.wantNoRequest()
	equal(t, "the file is stored", testkit.Must(province.Attachments.Has(hashOf(""))), true)
}

func TestAnErasedScanDoesNotComeBackWithItsLastPiece(t *testing.T) {
	box, province := synced(t, scan)
	check(t, province.receive(scan, 0, 5))
	order := testkit.Must(province.node.ErasureOf(t.Context(), "12/QĐ", "petitions", box.records[0]))
	check(t, province.node.Erase(order))
	check(t, province.Erase(hashOf(scan)))
	province.wantStored(scan, 0, false)
	wantRefusal(t, "the last piece", province.receive(scan, 5, len(scan)), reconcile.Missing)
	province.wantNoRequest()
}

func TestAScanThatIsAlreadyHereDoesNotHoldUpTheNextRequest(t *testing.T) {
	for here, lacked := range map[string]string{scan: otherScan, otherScan: scan} {
		_, province := synced(t, scan, otherScan)
		_, _, err := province.Attachments.Put(t.Context(), strings.NewReader(here))
		check(t, err)
		province.wantRequest(lacked, 0)
	}
}

func TestAFolderThatVanishesDuringATransferStopsNeitherSide(t *testing.T) {
	box, province := synced(t, scan)
	equal(t, "offered", box.offered(commune, scan), scan)
	check(t, province.receive(scan, 0, 5))
	check(t, errors.Join(os.RemoveAll(box.dir), os.RemoveAll(province.dir)))
	equal(t, "offered afterwards", box.offered(commune, scan), "")
	equal(t, "the next piece is refused", province.receive(scan, 5, 10) != nil, true)
	province.wantRequest(scan, 0)
	check(t, province.receive(scan, 0, len(scan)))
	province.wantStored(scan, 0, true)
}

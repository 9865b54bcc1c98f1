package objectstore

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/s3"
	"github.com/vungxa/vungxa/node/base/s3/s3test"
	"github.com/vungxa/vungxa/node/records/attachrefs"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/hub"
)

var (
	check = testkit.Check
	equal = testkit.Equal
)

// province is one office and the members of its province.
type province struct {
	t       *testing.T
	world   *testkit.World
	office  *testkit.Node
	server  *s3test.Server
	members []*member
	ahead   time.Duration // of the members' clocks
}

type member struct {
	*Service
	node  *testkit.Node
	files *attach.Store
}

func newProvince(t *testing.T, members int) *province {
	p := &province{t: t, world: testkit.NewWorld(t), server: s3test.New(t, time.Now)}
	p.office = p.world.Box("01290")
	for i := range members {
		m := &member{node: p.world.Province("01290")}
		m.files = testkit.Must(attach.OpenStore(t.TempDir(), attach.Options{
			Keys: keyring.Keys{Data: [32]byte{1, byte(i)}}, TrackPuts: true,
		}))
		m.Service = New(Config{
			Store: m.node.Store, Attachments: m.files, Engine: func() *engine.Engine { return m.node.Engine },
			Scopes: []crdt.Scope{"c/01290"}, Share: p.share, Stored: func(attach.Hash) {},
			Clustered: func() bool { return members > 1 }, UpToDate: succeed, SameProgram: succeed,
			Now: func() time.Time { return time.Now().Add(p.ahead) }, Rand: rand.Reader, // Files have real times.
		})
		m.client = p.server.Client // Signatures need the real time too.
		p.members = append(p.members, m)
	}
	return p
}

func succeed(context.Context) error { return nil }

func (p *province) share(_ context.Context, kind, name string, value []byte) (err error) {
	for _, m := range p.members {
		store := func() error { return m.node.StoreLocal(kind, name, value) }
		err = errors.Join(err, m.apply(hub.Item{Kind: kind, Name: name, Value: value}, store))
	}
	return err
}

// attach saves dossiers with a scan each. All members get the records, and the first gets the files.
func (p *province) attach(contents ...string) (hashes []attach.Hash) {
	for _, content := range contents {
		h := p.put(content)
		scan := schema.File{Hash: h, Size: int64(len(content)), Type: "text/plain", Name: "scan.txt"}
		p.office.Create("dossiers", map[string]any{
			"ChuHoSo": "Lò Văn Mẫu", "MaTTHC": "1.001193", "TepDinhKem": []string{scan.Item()},
		})
		hashes = append(hashes, h)
	}
	for _, m := range p.members {
		p.world.Push(p.office, m.node)
	}
	return hashes
}

func (p *province) put(content string) attach.Hash {
	h, _, err := p.members[0].files.Put(p.t.Context(), strings.NewReader(content))
	check(p.t, err)
	return h
}

// moveAll names the bucket, and lets enough time pass for every file to leave the directory.
func (p *province) moveAll() *member {
	m := p.members[0]
	testkit.Must(m.Use(p.t.Context(), p.server.Bucket))
	p.ahead += 2 * keepLocal
	check(p.t, m.Move(p.t.Context()))
	return m
}

func (m *member) read(h attach.Hash) (string, error) {
	file, err := m.files.Open(h)
	if err != nil {
		return "", err
	}
	content, err := io.ReadAll(file)
	return string(content), errors.Join(err, file.Close())
}

func (m *member) counts(t *testing.T) string {
	status := testkit.Must(m.Status(t.Context(), struct{}{}))
	return fmt.Sprintf("%d stored, %d local", status.Stored, status.Local)
}

func (m *member) lacks(t *testing.T) (count int) {
	check(t, m.node.Lacked(m.cfg.Scopes, func(attach.Hash, bool) (bool, error) { count++; return true, nil }))
	return count
}

func TestFilesMoveToTheBucketAndEveryMemberReadsThem(t *testing.T) {
	p := newProvince(t, 2)
	large := strings.Repeat("the text of a scan ", 20_000)
	hashes := p.attach(large, "")
	unused := p.put("no record refers to this")
	first, second := p.moveAll(), p.members[1]
	equal(t, "after the move", first.counts(t), "2 stored, 1 local")
	equal(t, "the unused file is uploaded", testkit.Must(first.Holds(unused)), false)

	check(t, second.Move(t.Context()))
	equal(t, "the other member", second.counts(t), "2 stored, 0 local")
	equal(t, "files that it lacks", second.lacks(t), 0)
	for _, m := range p.members {
		equal(t, "the content is the same", testkit.Must(m.read(hashes[0])) == large, true)
		equal(t, "the empty file", testkit.Must(m.read(hashes[1])), "")
	}
	check(t, second.Move(t.Context()))
	equal(t, "after the copies have expired", second.counts(t), "2 stored, 0 local")

	key := testkit.Must(first.bucket()).keyOf(hashes[0])
	body := testkit.Must(p.server.Get(t.Context(), key))
	defer body.Close()
	if bytes.Contains(testkit.Must(io.ReadAll(body)), []byte("of a scan")) ||
		strings.Contains(key, hashes[0].String()[:16]) {
		t.Error("the bucket can tell what the file is")
	}
}

func TestAnOutageOfTheBucketLosesNothing(t *testing.T) {
	p := newProvince(t, 1)
	old := p.attach("moved before the outage")[0]
	m := p.moveAll()
	p.server.Stop()
	fresh := p.attach("arrived during the outage")[0]
	m.Want(fresh)
	testkit.Refused(t, "a pass", m.Move(t.Context()), node.Unavailable)
	equal(t, "the new file counts as stored", testkit.Must(m.Holds(fresh)), false)
	equal(t, "the new file", testkit.Must(m.read(fresh)), "arrived during the outage")
	_, err := m.read(old)
	testkit.Refused(t, "the old file", err, node.Unavailable)
	_, err = m.Check(t.Context(), CheckRequest{})
	testkit.Refused(t, "a check", err, node.Unavailable)
	equal(t, "the status has a problem", testkit.Must(m.Status(t.Context(), struct{}{})).Problem != nil, true)

	p.server.Start()
	check(t, m.Move(t.Context()))
	equal(t, "after the outage", m.counts(t), "2 stored, 0 local")
	equal(t, "the old file", testkit.Must(m.read(old)), "moved before the outage")
}

func TestWhatTheBucketLosesIsRequestedAgain(t *testing.T) {
	p := newProvince(t, 1)
	contents := []string{"deleted", "damaged", "sound"}
	hashes := p.attach(contents...)
	m := p.moveAll()
	b := testkit.Must(m.bucket())
	check(t, p.server.Delete(t.Context(), b.keyOf(hashes[0])))
	check(t, b.write(t.Context(), hashes[1], strings.NewReader("another file's content")))

	_, err := m.read(hashes[0])
	testkit.Refused(t, "the deleted file", err, node.NotFound)
	result := testkit.Must(m.Check(t.Context(), CheckRequest{Read: true}))
	equal(t, "the check", result, CheckResult{Checked: 2, Lost: 1})
	m.Want(hashes[1])
	check(t, m.Move(t.Context()))
	equal(t, "files to request", m.lacks(t), 2)

	p.put(contents[0])
	p.put(contents[1])
	check(t, m.Move(t.Context()))
	equal(t, "after they were sent again", m.counts(t), "3 stored, 0 local")
	for i, h := range hashes {
		equal(t, "the content", testkit.Must(m.read(h)), contents[i])
	}
}

func TestAMemberReadsFromTheBucketWhatAnotherHasJustUploaded(t *testing.T) {
	p := newProvince(t, 2)
	p.moveAll()
	first, second := p.members[0], p.members[1]
	h := p.attach("a scan")[0]
	_, err := second.read(h)
	testkit.Refused(t, "before the upload", err, node.NotFound)
	check(t, first.Move(t.Context()))
	equal(t, "after the upload", testkit.Must(second.read(h)), "a scan")
	equal(t, "the second member", second.counts(t), "1 stored, 1 local")
}

// An office is connected to one member, which needn't be the one that notices a loss.
func TestEveryMemberRequestsWhatTheBucketHasLost(t *testing.T) {
	p := newProvince(t, 2)
	h := p.attach("a scan")[0]
	first, second := p.moveAll(), p.members[1]
	check(t, second.Move(t.Context()))
	check(t, p.server.Delete(t.Context(), testkit.Must(first.bucket()).keyOf(h)))
	equal(t, "the check", testkit.Must(second.Check(t.Context(), CheckRequest{})), CheckResult{Checked: 1, Lost: 1})
	for _, m := range p.members {
		check(t, m.Move(t.Context()))
		equal(t, "it counts as stored", testkit.Must(m.Holds(h)), false)
		equal(t, "files to request", m.lacks(t), 1)
	}
}

func TestAWrongBucketIsRefused(t *testing.T) {
	p := newProvince(t, 1)
	h, m := p.attach("a scan")[0], p.members[0]
	try := func(what string, code node.Code, change func(*s3.Bucket)) {
		target := p.server.Bucket
		change(&target)
		_, err := m.Use(t.Context(), target)
		testkit.Refused(t, what, err, code)
	}
	try("no scheme", node.Invalid, func(b *s3.Bucket) { b.Endpoint = "127.0.0.1:8333" })
	try("a path", node.Invalid, func(b *s3.Bucket) { b.Endpoint += "/scans" })
	try("a slash in the name", node.Invalid, func(b *s3.Bucket) { b.Name = "a/b" })
	try("no secret", node.Invalid, func(b *s3.Bucket) { b.SecretKey = "" })
	try("a wrong key", node.Unavailable, func(b *s3.Bucket) { b.AccessKey = "wrong" })
	equal(t, "in use after the refusals", testkit.Must(m.InUse()), false)

	p.moveAll()
	try("a bucket without the files", node.Unavailable, func(b *s3.Bucket) { b.Name = "empty" })
	p.moveAll() // Naming the same bucket again keeps the key.
	equal(t, "the file", testkit.Must(m.read(h)), "a scan")
}

// The same scan may be attached again before a member has deleted its object.
func TestAnErasureLeavesAFileInTheBucketThatIsUsedAgain(t *testing.T) {
	p := newProvince(t, 1)
	h := p.attach("a scan")[0]
	m := p.moveAll()
	check(t, m.Erase(h))
	check(t, m.DeleteErased(t.Context()))
	check(t, m.Move(t.Context()))
	equal(t, "the file", testkit.Must(m.read(h)), "a scan")
}

// The second member hasn't purged yet when the first deletes the object, and then the scan is attached again.
func TestNoMemberCountsAnObjectAsStoredThatAnotherHasDeleted(t *testing.T) {
	p := newProvince(t, 2)
	h := p.attach("a scan")[0]
	first, second := p.moveAll(), p.members[1]
	check(t, second.Move(t.Context()))
	check(t, first.node.Store.Update(func(tx *store.Tx) error { // as its purge does
		return tx.DeleteLocal(attachrefs.KindFile, "c/01290/"+h.String())
	}))
	check(t, first.Erase(h))
	first.cfg.UpToDate = func(ctx context.Context) error { return second.Move(ctx) } // It still finds the object.
	check(t, first.DeleteErased(t.Context()))
	first.cfg.UpToDate = succeed
	equal(t, "it counts as stored", testkit.Must(second.Holds(h)), false)
	equal(t, "files to request", second.lacks(t), 1)

	p.attach("a scan")
	p.ahead += deletionLasts
	for _, m := range p.members {
		check(t, m.Move(t.Context()))
		equal(t, "it counts as stored after the upload", testkit.Must(m.Holds(h)), true)
	}
	equal(t, "the file", testkit.Must(second.read(h)), "a scan")
}

func TestAnIdleServerNoticesAnOutageOfTheBucketAndItsEnd(t *testing.T) {
	p := newProvince(t, 1)
	m := p.moveAll()
	equal(t, "outages at first", len(m.Outages()), 0)
	p.server.Stop()
	testkit.Refused(t, "a pass", m.Move(t.Context()), node.Unavailable)
	outage := m.Outages()[0]
	equal(t, "the outage", []any{outage.Code, outage.Loop}, []any{"object-store", m.Part().Loops[0].Name})
	p.server.Start()
	check(t, m.Move(t.Context()))
	equal(t, "outages afterwards", len(m.Outages()), 0)
}

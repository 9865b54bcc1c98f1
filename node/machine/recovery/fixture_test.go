package recovery_test

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"filippo.io/age"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/internal/agekey"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
)

var check, equal = testkit.Check, testkit.Equal

var options = recovery.Options{Now: testkit.Now, Rand: rand.Reader, Log: testkit.Log, OnRotation: func(string) {}}

// office is a real data directory, opened as a daemon opens it.
type office struct {
	*recovery.Node
	t        *testing.T
	set      string              // the directory of its backups
	recovery *age.X25519Identity // opens them

	elapsed atomic.Int64                  // how far its engine's clock is past testkit.Start
	roles   map[crdt.Device]identity.Role // of the devices whose role differs from the office's
}

// newOffice returns a running office with one petition, "first", which has a scan.
func newOffice(t *testing.T) *office {
	dir := filepath.Join(t.TempDir(), "node")
	testkit.Must(founding.Office(t.Context(), founding.Config{Dir: dir, Rand: rand.Reader},
		founding.OfficeRequest{Commune: testkit.Commune, Officer: "Nông Thị Hoa", HTTP: "127.0.0.1:0", Practice: true}))
	o := officeIn(t, dir).start()
	o.set, o.recovery = filepath.Join(t.TempDir(), "backups"), testkit.Must(agekey.Generate())
	o.save("first")
	return o
}

// officeIn opens all but the store of the node in a directory, and settles an interrupted rotation.
func officeIn(t *testing.T, dir string) *office {
	t.Helper()
	o := &office{t: t, Node: &recovery.Node{Options: options, Dir: dir, Ring: testkit.Ring(dir)}}
	check(t, o.SettleRotation())
	keys := o.Ring.Keys()
	o.Self = testkit.Must(datadir.ReadSelf(dir, keys))
	o.Attached = testkit.Must(attach.OpenStore(o.path(datadir.DirAttachments), attach.Options{Keys: keys}))
	t.Cleanup(o.stop)
	return o
}

func (o *office) path(name string) string { return filepath.Join(o.Dir, name) }

func (o *office) start() *office {
	o.Store = testkit.Must(store.Open(o.path(datadir.DirStore), store.Options{
		Keys: o.Ring.Keys(), Log: testkit.Log, Now: testkit.Now, Ballast: -1,
	}))
	o.Engine = testkit.Must(o.engineOn(o.Store))
	return o
}

func (o *office) engineOn(s *store.Store) (*engine.Engine, error) {
	return engine.Open(engine.Config{
		Store: s, Pack: testkit.Pack(o.t), Device: o.Self.Claims.Device, Role: o.Self.Claims.Role,
		Scopes: o.Self.Config.Scopes, Sign: o.Self.Sign, Rand: rand.Reader,
		Now:    func() time.Time { return testkit.Start.Add(time.Duration(o.elapsed.Load())) },
		RoleOf: func(d crdt.Device) (identity.Role, bool) { return cmp.Or(o.roles[d], o.Self.Claims.Role), true },
		Forget: func(erased []attach.Hash) error {
			for _, h := range erased {
				if err := o.Attached.Erase(h); err != nil {
					return err
				}
			}
			return nil
		},
	})
}

func (o *office) stop() {
	if o.Engine != nil {
		check(o.t, o.Engine.Close())
		check(o.t, o.Store.Close())
		o.Engine, o.Store = nil, nil
	}
}

// Close lets an office be the other node of a repair.
func (o *office) Close() error {
	o.stop()
	return nil
}

func scanOf(text string) string { return "the scan of " + text }

func hashOf(text string) attach.Hash { return sha256.Sum256([]byte(scanOf(text))) }

// scanFile returns the file that holds the scan of a petition.
func (o *office) scanFile(text string) string {
	name := o.Attached.FileOf(hashOf(text))
	return filepath.Join(o.Dir, datadir.DirAttachments, name[:2], name)
}

// save stores a petition with a scan.
func (o *office) save(text string) crdt.RecordID {
	h, size, err := o.Attached.Put(o.t.Context(), strings.NewReader(scanOf(text)))
	check(o.t, err)
	file := schema.File{Hash: h, Size: size, Type: "text/plain", Name: "scan.txt"}
	return testkit.Must(o.Engine.Save(o.t.Context(), engine.Save{
		Officer: "hoa", Class: crdt.ClassRecords, Changes: []engine.Change{
			{Collection: "petitions", Values: map[string]any{"NoiDung": text, "TepDinhKem": []string{file.Item()}}},
		},
	}))[0]
}

func (o *office) erase(id crdt.RecordID) {
	check(o.t, o.Engine.Erase(testkit.Must(o.Engine.ErasureOf(o.t.Context(), "12/QĐ", "petitions", id))))
}

// wantPetitions checks that the office has just these petitions, in alphabetical order, each with its scan.
func (o *office) wantPetitions(want ...string) {
	o.t.Helper()
	var got []string
	check(o.t, o.Engine.Each("petitions", func(values map[string]any) error {
		if text, ok := values["NoiDung"].(string); ok {
			got = append(got, text)
		}
		return nil
	}))
	slices.Sort(got)
	equal(o.t, "the petitions", got, want)
	for _, text := range want {
		scan, err := o.Attached.Open(hashOf(text))
		check(o.t, err)
		equal(o.t, "the scan", string(testkit.Must(io.ReadAll(scan))), scanOf(text))
		check(o.t, scan.Close())
	}
}

// findings verifies the office, and returns the part and the kind of each finding.
func (o *office) findings() (all []string) {
	o.t.Helper()
	verified, err := o.Verify(o.t.Context(), collect(o.t, &all))
	check(o.t, err)
	equal(o.t, "the number of findings", verified.Findings, len(all))
	return all
}

func collect(t *testing.T, all *[]string) func(recovery.Finding) error {
	return func(f recovery.Finding) error {
		if f.What.VI == "" || f.What.EN == "" || f.Do.VI == "" || f.Do.EN == "" {
			t.Errorf("a finding doesn't say what is wrong and what to do: %+v", f)
		}
		*all = append(*all, f.Part+"/"+f.Kind)
		return nil
	}
}

func (o *office) backupOrder(keep int) recovery.BackupOrder {
	return recovery.BackupOrder{To: o.set, Recipients: []string{o.recovery.Recipient().String()}, Keep: keep}
}

func (o *office) backUp(keep int) recovery.BackupReport {
	return testkit.Must(o.Backup(o.t.Context(), o.backupOrder(keep)))
}

func (o *office) restoreOrder(number uint64) recovery.RestoreOrder {
	return recovery.RestoreOrder{
		From: o.set, Number: number, Who: []age.Identity{o.recovery}, Secret: keyring.BesideSecret(),
	}
}

// restored returns a running office that was restored from one of o's backups.
func (o *office) restored(number uint64) *office {
	o.t.Helper()
	dir := o.t.TempDir()
	_, err := recovery.Restore(o.t.Context(), dir, o.restoreOrder(number), options)
	check(o.t, err)
	return officeIn(o.t, dir).start()
}

func (o *office) repair(ctx context.Context, order recovery.RepairOrder) (recovery.Repaired, error) {
	o.stop()
	return o.Repair(ctx, order, recovery.Openers{Engine: o.engineOn, Other: func(dir string) (*recovery.Node, io.Closer, error) {
		other := officeIn(o.t, dir).start()
		return other.Node, other, nil
	}})
}

// wantError checks an error's code, and that its English text names the cause.
func wantError(t *testing.T, err error, code node.Code, cause string) {
	t.Helper()
	if err == nil || node.CodeOf(err) != code || !strings.Contains(node.Reason(err).EN, cause) {
		t.Errorf("got the error %v (%s), want %s with %q", err, node.CodeOf(err), code, cause)
	}
}

// filesIn returns the files below a directory.
func filesIn(t *testing.T, dir string) (files []string) {
	check(t, filepath.WalkDir(dir, func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			files = append(files, name)
		}
		return err
	}))
	return files
}

// copyOf copies a directory as a crash would leave it, without the space that a store reserves.
func copyOf(t *testing.T, dir string) string {
	to := t.TempDir()
	for _, file := range filesIn(t, dir) {
		if !strings.Contains(strings.ToLower(filepath.Base(file)), "ballast") {
			name := filepath.Join(to, testkit.Must(filepath.Rel(dir, file)))
			check(t, os.MkdirAll(filepath.Dir(name), 0o700))
			check(t, os.WriteFile(name, testkit.Must(os.ReadFile(file)), 0o600))
		}
	}
	return to
}

func flip(file string) error {
	b := testkit.Must(os.ReadFile(file))
	b[len(b)-len(b)/8-1] ^= 1
	return os.WriteFile(file, b, 0o600)
}

func truncate(file string) error { return os.Truncate(file, testkit.Must(os.Stat(file)).Size()/2) }

func manifestFile(set string, number int) string {
	return filepath.Join(set, fmt.Sprintf("%06d.backup", number))
}

// countdown is a context that is cancelled once it has been asked a number of times.
type countdown struct {
	context.Context
	left atomic.Int64
}

func (c *countdown) Err() error {
	if c.left.Add(-1) < 0 {
		return context.Canceled
	}
	return nil
}

// interrupt cancels work at ever later points until it succeeds, and calls afterwards after each failure.
func interrupt(t *testing.T, work func(context.Context) error, afterwards func()) {
	t.Helper()
	for steps := int64(0); steps < 1<<20; steps += 1 + steps {
		ctx := &countdown{Context: t.Context()}
		ctx.left.Store(steps)
		err := work(ctx)
		if err == nil && steps > 0 {
			return
		}
		if err == nil || !strings.Contains(err.Error(), context.Canceled.Error()) {
			t.Fatalf("cancelled after %d steps, the work answered %v", steps, err)
		}
		afterwards()
	}
	t.Fatal("the work never finishes")
}

package allowance

import (
	"crypto/sha256"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/fleet"
	"github.com/vungxa/vungxa/sync/identity"
)

func TestTheBacklogHasTheFilesThatOnlyOneSideHolds(t *testing.T) {
	office := testkit.NewWorld(t).Box(testkit.Commune)
	dir := t.TempDir()
	options := attach.Options{Keys: keyring.Keys{Data: [32]byte{1}}}
	s := &Service{
		Index: office.Engine.AttachmentIndex(), Scopes: []crdt.Scope{testkit.CommuneScope},
		Attachments:  testkit.Must(attach.OpenStore(dir, options)),
		AwaitsUpdate: func() (bool, error) { return true, nil },
	}
	for _, at := range []string{"box", "box too", "province", "box and province", "a PC"} {
		file := schema.File{Hash: sha256.Sum256([]byte(at)), Size: int64(len(at)), Type: "text/plain", Name: "a.txt"}
		office.Create("petitions", map[string]any{"NoiDung": "Đường hỏng", "TepDinhKem": []string{file.Item()}})
		if strings.Contains(at, "box") {
			_, _, err := s.Attachments.Put(t.Context(), strings.NewReader(at))
			check(t, err)
		}
		if strings.Contains(at, "province") {
			check(t, s.Index.ArrivedAtProvince([]attach.Hash{file.Hash}))
		}
	}
	want := AllowanceBacklog{Uploads: 2, UploadBytes: 10, Downloads: 1, Update: true}
	equal(t, "the backlog", testkit.Must(s.backlog()), want)

	for _, path := range testkit.Must(filepath.Glob(filepath.Join(dir, "??", "*"))) {
		check(t, os.WriteFile(path, make([]byte, testkit.Must(os.Stat(path)).Size()), 0o600))
	}
	equal(t, "the backlog, for which no file is read", testkit.Must(s.backlog()), want)
}

func TestOnlyTheCommunesLatestMainMachineSaysThatFilesWait(t *testing.T) {
	authority, machines := testkit.NewAuthority(t), map[crdt.Device]fleet.Machine{}
	hear := func(name string, role identity.Role, scope crdt.Scope, filesWait uint64, want bool) {
		t.Helper()
		self := authority.Certify(name, role, scope)
		last := fleet.Heard{Beat: fleet.Beat{FilesWait: filesWait}, GotMin: uint64(len(machines))}
		machines[self.Claims.Device] = fleet.Machine{Last: last}
		lowAfter := func(days int) bool {
			return MainIsLow(self.Directory, machines, testkit.CommuneScope, time.Unix(0, 0).UTC().AddDate(0, 0, days))
		}
		equal(t, "31 days after "+name, lowAfter(31), want)
		equal(t, "32 days after "+name, lowAfter(32), false)
	}
	hear("a neighbour", identity.RoleBox, "c/01291", 1, false)
	hear("the main machine", identity.RoleBox, testkit.CommuneScope, 1, true)
	hear("a PC", identity.RoleLaptop, testkit.CommuneScope, 0, true)
	hear("its successor", identity.RoleBox, testkit.CommuneScope, 0, false)
}

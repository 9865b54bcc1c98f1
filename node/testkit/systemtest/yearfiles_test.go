//go:build linux && integration

package systemtest

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"

	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/machine/recovery/lostfiles"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
)

// yearScan is a dossier's attachment. Its content is the dossier's word.
type yearScan struct {
	caseRecord
	hash attach.Hash
}

func (y *year) attachScan(m *yearMachine) yearScan {
	c := y.createCase(m, "dossiers")
	var with struct{ Files []struct{ Hash string } }
	m.do("POST", c.path()+"/files?name=a.txt", c.word, &with)
	hash, ok := attach.ParseHash(with.Files[0].Hash)
	testkit.Equal(y.T, "the scan has a hash", ok, true)
	return yearScan{c, hash}
}

// loseFiles removes the attachments of the province, and then of an office's main machine. One scan can come back from
// the other side each time. The other scan has never left the office.
func (y *year) loseFiles() {
	m := oneOf(y.casePlan, y.communes).main()
	y.say("files vanish at the province and at %s", m.name)
	remove := func(at *yearMachine) (lost lostfiles.LostFiles) {
		files := testkit.Must(filepath.Glob(filepath.Join(at.dir, "attachments", "??", "*")))
		if len(files) == 0 {
			y.Fatalf("%s has no files to lose", at.name)
		}
		for _, file := range files {
			y.must(os.Remove(file))
		}
		at.do("POST", "node/lost-files/search", nil, &lost)
		return lost
	}
	y.settle(m.office)
	y.healedScan = y.attachScan(m)
	y.awaitHealedScan()
	remove(y.province)
	y.awaitHealedScan()
	m.isolate()
	y.lostScan = y.attachScan(m)
	y.wantLostScan(remove(m))
	y.awaitHealedScan()
}

// awaitHealedScan waits until both the office and the province can show that scan.
func (y *year) awaitHealedScan() {
	y.Helper()
	scan := y.healedScan
	y.settle(scan.office)
	for _, m := range []*yearMachine{scan.office.main(), y.province} {
		var content string
		path := scan.path() + "/files/" + scan.hash.String()
		eventually(y.T, "the scan at "+m.name, func() error { return m.try("GET", path, nil, &content) })
		testkit.Equal(y.T, "the scan at "+m.name, content, scan.word)
	}
}

func (y *year) wantLostScan(lost lostfiles.LostFiles) {
	y.Helper()
	if !slices.ContainsFunc(lost.Files, func(f lostfiles.LostFile) bool { return f.Hash == y.lostScan.hash.String() }) {
		y.Errorf("the scan that nobody has isn't reported: %+v", lost)
	}
}

// checkFiles wants one scan back and the other still reported. The administrator then accepts its loss.
func (y *year) checkFiles() {
	y.awaitHealedScan()
	m := y.lostScan.office.main()
	var lost lostfiles.LostFiles
	m.do("POST", "node/lost-files/search", nil, &lost)
	y.wantLostScan(lost)
	testkit.Equal(y.T, "the lost files at "+m.name, lost.Count, 1)
	m.do("POST", "node/lost-files/accept", values{"mark": lost.Mark}, nil)
}

// verify wants that command to find nothing but the lost scan, which it must name where that has vanished.
func (y *year) verify(m *yearMachine) {
	keys := testkit.Must(keyring.ReadOnly(m.dir, m.secrets()...)).Keys()
	names := testkit.Must(attach.OpenStore(y.TempDir(), attach.Options{Keys: keys}))
	lostFile, named := names.FileOf(y.lostScan.hash), false
	y.must(m.job("verify", struct{}{}, func(line json.RawMessage) error {
		var finding recovery.Finding
		err := json.Unmarshal(line, &finding)
		if finding.Kind == "missing" && filepath.Base(finding.Place) == lostFile {
			named = true
		} else {
			y.Errorf("verify at %s: %s", m.name, line)
		}
		return err
	}, &recovery.Verified{}))
	if m == y.lostScan.office.main() && !named {
		y.Errorf("verify at %s doesn't name the lost scan", m.name)
	}
}

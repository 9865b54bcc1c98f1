//go:build linux && integration

package systemtest

import (
	"encoding/json"
	"flag"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/vungxa/vungxa/node/machine/timekeeper"
	"github.com/vungxa/vungxa/node/testkit"
)

// Each testdata/provinces/VERSION.tar.gz is a province as a released program left it: two members, one office and the
// office's backup, with the dump of each. All of its data and keys are invented. A release writes its own, once:
//
//	go test -tags integration ./node/testkit/systemtest -run TestReleasedProvinces -write-province VERSION
//
// a6da535 had no such test, and was given this file.
var writeProvince = flag.String("write-province", "", "make testdata/provinces/THIS.tar.gz, which must not exist")

const (
	storedFile    = "ảnh chụp con mương"
	storedVersion = "9.0.0" // released for Windows only, so that no node of the test installs it
	storedProgram = "bao-cao-tinh"
	// The members' addresses are signed, so they stay. These ports lie below those that Linux hands out itself.
	storedLock, storedFirst, storedSecond = "127.0.0.1:28739", "127.0.0.1:28740", "127.0.0.1:28742"
)

// storedRecords names the records of a stored province that the test looks for.
type storedRecords struct {
	Dossier, Unsent string
	File            string // the route of an attachment
}

// storedProvince is a cluster in one directory.
type storedProvince struct {
	*cluster
	dir    string
	office *place
}

func TestReleasedProvinces(t *testing.T) {
	useShippedProgram(t)
	var lock net.Listener
	eventually(t, "the end of another run of this test", func() (err error) {
		lock, err = net.Listen("tcp", storedLock)
		return err
	})
	defer lock.Close()
	if *writeProvince != "" {
		t.Run("write", func(t *testing.T) { newStoredProvince(t).write("testdata/provinces/" + *writeProvince + ".tar.gz") })
	}
	archives, err := filepath.Glob("testdata/provinces/*.tar.gz")
	if err != nil || len(archives) == 0 {
		t.Fatal(archives, err)
	}
	for _, archive := range archives {
		t.Run(filepath.Base(archive), func(t *testing.T) {
			s := newStoredProvince(t)
			tar(t, "-xzf", archive, "-C", s.dir)
			var records storedRecords
			text, err := os.ReadFile(s.path("records.json"))
			s.must(err)
			s.must(json.Unmarshal(text, &records))
			s.opensWhole()
			s.syncs(records)
			s.restores(records)
		})
	}
}

func newStoredProvince(t *testing.T) *storedProvince {
	dir := t.TempDir()
	s := &storedProvince{cluster: &cluster{T: t, where: func() string { return dir }}, dir: dir}
	s.members = []*place{s.place(), s.place()}
	s.office = &place{name: "office", dir: s.path("office")}
	s.offices = []*place{s.office}
	s.tellsAtLast(s.office)
	return s
}

func (s *storedProvince) path(name string) string { return filepath.Join(s.dir, name) }

func (s *storedProvince) all() []*place { return []*place{s.members[0], s.members[1], s.office} }

func (s *storedProvince) stop(places ...*place) {
	s.Helper()
	for _, p := range places {
		p.page.close()
		if code := p.process.stop(s.T, syscall.SIGINT); code != 0 {
			s.Fatalf("%s ended with %d", p.name, code)
		}
	}
}

// opensWhole compares every record with the released program's dump, and verifies every store and the backup.
func (s *storedProvince) opensWhole() {
	for _, p := range s.all() {
		wantDumped(s.T, p, p.dir+said)
		command(s.T, "verify", "--dir", p.dir).says(s.T, 0, "")
	}
	command(s.T, "verify", "--backup", s.path("backup"), "--identity", s.path("recovery")).says(s.T, 0, "")
}

// syncs starts all nodes with their files unchanged, and uses each thing that the released program stored.
func (s *storedProvince) syncs(records storedRecords) {
	for _, p := range s.all() {
		s.must(p.run())
		s.Cleanup(p.kill)
	}
	s.whole()
	for _, p := range s.all() {
		confirmTime(s.T, p.dir, "")
	}
	s.must(s.office.page.enter(values{"officer": "nong-thi-hoa", "password": "một mật khẩu"}))
	eventually(s.T, "a receipt for the unsent petition", func() error { return s.office.received(records.Unsent) })
	s.served("sau khi nâng cấp")
	for _, p := range s.all() {
		s.shows(p, records)
	}
	for _, p := range s.members {
		command(s.T, "update", "status", "--json", "--dir", p.dir).says(s.T, 0, storedVersion)
		told(s.T, passphrase+"\n", "province", "certify", "--dir", p.dir, "--password-stdin")
	}
	command(s.T, "token", "list", "--dir", s.office.dir).says(s.T, 0, storedProgram)
	command(s.T, "province", "list", "--dir", s.members[0].dir, "--lang", "en").says(s.T, 0, "has joined")
}

// confirmTime tells a running node that the system's clock is right. One that has been off for over three weeks holds
// its time until a person does so. A protected node wants a password or its sheet.
func confirmTime(t *testing.T, dir, secret string) {
	t.Helper()
	var state timekeeper.ClockState
	testkit.Check(t, given(t, secret+"\n", "clock", "--confirm", "--json", "--dir", dir).tell(&state))
	if state.Doubt != "" || state.NowMS != state.SystemMS {
		t.Fatalf("%s doesn't follow the system's clock: %+v", dir, state)
	}
}

func (s *storedProvince) shows(p *place, records storedRecords) {
	s.Helper()
	p.has(s.T, record{ID: records.Dossier})
	eventually(s.T, "the attachment at "+p.name, func() error {
		var got string
		err := p.page.ask("GET", records.File, nil, &got)
		if err == nil && got != storedFile {
			err = fmt.Errorf("it holds %q", got)
		}
		return err
	})
}

// restores replaces the office with its backup, which gets back from the province what was saved after it.
func (s *storedProvince) restores(records storedRecords) {
	s.stop(s.office)
	restored := &place{name: "restored", dir: s.path("restored")}
	s.tellsAtLast(restored)
	told(s.T, "", "restore", "--from", s.path("backup"), "--identity", s.path("recovery"), "--dir", restored.dir)
	wantDumped(s.T, restored, s.path("backup")+said)
	restored.begun(s.T)
	s.offices = []*place{restored}
	s.shows(restored, records)
	eventually(s.T, "the petition that the backup lacks", func() error { return restored.received(records.Unsent) })
	s.served("sau khi khôi phục")
}

// write has this program make the province.
func (s *storedProvince) write(archive string) {
	if !isAbsent(archive) {
		s.Fatalf("%s exists, and is never made again", archive)
	}
	s.found()
	records := s.fill()
	s.offerUpdate()
	s.served("trước khi sao lưu")
	for _, p := range s.all() {
		s.shows(p, records)
	}
	s.stop(s.all()...)
	told(s.T, "", "backup", "--dir", s.office.dir, "--to", s.path("backup"), "--new-recovery", s.path("recovery"))
	s.must(os.WriteFile(s.path("backup")+said, []byte(dump(s.T, s.office)), 0o600))

	s.must(s.office.run())
	unsent, err := s.office.page.create("petitions", values{"NoiDung": unsentPetition})
	s.must(err)
	records.Unsent = unsent.ID
	s.stop(s.office)

	for _, p := range s.all() {
		s.must(os.WriteFile(p.dir+said, []byte(dump(s.T, p)), 0o600))
	}
	text, err := json.Marshal(records)
	s.must(err)
	s.must(os.WriteFile(s.path("records.json"), text, 0o600))
	s.must(os.MkdirAll(filepath.Dir(archive), 0o755))
	tar(s.T, "-czSf", archive, "--exclude=ballast", "--exclude=lock", "--owner=0", "--group=0", "-C", s.dir, ".")
}

func (s *storedProvince) found() {
	first, second := s.members[0], s.members[1]
	told(s.T, "mật khẩu quản trị\n"+passphrase+"\n", "province", "new", "--practice", "--dir", first.dir,
		"--province", smallProvince, "--machine", first.name, "--admin", "Lò Thị Mẫu", "--password-stdin",
		"--listen", storedFirst)
	first.begun(s.T)
	told(s.T, passphrase+"\n", "province", "certify", "--dir", first.dir, "--password-stdin")
	told(s.T, "một mật khẩu\n", "new", "--practice", "--dir", s.office.dir, "--commune", smallCommunes[0],
		"--officer", "Nông Thị Hoa", "--password-stdin")
	s.office.begun(s.T)
	told(s.T, "", "join", first.invited(s.T, smallCommunes[0]), "--yes", "--dir", s.office.dir)
	first.invited(s.T, smallCommunes[1]) // an invitation that nobody has used
	told(s.T, "", "province", "member", "join", s.code(first), "--dir", second.dir, "--machine", second.name,
		"--listen", storedSecond)
	second.begun(s.T)
	s.whole()
	s.known()
}

func (s *storedProvince) fill() storedRecords {
	at := s.office.page
	dossier := s.office.dossier(s.T, "Nông Văn Mẫu")
	_, err := at.change("dossiers", dossier, values{"DiaChi": "Bản Mẫu"})
	s.must(err)
	deleted := s.office.dossier(s.T, "Hoàng Thị Mẫu")
	s.must(at.ask("POST", "collections/dossiers/records/"+deleted.ID+"/delete", values{"version": deleted.Version}, nil))
	petition, err := at.create("petitions", values{"NoiDung": "Mương cạn, có ảnh"})
	s.must(err)
	files := "collections/petitions/records/" + petition.ID + "/files"
	var with struct{ Files []struct{ Hash string } }
	s.must(at.ask("POST", files+"?name=a.txt", storedFile, &with))
	told(s.T, "", "token", "new", storedProgram, "--rights", "figures", "--dir", s.office.dir)
	return storedRecords{Dossier: dossier.ID, File: files + "/" + with.Files[0].Hash}
}

func (s *storedProvince) offerUpdate() {
	work, at := s.TempDir(), s.members[0].dir
	key, release, program := filepath.Join(work, "key"), filepath.Join(work, "release"), filepath.Join(work, "vungxa.exe")
	s.must(os.WriteFile(program, []byte("not a program"), 0o600))
	made, err := beginWith(passphrase+"\n", "update", "key", "--key", key, "--password-stdin")
	s.must(err)
	made.says(s.T, 0, "")
	told(s.T, passphrase+"\n", "update", "sign", "windows/amd64="+program, "--version", storedVersion, "--out", release,
		"--key", key, "--password-stdin")
	told(s.T, passphrase+"\n", "update", "trust", strings.TrimSpace(made.out.String()), "--dir", at, "--password-stdin")
	told(s.T, "", "update", "add", release, "--dir", at)
	told(s.T, "", "update", "offer", storedVersion, "--all", "--dir", at)
	eventually(s.T, "the offer at the office", func() error {
		status := command(s.T, "update", "status", "--json", "--dir", s.office.dir).out.String()
		if !strings.Contains(status, storedVersion) {
			return fmt.Errorf("its status is %s", status)
		}
		return nil
	})
}

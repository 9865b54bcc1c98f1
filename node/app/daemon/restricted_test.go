//go:build integration

package daemon_test

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"path"
	"path/filepath"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/machine/usbdrive"
	"github.com/vungxa/vungxa/node/peers/joining/officejoin"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/datadir"
)

// The markers are in lower case and without accents, as the search index would have them.
const (
	markerStem   = "quagga"
	markerBefore = "quaggabefore" // stored before a machine was marked
	markerAway   = "quaggaaway"   // added by a machine that hadn't heard of the mark
	markerAfter  = "quaggaafter"  // taken down at an unmarked PC
	markerPublic = "okapi"        // of an ordinary petition, to show that the search finds what is there
)

// machine is a node that a test can switch off and on.
type machine struct {
	*daemon.Daemon
	*browser
	dir  string
	stop func()
}

func switchOn(t *testing.T, dir string) *machine {
	t.Helper()
	d, err := daemon.New(dir, inviting())
	must(t, err)
	m := &machine{Daemon: d, dir: dir, stop: serve(t, d)}
	eventually(t, "the officers", func() error { _, err := d.SignIn(""); return err })
	m.browser = signIn(t, d)
	return m
}

func (m *machine) admit(name string) *machine {
	m.t.Helper()
	code, address := m.invited()
	n := newcomer(m.t)
	_, err := n.Join(m.t.Context(), officejoin.Request{Code: code, Address: address, Machine: name}, m.agreeing)
	must(m.t, err)
	return switchOn(m.t, n.Dir)
}

// raw sends a body as it is, and returns the answer whatever its status.
func (m *machine) raw(method, path, body string) string {
	m.t.Helper()
	r, err := http.NewRequestWithContext(m.t.Context(), method, m.url+path, strings.NewReader(body))
	must(m.t, err)
	r.Header.Set("X-Vungxa-Session", m.secret)
	r.Header.Set("Content-Type", "application/json")
	r.AddCookie(m.cookie)
	answer, err := http.DefaultClient.Do(r)
	must(m.t, err)
	defer answer.Body.Close()
	text, err := io.ReadAll(answer.Body)
	must(m.t, err)
	return string(text)
}

func (m *machine) comesToSay(path string, parts ...string) {
	m.t.Helper()
	patiently(m.t, path, func() error {
		text := m.raw("GET", path, "")
		for _, part := range parts {
			if !strings.Contains(text, part) {
				return fmt.Errorf("no %s in %s", part, text)
			}
		}
		return nil
	})
}

// complain saves a denunciation with a file, and returns its path.
func (m *machine) complain(marker string) string {
	m.t.Helper()
	saved := m.ask("POST", "collections/letters/records", object{"values": object{
		"Loai": "denunciation", "NoiDung": "text " + marker, "NguoiGui": marker, "DiaChi": marker,
	}})
	path := fmt.Sprint("collections/letters/records/", saved["id"])
	if answer := m.raw("POST", path+"/files?name="+marker+".txt", "scan "+marker); !strings.Contains(answer, `"hash"`) {
		m.t.Fatal(answer)
	}
	return path
}

func (m *machine) wantScan(path, marker string) {
	m.t.Helper()
	m.comesToSay(path, `"name":"`+marker+`.txt"`)
	files := m.ask("GET", path, nil)["files"].([]any)
	m.comesToSay(fmt.Sprint(path, "/files/", files[0].(object)["hash"]), "scan "+marker)
}

// wantOnlyPublic searches all that a node's data key opens: records, logs, indexes, drafts and attachments.
func wantOnlyPublic(t *testing.T, what, dir string) {
	t.Helper()
	if len(found(t, dir, markerPublic)) == 0 {
		t.Errorf("%s: the search doesn't find an ordinary petition", what)
	}
	if places := found(t, dir, markerStem); len(places) > 0 {
		t.Errorf("%s: a complaint is readable in %q", what, places)
	}
}

func idIn(t *testing.T, address string) crdt.RecordID {
	t.Helper()
	id, err := crdt.ParseRecordID(path.Base(address))
	must(t, err)
	return id
}

func readsLetter(t *testing.T, d *daemon.Daemon, address, marker string) error {
	v, err := d.Engine().Get(t.Context(), "letters", idIn(t, address))
	if err == nil && !strings.Contains(fmt.Sprint(v.Values), marker) {
		err = fmt.Errorf("no %s in %v", marker, v.Values)
	}
	return err
}

// An office of three machines marks one of them, and later joins its province. One machine is away meanwhile. The
// marked machine, what is restored from its backup and the province show the markers, and no office's store holds them.
func TestComplaintsAreReadableOnlyOnMarkedMachinesAndAtTheProvince(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "first")
	_, err := daemon.Found(t.Context(), dir, officeRequest(), foundingOptions())
	must(t, err)
	config, err := datadir.ReadConfig(dir)
	must(t, err)
	config.Sync = nobodyThere(t) // Otherwise the first invitation reopens the node.
	must(t, config.Write(dir))
	marked := switchOn(t, dir)
	pc, away := marked.admit("Máy hai"), marked.admit("Máy ba")
	old := pc.complain(markerBefore)
	away.wantScan(old, markerBefore)
	away.stop()
	saveText(t, pc.Daemon, markerPublic)

	codeAtMarked := "office/officers/" + pc.ask("GET", "session", nil)["officer"].(object)["id"].(string) + "/code"
	forMarked := `{"device": "` + marked.ClaimsOf().Device.String() + `"}`
	early := pc.ask("POST", codeAtMarked, object{"device": marked.ClaimsOf().Device.String()})["code"].(string)

	mark := "restricted/machines/" + marked.ClaimsOf().Device.String()
	marked.raw("PUT", mark, `{"marked": true, "password": "sai"}`)
	marked.comesToSay("restricted", `"encrypts":false`)
	marked.ask("PUT", mark, object{"marked": true, "password": officeRequest().Password})
	pc.comesToSay(old, `"locked":true`)
	if answer := marked.raw("POST", "session", `{"code": "`+early+`"}`); !strings.Contains(answer, "unauthenticated") {
		t.Errorf("the marked machine took a code from an unmarked PC: %s", answer)
	}
	// The PC reads the marks in the background, so it may make useless codes for a moment longer.
	eventually(t, "the unmarked PC makes no code for the marked machine", func() error {
		if answer := pc.raw("POST", codeAtMarked, forMarked); !strings.Contains(answer, `"conflict"`) {
			return fmt.Errorf("it answers %s", answer)
		}
		return nil
	})
	taken := pc.complain(markerAfter)
	pc.comesToSay(taken, `"locked":true`, `"NoiDung":null`, `"TrangThai":"new"`)
	marked.wantScan(taken, markerAfter)
	marked.wantScan(old, markerBefore)
	task := marked.ask("POST", "collections/tasks/records", object{"values": object{"TuDonThu": path.Base(taken)}})
	marked.comesToSay(fmt.Sprint("collections/tasks/records/", task["id"]), markerAfter)
	marked.comesToSay("restricted", `"exposed":0`, `"waiting":[{"name":"Máy ba","lost":false}]`)

	stick := t.TempDir()
	_, err = pc.ExportStick(t.Context(), usbdrive.Request{Path: stick, To: []string{away.ClaimsOf().Device.String()}})
	must(t, err)
	resting, err := daemon.OpenSticks(away.dir, restOptions())
	must(t, err)
	answer := []engine.Change{{Collection: "letters", Record: new(idIn(t, old)), Values: object{"TraLoi": markerAway}}}
	_, err = resting.Engine().Save(t.Context(), engine.Save{Officer: "lan", Class: crdt.ClassRecords, Changes: answer})
	must(t, err)
	_, err = resting.ImportStick(t.Context(), usbdrive.Request{Path: stick})
	must(t, errors.Join(err, resting.Close()))
	if len(found(t, away.dir, markerPublic)) == 0 || len(found(t, away.dir, markerAfter)) > 0 {
		t.Error("the USB drive should have brought the ordinary petition readable, and the complaint encrypted")
	}

	away = switchOn(t, away.dir)
	marked.comesToSay(old, markerAway)
	marked.comesToSay(old+"/history", "text "+markerBefore)
	province := foundedProvince(t)
	joinProvince(t, province, marked.Daemon)
	patiently(t, "the province", func() error {
		return errors.Join(readsLetter(t, province, old, markerAway), readsLetter(t, province, taken, markerAfter))
	})
	marked.comesToSay("restricted", `"exposed":0`, `"waiting":[]`, `"province":true`)

	key := recoveryKey(t)
	for name, m := range map[string]*machine{"the PC": pc, "the machine that was away": away, "the marked one": marked} {
		backups, restored := t.TempDir(), filepath.Join(t.TempDir(), "restored")
		backUp(t, m.Daemon, backups, key.Recipient().String())
		m.stop()
		wantOnlyPublic(t, name, m.dir)
		_, err := restore(restored, backups, key)
		must(t, err)
		wantOnlyPublic(t, name+", restored", restored)
		if err := readsLetter(t, office(t, restored), taken, markerAfter); (err == nil) != (m == marked) {
			t.Errorf("%s, restored, reads the complaint with the error %v", name, err)
		}
	}
}

//go:build linux && integration

package systemtest

import (
	"crypto/rand"
	"encoding/json"
	"errors"
	"flag"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/app/demo"
	"github.com/vungxa/vungxa/node/app/demo/sample"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/auth/officers"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

// Each testdata/VERSION.tar.gz is a whole office as a released program left it: province,
// box and laptop, and beside each what that program's own `vungxa dump` said of it. Every
// later program opens them all. A release makes its own, where it is checked out, once
// (c76b1ab had no such test, and was given this file and commune_test.go, page_test.go):
//
//	go test -tags integration ./node/testkit/systemtest -run TestReleasedOffices -write-office VERSION
var writeOffice = flag.String("write-office", "", "make testdata/THIS.tar.gz, which must not be there")

// What the offices have in common.
const (
	said           = ".jsonl" // after a node's name: its dump
	officePassword = "một câu dễ nhớ 2026"
	unsentPetition = "Lưu trên máy xách tay, chưa gửi"
)

func TestReleasedOffices(t *testing.T) {
	useShippedProgram(t)
	if *writeOffice != "" {
		makeOffice(t, filepath.Join("testdata", *writeOffice+".tar.gz"))
	}
	offices, err := filepath.Glob("testdata/*.tar.gz")
	if err != nil || len(offices) == 0 {
		t.Fatal(offices, err)
	}
	for _, from := range offices {
		t.Run(filepath.Base(from), func(t *testing.T) {
			t.Parallel()
			openReleased(t, from)
		})
	}
}

// openReleased goes on with an office where its program left it.
func openReleased(t *testing.T, from string) {
	c := communeIn(t, t.TempDir())
	tar(t, "-xzf", from, "-C", c.dir)
	for _, p := range c.places() {
		wantDumped(t, p, p.dir+said)
	}
	c.must(demo.Certify(c.dir, rand.Reader))   // as every start of a demonstration does
	c.must(demo.Address(c.dir, "127.0.0.1:0")) // the old ports may be somebody's
	c.run()
	c.must(c.laptop.page.enter(values{"officer": "ho-tich", "password": officePassword}))
	c.must(c.laptop.page.cut("box", false))
	c.settled()
	for _, p := range c.places() {
		found, err := p.page.search("petitions", values{"text": unsentPetition})
		if err != nil || found.Total != 1 || found.Items[0].Tick != "province" {
			t.Errorf("%s finds %+v, %v; want what the laptop had not sent, received by the province", p.name, found, err)
		}
	}
	c.stop()
	c.sameLogs()
	for _, p := range c.places() { // the laptop had everything
		wantDumped(t, p, c.laptop.dir+said)
	}
}

// dumped is what a line of `vungxa dump` says of a record.
type dumped struct {
	Collection, ID, Scope string
	Exists                bool
	Fields                map[string][]struct {
		Value                  any
		At                     time.Time
		Officer, Device, Entry string
	}
}

func readDump(t *testing.T, lines string) map[string]dumped {
	t.Helper()
	all := map[string]dumped{}
	for line := range strings.Lines(lines) {
		var r dumped
		testkit.Check(t, json.Unmarshal([]byte(line), &r))
		all[r.Collection+"/"+r.ID] = r
	}
	return all
}

// wantDumped compares every record of a node at rest with a kept dump. Of what an earlier program
// had in no record, this one writes some down: the officers, the digit of a machine's numbers, and
// what administrators do.
func wantDumped(t *testing.T, p *place, file string) {
	t.Helper()
	wantSameRecords(t, p.name, dump(t, p), file)
}

func wantSameRecords(t *testing.T, name, dump, file string) {
	t.Helper()
	kept, err := os.ReadFile(file)
	testkit.Check(t, err)
	want, got := readDump(t, string(kept)), readDump(t, dump)
	maps.DeleteFunc(got, func(id string, r dumped) bool {
		return want[id].ID == "" && slices.Contains([]string{officers.Collection, "desks", audit.Collection}, r.Collection)
	})
	if len(want) == 0 || len(got) != len(want) {
		t.Errorf("%s has %d records; %s has %d", name, len(got), file, len(want))
	}
	for id, r := range want {
		if !reflect.DeepEqual(got[id], r) {
			t.Errorf("%s: %s is %+v; %s has %+v", name, id, got[id], file, r)
		}
	}
}

func dump(t *testing.T, p *place) string {
	t.Helper()
	d := command(t, "dump", "--dir", p.dir)
	d.says(t, 0, "")
	return d.out.String()
}

func tar(t *testing.T, args ...string) {
	t.Helper()
	if out, err := exec.Command("tar", args...).CombinedOutput(); err != nil {
		t.Fatalf("tar: %v: %s", err, out)
	}
}

// makeOffice has this program make an office with some of everything.
func makeOffice(t *testing.T, to string) {
	c := newCommune(t)
	fill(t, c.box, map[string]int{"dossiers": 12, "petitions": 12})
	c.run()
	c.must(c.laptop.page.ask("PUT", "session/password", values{"password": officePassword}, nil))
	_, err := c.box.page.create("code_items", values{"DanhSach": "LinhVucPhanAnh", "Ma": "cho-phien", "TenVI": "Chợ phiên"})
	c.must(err)
	c.settled()
	c.differ()
	c.settled()
	c.must(c.laptop.page.cut("box", true))
	_, err = c.laptop.page.create("petitions", values{"NoiDung": unsentPetition, "NgayTiepNhan": "2026-12-01T03:00:00Z"})
	c.must(err)
	c.stop()
	for _, p := range c.places() {
		c.must(os.WriteFile(p.dir+said, []byte(dump(t, p)), 0o600))
	}
	c.must(os.MkdirAll(filepath.Dir(to), 0o755))
	if _, err := os.Stat(to); err == nil {
		t.Fatalf("%s is there, and is never made again", to)
	}
	// The ballast is zeros, and is made again.
	tar(t, "-czf", to, "--exclude=ballast", "--exclude=lock", "--owner=0", "--group=0", "-C", c.dir, ".")
}

// fill saves so many generated records of each collection at a node at rest.
func fill(t *testing.T, p *place, left map[string]int) {
	t.Helper()
	d, err := daemon.OpenOffice(p.dir, restOptions())
	testkit.Check(t, err)
	for r := range sample.Generate(1, time.Now(), d.Pack()) {
		if left[r.Collection]--; left[r.Collection] < 0 || err != nil {
			continue
		}
		_, err = d.Engine().Save(t.Context(), engine.Save{Officer: r.Officer, Class: crdt.ClassRecords, Changes: []engine.Change{{Collection: r.Collection, Values: r.Values}}})
	}
	testkit.Check(t, errors.Join(err, d.Close()))
}

// differ has box and laptop change one dossier without knowing of each other, and
// delete another that the other edits; a third is deleted and nobody minds.
func (c *commune) differ() {
	c.t.Helper()
	c.must(c.laptop.page.cut("box", true))
	all, err := c.box.page.all("dossiers")
	c.must(err)
	for i, p := range []*place{c.box, c.laptop} {
		for _, r := range all[:2] {
			_, err := p.page.change("dossiers", r, values{"ChuHoSo": "Nông Thị Mẫu " + p.name})
			c.must(err)
		}
		r, err := p.page.get("dossiers", all[1+i].ID)
		c.must(err)
		c.must(p.page.ask("POST", "collections/dossiers/records/"+r.ID+"/delete", values{"version": r.Version}, nil))
	}
	c.must(c.laptop.page.cut("box", false))
}

//go:build linux && integration && ondemand

package systemtest

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/node/testkit/remains"
)

// expectation is something that must come true on some machines, and stay true through later upgrades.
type expectation struct {
	what  string
	on    machineFilter
	check func(*upgradeMachine) error
}

type machineFilter func(*upgradeMachine) bool

func isOffice(m *upgradeMachine) bool { return m.commune != "" }
func isCentre(m *upgradeMachine) bool { return m.name == "centre" }
func isMember(m *upgradeMachine) bool { return !isOffice(m) && !isCentre(m) }

func (m *upgradeMachine) inOffice(other *upgradeMachine) bool { return other.commune == m.commune }

func (m *upgradeMachine) inOfficeOrProvince(other *upgradeMachine) bool {
	return m.inOffice(other) || isMember(other)
}

func sinceV1(on machineFilter) machineFilter {
	return func(m *upgradeMachine) bool { return m.atLeastV1() && on(m) }
}

func (u *upgrade) expect(what string, on machineFilter, check func(*upgradeMachine) error) {
	u.expected = append(u.expected, expectation{fmt.Sprintf("%s of round %d", what, u.round), on, check})
}

// expectRecord expects values in a record, and in the office also the province's receipt for it.
func (u *upgrade) expectRecord(path string, on machineFilter, want values) {
	u.expect(path, on, func(m *upgradeMachine) error {
		r, err := m.lookUp(path, want)
		if err == nil && !isMember(m) && rank[r.Tick] < rank["province"] {
			err = fmt.Errorf("its delivery status is %q", r.Tick)
		}
		return err
	})
}

// expectAnswer expects that the answer to a GET request meets a condition.
func expectAnswer[T any](u *upgrade, path string, on machineFilter, holds func(T) bool) {
	u.expect(path, on, answerCheck(path, holds))
}

// waitForAnswer is expectAnswer for something that later work will change.
func waitForAnswer[T any](u *upgrade, path string, on machineFilter, holds func(T) bool) {
	u.Helper()
	u.await(expectation{path, on, answerCheck(path, holds)})
}

func answerCheck[T any](path string, holds func(T) bool) func(*upgradeMachine) error {
	return func(m *upgradeMachine) error {
		var answer T
		if err := m.ask("GET", path, nil, &answer); err != nil || !holds(answer) {
			return errors.Join(err, fmt.Errorf("the answer is %.2000s", testkit.Must(json.Marshal(answer))))
		}
		return nil
	}
}

// await waits until each expectation has been met on each of its machines, or fails with all that haven't.
func (u *upgrade) await(expectations ...expectation) {
	u.Helper()
	met := map[[2]int]bool{}
	eventually(u.T, fmt.Sprint("round ", u.round), func() (unmet error) {
		for i, e := range expectations {
			for j, m := range u.all() {
				if met[[2]int{i, j}] || !e.on(m) {
					continue
				}
				if err := e.check(m); err != nil {
					unmet = errors.Join(unmet, fmt.Errorf("%s at %s: %w", e.what, m.name, err))
				} else {
					met[[2]int{i, j}] = true
				}
			}
		}
		return unmet
	})
}

// settle waits until nothing is unsent, and then for the present totals and the expectations of all rounds so far.
func (u *upgrade) settle() {
	u.await(expectation{"all receipts", isOffice, (*upgradeMachine).settled})
	u.await(slices.Concat(u.expected, u.figures(), u.heartbeats(), []expectation{u.cash()})...)
	u.checkCentreFigures()
	u.Logf("round %d: %d expectations are met", u.round, len(u.expected))
}

// checkAgreement compares the machines' records, and verifies their stores.
func (u *upgrade) checkAgreement() {
	expectAnswer(u, "erasures", isOffice, func(list struct{ Orders []struct{ Waiting []values } }) bool {
		for _, order := range list.Orders {
			if len(order.Waiting) > 0 {
				return false
			}
		}
		return len(list.Orders) > 0
	})
	u.settle()
	u.returnAttachment()
	eventually(u.T, "the same records on all machines", u.compareRecords)
	u.stop(u.all()...)
	for _, m := range u.all() {
		m.command(m.secret(), "verify", "--password-stdin")
		log := m.command(m.secret(), "dump", "--log", "--password-stdin").out.String()
		testkit.Equal(u.T, m.name+" has the erased name", strings.Contains(log, erasedCitizen), false)
		testkit.Equal(u.T, m.name+" has the other name", strings.Contains(log, keptCitizen), !isCentre(m))
	}
	for _, m := range u.members {
		remains.Walk(u.T, m.dir, func(place string, content []byte) {
			if bytes.Contains(content, []byte(erasedCitizen)) {
				u.Errorf("%s has the erased name in %s", m.name, place)
			}
		}, testkit.Must(keyring.SheetSecret(m.secrets.Code)))
	}
}

// figures returns what the offices and the province must count by now.
func (u *upgrade) figures() (all []expectation) {
	for key, count := range u.received {
		inOffice := func(m *upgradeMachine) bool { return m.commune == key.commune }
		all = append(all, key.figure("", inOffice, count), key.figure(key.commune, isMember, count))
	}
	return all
}

func (k receivedKey) figure(commune string, on machineFilter, want int) expectation {
	type figure struct {
		Card struct{ Now struct{ Value float64 } }
	}
	path := "figures/" + k.collection + ".received?period=" + k.month + "&commune=" + commune
	isRight := func(f figure) bool { return f.Card.Now.Value == float64(want) }
	return expectation{fmt.Sprint(want, " in ", path), on, answerCheck(path, isRight)}
}

// checkCentreFigures expects the sums of both offices. A busy leader sends them only every five minutes, so one that
// holds them back is restarted.
func (u *upgrade) checkCentreFigures() {
	sums := map[receivedKey]int{}
	for key, count := range u.received {
		key.commune = ""
		sums[key] += count
	}
	check := func() error {
		for key, sum := range sums {
			e := key.figure("", isCentre, sum)
			if err := e.check(u.centre); err != nil {
				return fmt.Errorf("%s: %w", e.what, err)
			}
		}
		return nil
	}
	if within(5*time.Second, check) == nil {
		return
	}
	for _, m := range u.members {
		var all struct{ Members []struct{ State string } }
		if m.do("GET", "province/members", nil, &all); all.Members[0].State == "leads" {
			u.Logf("restarting %s, so that figures go to the centre", m.name)
			u.stop(m)
			u.start(m)
			u.awaitMembers(u.members)
			break
		}
	}
	eventually(u.T, "the figures at the centre", check)
}

// officeHealth is what the province knows from an office's heartbeats.
type officeHealth struct {
	Machines []machineHealth
	Office   struct{ Needs []officeNeed }
}

type machineHealth struct{ Device, Version string }

type officeNeed struct {
	Kind  string
	Value int
}

func (h officeHealth) hasLostOneFile() bool {
	return slices.Contains(h.Office.Needs, officeNeed{"files", 1})
}

// heartbeats expects the province to know which release each office machine runs. Their checklists for real
// data are open, which a province of the last release must not take for an unknown trouble.
func (u *upgrade) heartbeats() (all []expectation) {
	for _, m := range u.offices() {
		want := machineHealth{testkit.Must(datadir.ReadDevice(m.dir)).String(), versionOfProgram(m.program)}
		check := answerCheck("province/offices/"+m.commune, func(h officeHealth) bool {
			isUnknown := func(need officeNeed) bool { return need.Kind == "unknown" }
			return slices.Contains(h.Machines, want) && !slices.ContainsFunc(h.Office.Needs, isUnknown)
		})
		all = append(all, expectation{"the version of " + m.name, isMember, check})
	}
	return all
}

// loseAttachment takes the box's first file away before it has any peer, as an antivirus program would. Its heartbeats
// have that trouble until putBack is called.
func (u *upgrade) loseAttachment() (putBack func()) {
	const scan = "Bị cách ly"
	petition, health := u.box.create("petitions", values{"NoiDung": "Có ảnh"}), "province/offices/"+u.box.commune
	var attached struct{ Files []struct{ Hash string } }
	u.box.do("POST", petition+"/files?name=a.txt", scan, &attached)
	file := testkit.Must(filepath.Glob(filepath.Join(u.box.dir, "attachments", "??", "*")))[0]
	quarantine := filepath.Join(u.TempDir(), "file")
	testkit.Check(u.T, os.Rename(file, quarantine))
	u.box.do("POST", "node/lost-files/search", nil, nil)
	expectAnswer(u, health, isMember, officeHealth.hasLostOneFile)
	return func() {
		testkit.Check(u.T, os.Rename(quarantine, file))
		u.box.do("POST", "node/lost-files/search", nil, nil)
		waitForAnswer(u, health, isMember, func(h officeHealth) bool { return !h.hasLostOneFile() })
		waitForAnswer(u, petition+"/files/"+attached.Files[0].Hash, u.box.inOfficeOrProvince, func(got string) bool {
			return got == scan
		})
	}
}

// compareRecords compares the dumps, which have the author and the entry of every value.
func (u *upgrade) compareRecords() error {
	type key struct{ Scope, Collection, ID string }
	dumps, keys := map[*upgradeMachine]map[key]string{}, map[key]string{}
	for _, m := range u.province() {
		dumps[m] = map[key]string{}
		for line := range strings.Lines(m.command(m.secret(), "dump").out.String()) {
			var k key
			testkit.Check(u.T, json.Unmarshal([]byte(line), &k))
			// A dump adds an audit event itself, and a notice for the leaders.
			if k.Collection != "acts" && !strings.Contains(line, "vungxa dump") {
				dumps[m][k] = line
			}
		}
		maps.Copy(keys, dumps[m])
	}
	pack := testkit.Must(packs.Commune())
	for k, want := range keys {
		holders := slices.DeleteFunc(u.offices(), func(m *upgradeMachine) bool { return k.Scope != "c/"+m.commune })
		if c, ok := pack.Collection(k.Collection); !ok || !c.Confidential { // A province shows nobody those.
			holders = append(holders, u.members...)
		}
		for _, m := range holders {
			if got := dumps[m][k]; got != want {
				return fmt.Errorf("%s has %q, and another machine %s", m.name, got, want)
			}
		}
	}
	u.Logf("the machines agree on %d records, and meet %d expectations", len(keys), len(u.expected))
	return nil
}

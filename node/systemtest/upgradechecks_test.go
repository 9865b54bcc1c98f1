//go:build linux && integration && ondemand

package systemtest

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/internal/testkit"
	"github.com/vungxa/vungxa/node/internal/testkit/remains"
	"github.com/vungxa/vungxa/node/packs"
)

// expectation is something that must come true on some machines, and stay true through later upgrades.
type expectation struct {
	what  string
	on    machineFilter
	check func(*upgradeMachine) error
}

type machineFilter func(*upgradeMachine) bool

func isMember(m *upgradeMachine) bool { return m.commune == "" }

func (m *upgradeMachine) inOffice(other *upgradeMachine) bool { return other.commune == m.commune }

func (m *upgradeMachine) inOfficeOrProvince(other *upgradeMachine) bool {
	return m.inOffice(other) || isMember(other)
}

func onceUpgraded(on machineFilter) machineFilter {
	return func(m *upgradeMachine) bool { return m.upgraded() && on(m) }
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
	u.expect(path, on, func(m *upgradeMachine) error {
		var answer T
		if err := m.page.ask("GET", path, nil, &answer); err != nil || !holds(answer) {
			return errors.Join(err, fmt.Errorf("the answer is %.2000s", testkit.Must(json.Marshal(answer))))
		}
		return nil
	})
}

// settle waits for the expectations of all rounds so far, and until nothing is unsent.
func (u *upgrade) settle() {
	for _, e := range u.expected {
		for _, m := range u.all() {
			if e.on(m) {
				eventually(u.T, e.what+" at "+m.name, func() error { return e.check(m) })
			}
		}
	}
	for _, m := range u.offices() {
		eventually(u.T, "all receipts at "+m.name, m.settled)
	}
}

// checkAgreement compares the machines' figures and records, and verifies their stores.
func (u *upgrade) checkAgreement() {
	for _, office := range u.offices() {
		u.expectFigures(office)
	}
	isOffice := func(m *upgradeMachine) bool { return !isMember(m) }
	expectAnswer(u, "erasures", isOffice, func(list struct{ Orders []struct{ Waiting []values } }) bool {
		for _, order := range list.Orders {
			if len(order.Waiting) > 0 {
				return false
			}
		}
		return len(list.Orders) >= u.round
	})
	u.settle()
	eventually(u.T, "the same records on all machines", u.compareRecords)
	u.stop(u.all()...)
	for _, m := range u.all() {
		m.command(m.password, "verify", "--password-stdin")
		log := m.command(m.password, "dump", "--log", "--password-stdin").out.String()
		if strings.Contains(log, erasedCitizen) || !strings.Contains(log, keptCitizen) {
			u.Errorf("the log of %s has the erased name, or lacks the other", m.name)
		}
	}
	for _, m := range u.members {
		remains.Walk(u.T, m.dir, func(place string, content []byte) {
			if bytes.Contains(content, []byte(erasedCitizen)) {
				u.Errorf("%s has the erased name in %s", m.name, place)
			}
		})
	}
}

// expectFigures recounts the records that an office's machine lists.
func (u *upgrade) expectFigures(office *upgradeMachine) {
	type figure struct {
		Card struct{ Now struct{ Value float64 } }
	}
	for collection, field := range map[string]string{
		"dossiers": "NgayTiepNhan", "petitions": "NgayTiepNhan", "tasks": "NgayGiao",
	} {
		byMonth := map[string]float64{}
		for _, r := range testkit.Must(office.page.all(collection)) {
			byMonth[monthOf(r.Values[field])]++
		}
		for month, count := range byMonth {
			path := "figures/" + collection + ".received?period=" + month
			isRight := func(f figure) bool { return f.Card.Now.Value == count }
			expectAnswer(u, path, office.inOffice, isRight)
			expectAnswer(u, path+"&commune="+office.commune, isMember, isRight)
		}
	}
}

// compareRecords compares the dumps, which have the author and the entry of every value.
func (u *upgrade) compareRecords() error {
	type key struct{ Scope, Collection, ID string }
	dumps, keys := map[*upgradeMachine]map[key]string{}, map[key]string{}
	for _, m := range u.all() {
		dumps[m] = map[key]string{}
		for line := range strings.Lines(m.command(m.password, "dump").out.String()) {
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
		if slices.Contains(u.signedAfterUpgrade, k.ID) && !strings.Contains(want, `"PhienBanKhiKy":[{"value":"`) {
			return fmt.Errorf("a signed document has lost its new field: %s", want)
		}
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

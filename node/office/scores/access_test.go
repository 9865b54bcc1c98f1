package scores

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/notices"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/scores/formula"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/privacy/restricted"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/identity"
)

func TestASheetIsSeenByItsOfficerHerPresentHeadsAndTheLeaders(t *testing.T) {
	m := newScoringOffice(t)
	m.goTo(20)
	m.take("lan", "lan", stating("DC.01", 1))
	m.take("lan", "lan", m.submission(december, "lan"))
	m.people = append(m.people, Officer{ID: "new"}, Officer{ID: "above"}, Officer{ID: "second"},
		Officer{ID: "admin", Roles: []string{"quan-tri"}})
	m.node.Edit("departments", m.node.All("departments")[0].ID, values{"Thuoc": "Khối", "Truong": "new"})
	m.node.Create("departments", values{"Ten": "Khối", "Truong": "above"})
	m.node.Create("departments", values{"Ten": "Tổ", "Truong": "second", "ThanhVien": []string{"lan", "chair", "new"}})
	for who, sees := range map[string]bool{
		"lan": true, "new": true, "above": true, "second": true, "chair": true,
		"head": false, "son": false, "hoa": false, "admin": false,
	} {
		m.logged = 0
		_, err := m.Sheet(t.Context(), m.as(who), path(december, "lan"))
		_, errForm := m.Form(t.Context(), m.as(who), path(december, "lan"))
		m.table(who, december)
		testkit.Equal(t, who, []bool{err == nil, errForm == nil}, []bool{sees, sees})
		testkit.Equal(t, who+" in the access log", m.logged, 3*count(sees))
		stored := testkit.Must(m.as(who).Records.Search(t.Context(), engine.Query{Collection: "score_steps", Limit: 9}))
		testkit.Equal(t, who+" finds the stored steps", len(stored.Items) > 0, who == "chair")
	}
	for _, member := range []string{"chair", "new"} {
		_, err := m.Sheet(t.Context(), m.as("second"), path(december, member))
		testkit.Refused(t, "a leader or a head among her members", err, node.Forbidden)
	}
}

const officeScope = crdt.Scope("c/" + testkit.Commune)

// newEncryptingOffice returns a machine that is marked for restricted records, and one that isn't. Hoa's sheet was
// confirmed before the marking.
func newEncryptingOffice(t *testing.T) (marked, other *machine) {
	world, authority := testkit.NewWorld(t), testkit.NewAuthority(t)
	add := func(name string) (*machine, func() error) {
		self := authority.Certify(name, identity.RoleLaptop, officeScope)
		self.Keys.Office = authority.Key
		m := machineOf(t, world, &testkit.Node{Bare: testkit.EngineWith(t, self, testkit.Pack(t))})
		eraser := erasures.New(erasures.Config{
			Env: part.Env{Unfiltered: m.node.Engine, Now: testkit.Now}, LoadedPack: m.Pack(),
			Device: self.Claims.Device, Silent: true,
			Machines: func(crdt.Scope) []erasures.Machine { return nil },
		})
		m.vault = testkit.Must(restricted.Open(restricted.Config{
			Env: part.Env{
				Unfiltered: m.node.Engine, Rand: rand.Reader,
				Audit: func(context.Context, audit.Act) error { return nil },
			},
			Self: self, LoadedPack: m.Pack(),
			Erasures: func() *erasures.Service { return eraser },
			Notify:   func(context.Context, notices.Notice) error { return nil },
		}))
		return m, func() error {
			err := m.vault.Mark(t.Context(), m.as("chair").Officer, self.Claims.Device.String())
			return errors.Join(err, m.vault.Sweep(t.Context()), eraser.Apply(t.Context()))
		}
	}
	marked, markIt := add("main")
	other, _ = add("laptop")
	department := values{"Ten": "Văn phòng", "Truong": "head", "ThanhVien": []string{"lan", "son"}}
	marked.save("chair", engine.Change{Collection: "departments", Values: department})
	marked.importCatalogue("2026-06-01", workbook)
	marked.acceptProposals()
	marked.goTo(20)
	marked.take("hoa", "hoa", stating("DC.01", 1))
	marked.settle(december, "hoa")
	testkit.Check(t, markIt())
	return marked, other
}

// push gives another machine of an encrypting office this one's entries.
func (m *machine) push(to *machine) {
	held := testkit.Must(to.node.Heads(officeScope))
	for log, head := range testkit.Must(m.node.Heads(officeScope)) {
		for seq := held[log].Seq; seq < head.Seq; {
			segment := testkit.Must(m.node.Segment(log, seq, head.Seq))
			testkit.Check(m.t, to.node.Ingest(m.t.Context(), []*wire.Segment{segment}))
			seq = segment.Last()
		}
	}
	testkit.Check(m.t, to.vault.Share(m.t.Context())) // A daemon's loop takes up the keys that have arrived.
}

func TestAnUnmarkedMachineSubmitsButReadsNoSteps(t *testing.T) {
	m, laptop := newEncryptingOffice(t)
	m.task("lan", "DC.01", 1, 5, 4)
	m.settle(december, "lan")
	m.push(laptop)
	m.wantResult("on the marked machine", "lan", 70)
	sheet := laptop.sheet("lan")
	testkit.Equal(t, "on the other", fmt.Sprint(sheet.Locked, sheet.Status, sheet.Score, sheet.Finished, sheet.May),
		"trueconfirmed<nil> 1 []")
	testkit.Equal(t, "her year, and her head's month",
		[]bool{laptop.sheetIn("2026", "lan").Locked, laptop.sheet("head").Locked, laptop.sheet("son").Locked},
		"[true true false]")
	testkit.Equal(t, "a step", laptop.try("lan", december, "lan", ScoreRequest{Kind: object, Reason: "x"}),
		engine.ErrLocked)
	keyless := &Province{Env: part.Env{Unfiltered: laptop.node.Engine, Pack: m.Pack}}
	counted := testkit.Must(keyless.Counts(t.Context(), m.as("chair"), &PeriodPath{december}))
	testkit.Equal(t, "counted without a key", counted.Communes[0].Confirmed, 2)
	m.wantResult("a sheet from before the marking", "hoa", 70)
	testkit.Equal(t, "which is encrypted now", laptop.sheet("hoa").Locked, true)

	laptop.task("son", "DC.05", 1, 5, 4)
	laptop.take("son", "son", laptop.submission(december, "son"))
	testkit.Equal(t, "locked by its own step", laptop.sheet("son").Locked, true)
	laptop.push(m)
	m.take("head", "son", m.confirmation(december, "son"))
	m.wantResult("a sheet that was submitted on the unmarked machine", "son", 70)
}

func TestAnOfficerAddsWorkAndSubmitsOnAnUnmarkedMachine(t *testing.T) {
	m, laptop := newEncryptingOffice(t)
	task := keyOf("tasks", m.task("lan", "DC.01", 1, 5, 4))
	m.take("head", "lan", ScoreRequest{Kind: mark, Line: task, Mark: &ScoreMark{Errors: 1}, Reason: "Sai số liệu"})
	m.push(laptop)
	laptop.take("lan", "lan", stating("DC.05", 2))
	sheet := laptop.sheet("lan")
	testkit.Equal(t, "her steps", sheet.May, "[submit state]")
	testkit.Equal(t, "the registers' work", describe(sheet.Lines), "[DC.01 1 finished]")
	testkit.Equal(t, "what is encrypted", []any{sheet.Score, sheet.Lines[0].Errors, sheet.Events[0].Reason}, "[<nil> 0 ]")
	testkit.Equal(t, "her statement in the history", sheet.Events[1].Kind, stateWork)
	testkit.Refused(t, "a colleague", laptop.try("son", december, "lan", stating("DC.01", 1)), node.Forbidden)

	withdrawal := ScoreRequest{Kind: reopen, Reason: "Còn thiếu"}
	laptop.take("lan", "lan", laptop.submission(december, "lan"))
	testkit.Equal(t, "after submitting", laptop.try("lan", december, "lan", stating("DC.01", 1)), errNotNow)
	for _, step := range []ScoreRequest{withdrawal, laptop.confirmation(december, "lan")} {
		testkit.Equal(t, "her head's "+step.Kind, laptop.try("head", december, "lan", step), engine.ErrLocked)
	}
	laptop.take("lan", "lan", withdrawal)
	laptop.take("lan", "lan", stating("DC.15", 1))
	laptop.take("lan", "lan", laptop.submission(december, "lan"))
	laptop.push(m)
	m.take("head", "lan", m.confirmation(december, "lan"))
	testkit.Equal(t, "what was confirmed", describe(m.sheet("lan").Lines),
		"[DC.01 1 finished][DC.05 24 finished][DC.15 6 finished]")

	m.push(laptop)
	testkit.Equal(t, "withdrawing a confirmed sheet", laptop.try("lan", december, "lan", withdrawal), errNotNow)
	_, err := laptop.Form(t.Context(), laptop.as("lan"), path(december, "lan"))
	testkit.Refused(t, "its form", err, node.Invalid)
	laptop.take("head", "head", laptop.submission(december, "head"))
}

func TestAConfirmationHoldsFourThousandLines(t *testing.T) {
	entries := func(n int) (all []ScoreEntry) {
		for i := range n {
			key := keyOf(fmt.Sprint(i), [16]byte{})
			all = append(all, ScoreEntry{Key: key, Product: "VP.39", Weight: 1.6, Outcome: formula.Finished})
		}
		return all
	}
	m, _ := newEncryptingOffice(t)
	r := testkit.Must(m.read(t.Context(), december))
	next := content{By: "head", Kept: &numbers{Entries: entries(4000)}}
	next.Kind, next.Assessment = confirm, &ScoreAssessment{}
	change := testkit.Must(newStep(sheetID{r.period, "lan"}, r.state("lan").nextPosition(), next))
	testkit.Check(t, storedSteps.Save(t.Context(), m.node, "head", change))
	testkit.Equal(t, "lines", len(m.sheet("lan").Lines), 4000)
	_, err := pack(entries(6000))
	testkit.Refused(t, "more", err, node.Invalid)
}

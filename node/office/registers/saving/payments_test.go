package saving

import (
	"errors"
	"maps"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts/undo"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

// feeRegisters runs a test for each register of the pack that has fees. begin returns two machines with one record of
// 8,000 đồng. It is unpaid, unless its register is a book in which Hoa is paid as she makes the entry.
func feeRegisters(t *testing.T, test func(t *testing.T, c *schema.Collection, begin func() (a, b counter))) {
	for _, c := range testkit.Pack(t).Collections {
		if c.Fee == nil {
			continue
		}
		t.Run(c.ID, func(t *testing.T) {
			test(t, c, func() (a, b counter) {
				a, b = yearsEnd(t)
				if c.ID == a.c.ID {
					return a, b
				}
				said := values{c.Fee.Amount: int64(8000), c.Fee.Paid: a.now(), c.Fee.Officer: clerk.Name}
				for _, f := range c.Fields {
					if f.Required && said[f.Name] == nil && f.Generated == "" {
						said[f.Name] = map[schema.Type]any{schema.Text: "Thử", schema.Code: "Thử", schema.Integer: int64(1)}[f.Type]
					}
				}
				a.c, a.id = c, testkit.Must(a.create(a.as(clerk), c.ID, said)).ID
				b.c, b.id = a.c, a.id
				a.sync(b)
				return a, b
			})
		})
	}
}

// ensurePaid has Hoa take the fee.
func (m counter) ensurePaid() {
	if m.view().Values[m.c.Fee.Paid] == nil {
		m.pay(clerk)
	}
	m.world.Advance(time.Minute)
}

// overwrites returns, by name, what Páo might write that would take Hoa's payment out of her cash.
func (m counter) overwrites() map[string]values {
	fee := m.c.Fee
	all := map[string]values{
		"no fee":         {fee.Amount: int64(0)},
		"a lower fee":    {fee.Amount: int64(5000)},
		"second payment": {fee.Amount: int64(8000), fee.Paid: m.now(), fee.Officer: chairman.Name},
		"another day":    {fee.Paid: m.now() - day.Milliseconds()},
	}
	if fee.Exemption != "" {
		all["exemption"] = values{fee.Exemption: "Hộ nghèo"}
		all["exemption without the payment"] = values{
			fee.Exemption: "Hộ nghèo", fee.Amount: int64(0), fee.Paid: nil, fee.Officer: nil,
		}
	}
	return all
}

func (m counter) importRow(said values) error {
	rows := []engine.Row{{Key: m.id.String(), Values: maps.Clone(said), Overwrite: true}}
	return testkit.Must(m.Upsert(m.t.Context(), chairman.Name, m.c.ID, rows, false))[0].Err
}

// cashOf adds up an officer's entries of the record on 30 December.
func (m counter) cashOf(officer string) (sum int64) {
	for _, p := range m.count(december).Payments {
		if p.Officer == officer && p.ID == m.id.String() {
			sum += p.Amount
		}
	}
	return sum
}

func (m counter) expectKept(what string) {
	m.t.Helper()
	if got := m.cashOf(clerk.Name); got != 8000 {
		m.t.Errorf("%s: Hoa's cash has %d, want 8000", what, got)
	}
}

// expectTold checks that a refusal names Hoa's payment and the refund, and that her cash still has it.
func (m counter) expectTold(what string, err error) {
	m.t.Helper()
	refusal, ok := errors.AsType[*node.Error](err)
	if !ok || !strings.Contains(refusal.Message.VI, "Hoa đã thu 8.000 đ ngày 30/12/2026") ||
		!strings.Contains(strings.ToLower(refusal.Message.EN), "refund") {
		m.t.Errorf("%s: got %v, want a refusal that names the payment and the refund", what, err)
	}
	m.expectKept(what)
}

func TestNoRouteTakesAColleaguesPaymentOutOfTheCash(t *testing.T) {
	feeRegisters(t, func(t *testing.T, c *schema.Collection, begin func() (a, b counter)) {
		a, b := begin()
		opened := a.view()
		a.ensurePaid()
		a.sync(b)
		for _, m := range []counter{a, b} {
			for name, said := range m.overwrites() {
				m.expectTold(name+" in a form", m.change(m.as(chairman), maps.Clone(said)))
				m.expectTold(name+" in an import", m.importRow(said))
				if opened.Version != m.view().Version && name != "another day" {
					_, err := m.edit(m.because(chairman, "Nhầm"), opened, maps.Clone(said))
					m.expectTold(name+" in a form that was open", err)
				}
			}
			m.expectTold("a deletion", m.as(chairman).CheckDeletion(c, m.id))
		}
	})
}

// A batch takes the same steps, through the same Saver.
func TestNoStepTakesAPaymentOutOfTheCash(t *testing.T) {
	feeRegisters(t, func(t *testing.T, c *schema.Collection, begin func() (a, b counter)) {
		for _, move := range c.Moves {
			a, _ := begin()
			a.ensurePaid()
			for name, said := range a.overwrites() {
				if a.step(a.as(chairman), move.ID, said) == nil {
					t.Errorf("the step %s was taken with %s", move.ID, name)
				}
			}
			if a.step(a.as(chairman), move.ID, nil) != nil {
				continue // It needs another status or an answer.
			}
			a.expectKept(move.ID)
			saves := testkit.Must(a.History(t.Context(), c.ID, a.id, "", engine.MaxPage)).Saves
			if undo.Last(c, a.view(), saves) != nil {
				testkit.Check(t, a.takeBack(chairman))
				a.expectKept(move.ID + " taken back")
			}
		}
	})
}

func TestAPaymentOutlastsWhatAnotherMachineWroteMeanwhile(t *testing.T) {
	routes := map[string]func(counter, values) error{
		"a form":    func(m counter, said values) error { return m.change(m.because(chairman, "Quên"), said) },
		"an import": counter.importRow,
	}
	feeRegisters(t, func(t *testing.T, c *schema.Collection, begin func() (a, b counter)) {
		sample, _ := begin()
		if sample.view().Values[c.Fee.Paid] != nil {
			return // No machine has such an entry without its payment.
		}
		for name := range sample.overwrites() {
			for route, write := range routes {
				for _, side := range []string{"0", "1"} {
					a, b := begin()
					what := name + " in " + route + ", side " + side
					a.ensurePaid()
					testkit.Check(t, write(b, b.overwrites()[name]))
					a.sync(b)
					b.expectKept(what)
					if len(b.questions()) != 1 {
						t.Fatalf("%s: got the questions %+v, want one", what, b.questions())
					}
					for over, said := range b.overwrites() {
						if over != "exemption" && over != name { // These repeat what the record has.
							b.expectTold(what+", then "+over+" in an import", b.importRow(said))
							b.expectTold(what+", then "+over+" in a form", b.change(b.as(chairman), said))
						}
					}
					b.choose(side)
					a.sync(b)
					a.expectKept(what + " chosen")
				}
			}
		}
	})
}

func TestAPaymentOutlastsADeletionOnAnotherMachine(t *testing.T) {
	a, b := yearsEnd(t)
	a.pay(clerk)
	b.Write(engine.Change{Collection: b.c.ID, Record: &b.id, Delete: true})
	a.sync(b)
	b.expectTold("confirming the deletion", b.as(chairman).CheckDeletion(b.c, b.id))
}

func TestAColleaguesPaymentIsCorrectedWithAReasonOrRefunded(t *testing.T) {
	feeRegisters(t, func(t *testing.T, c *schema.Collection, begin func() (a, b counter)) {
		a, _ := begin()
		a.ensurePaid()
		testkit.Check(t, a.change(a.because(chairman, "Gõ nhầm"), values{c.Fee.Amount: int64(5000)}))
		testkit.Check(t, a.change(a.as(clerk), values{c.Fee.Amount: int64(4000)})) // Her own cash of today.
		testkit.Check(t, a.refund(4000))
		if c.Fee.Exemption != "" {
			testkit.Check(t, a.change(a.as(chairman), values{c.Fee.Exemption: "Hộ nghèo"}))
		}
		testkit.Check(t, a.as(chairman).CheckDeletion(c, a.id))
		a.expectCash(december, "payment Hoa 8000", "correction Hoa -3000", "correction Hoa -1000", "refund Hoa -4000")
	})
}

func TestAnImportCorrectsAPaymentThatOnlyImportsHaveWritten(t *testing.T) {
	a, _ := yearsEnd(t)
	for _, amount := range []int64{80000, 8000} {
		said := values{"Phi": amount, "NgayThuPhi": a.now(), "NguoiThuPhi": "Hoa"}
		testkit.Check(t, a.importRow(said))
	}
	a.expectKept("after the second import")
}

func TestAFirstPaymentOnAnEarlierDayNeedsAReason(t *testing.T) {
	a, _ := yearsEnd(t)
	paid := values{"Phi": int64(8000), "NgayThuPhi": a.now() - day.Milliseconds(), "NguoiThuPhi": clerk.Name}
	expectError(t, a.change(a.as(clerk), maps.Clone(paid)), ErrNoReason)
	testkit.Check(t, a.change(a.because(clerk, "Quên ghi"), paid))
	if book, _, err := a.FeeBook(a.c, a.id); err != nil || book.Entries[0].Reason != "Quên ghi" {
		t.Errorf("the cash has %+v, %v, want her reason", book.Entries, err)
	}
}

func TestACertificationHasAtLeastOneCopy(t *testing.T) {
	o := newOffice(t)
	v := testkit.Must(o.create(o.as(clerk), "copies", values{"NguoiYeuCau": "Thử", "GiayTo": "Bằng", "SoBan": int64(2)}))
	for _, copies := range []int64{0, -1} {
		corrects := o.as(clerk)
		corrects.Reason = "Nhầm"
		_, err := o.edit(corrects, v, values{"SoBan": copies})
		refusedAt(t, err, "SoBan")
	}
}

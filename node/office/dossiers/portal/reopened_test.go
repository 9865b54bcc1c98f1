package portal_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/office/dossiers/portal"
	"github.com/vungxa/vungxa/node/office/registers/workflow"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

// withPageRules returns a machine that saves as a dossier's page does, so many days after 30 November.
func withPageRules(t *testing.T, days int) *machine {
	m, _, _ := newMachines(t)
	now := m.Desk.Now().AddDate(0, 0, days)
	m.Desk.Now = func() time.Time { return now }
	c, _ := m.Desk.Pack().Collection("dossiers")
	rules := workflow.Office{Engine: m.Node, Whole: m.Node, Desk: m.Desk, Relays: true, Listed: true}
	m.Importer.Save = func(ctx context.Context, v *engine.View, values map[string]any) error {
		values = testkit.Must(m.Desk.Follow(c, v.Values, portal.ValuesToSave(c, v.Values, values)))
		m.Write(testkit.Must(rules.Complete(ctx, c, engine.Change{Collection: c.ID, Record: &v.ID, Values: values}))[0])
		return nil
	}
	return m
}

func (m *machine) setStatus(status string) {
	testkit.Check(m.t, m.Importer.Save(m.t.Context(), m.only(), map[string]any{"TrangThaiHoSo": status}))
}

// tick imports a row, and takes its status and its deadline.
func (m *machine) tick(row string) {
	p, v := m.preview(nil, row), m.only()
	taken := []string{"TrangThaiHoSo", "NgayHenTra"}
	m.apply(p, []portal.Choice{{Row: 2, ID: v.ID.String(), Version: v.Version, Fields: taken}})
	testkit.Equal(m.t, "refused rows", p.Rejected, 0)
}

func TestOnlyALaterEndingClosesADossierThatWasReopenedHere(t *testing.T) {
	for _, days := range []int{0, 2} {
		t.Run(fmt.Sprint(days), func(t *testing.T) {
			m := withPageRules(t, days)
			m.drop(finished)
			m.setStatus("4")
			testkit.Equal(t, "the same list", m.drop(finished), "0 added, 0 updated")
			testkit.Equal(t, "a newer one with the old ending", m.drop(returned), "0 added, 0 updated")
			m.Desk.Now = func() time.Time { return testkit.Start.AddDate(0, 1, 0) }
			m.drop(strings.Replace(finished, "24/11", "03/12", 1))
			v := m.only().Values
			testkit.Equal(t, "the new ending", []any{v["TrangThaiHoSo"], m.shown(v["NgayKetThucXuLy"])},
				"[9 03/12 10:00]")
		})
	}
}

func TestReopeningFromAListKeepsLastMonthsEnding(t *testing.T) {
	m := withPageRules(t, 2)
	m.drop(finished)
	m.tick(mau + "Đang xử lý,18/12/2026")
	v := m.only().Values
	testkit.Equal(t, "the earlier ending, the present one and the deadline",
		[]any{v["CacLanKetThuc"] != nil, v["NgayKetThucXuLy"], m.shown(v["NgayHenTra"])}, "[true <nil> 18/12 23:59]")
}

func TestAListThatEndsAnOfficersWaitGivesItsDeadline(t *testing.T) {
	m := withPageRules(t, 0)
	m.drop(mau + "Đang xử lý,04/12/2026")
	m.setStatus("5")
	m.Desk.Now = func() time.Time { return testkit.Start.AddDate(0, 0, 10) }
	m.tick(mau + "Đang xử lý,18/12/2026")
	v := m.only().Values
	testkit.Equal(t, "deadlines", []any{m.shown(v["NgayHenTra"]), v["HenTraLanDau"]}, "[18/12 23:59 <nil>]")
}

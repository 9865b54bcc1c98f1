package hamletforms

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/part/parttest"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/testkit"
)

// dangerRow is what a test compares of a [HamletDanger].
type dangerRow struct {
	summary string
	waiting bool
}

func (m *machine) reports() *reports.Desk {
	return &reports.Desk{Engine: m.node, Pack: m.Pack, Now: m.Now}
}

func (m *machine) dangersService() *Dangers {
	d := &Dangers{Env: m.Env}
	if m.Scope == officeScope {
		d.Reports = m.reports()
	} else {
		d.Pack = m.Pack().ForProvince
	}
	return d
}

func (m *machine) dangers() []HamletDanger { return testkit.Must(m.dangersService().List()) }

// tellProvince runs the box's loop, and syncs.
func (n *network) tellProvince() {
	testkit.Check(n.t, n.box.dangersService().NoteReported(n.t.Context()))
	n.call(n.box)
}

func (m *machine) wantDangers(when string, want ...dangerRow) {
	m.t.Helper()
	var got []dangerRow
	for _, row := range m.dangers() {
		got = append(got, dangerRow{row.Summary.VI, row.Waiting})
	}
	if !slices.Equal(got, want) {
		m.t.Errorf("%s: the dangers are %+v, want %+v", when, got, want)
	}
}

// settleForm saves what the office has done with a form, and tells the province.
func (n *network) settleForm(id crdt.RecordID, outcome fields.Value) {
	testkit.Must(n.box.node.Save(n.t.Context(), forms.NewSave("Hoa", forms.Update(id, outcome))))
	n.tellProvince()
}

func TestTheProvinceSeesADangerBeforeTheOfficeAndWithoutNames(t *testing.T) {
	n := newNetwork(t)
	send := func(key string, more ...fields.Value) {
		name := answer{Name: "ChuHo", Value: "Lý A Chứ"}
		n.saveAtProvince(forms.Put(key, append(more, forms.Hamlet.Set(naPong), forms.Name.Set(name.Value),
			forms.Answers.Set([]string{name.item()}), forms.Received.Set(n.Now().UnixMilli()))...))
	}
	send("a", forms.Form.Set(DamageForm))
	n.server.wantDangers("after a form without casualties")
	send("b", forms.Missing.Set(1))
	send("c", forms.Missing.Set(1), forms.Injured.Set(3))
	send("d", forms.Danger.Set("landslide"))
	want := dangerRow{"1 đến 2 người mất tích, 0 đến 3 người bị thương, sạt lở", true}
	n.server.wantDangers("while the commune's link is down", want)
	n.box.wantDangers("while its link is down")
	n.call(n.box)
	n.box.wantDangers("after a sync", want)
}

func TestTheHamletWithAMissingPersonComesBeforeNewerDangers(t *testing.T) {
	n := newNetwork(t)
	n.arrived(DamageForm, []answer{{Name: "ChuHo", Value: "Lý A Chứ"}}, forms.Missing.Set(1))
	n.Advance(time.Minute)
	n.arrived(DangerForm, []answer{{Name: DangerKind, Value: "fire"}}, forms.Danger.Set("fire"), forms.Hamlet.Set("khac"))
	n.server.wantDangers("with two hamlets", dangerRow{"1 người mất tích", true}, dangerRow{"cháy", true})
}

func TestADangerStaysUntilItIsEnteredOrReturned(t *testing.T) {
	n := newNetwork(t)
	id := n.arrived(DangerForm, []answer{{Name: DangerKind, Value: "fire"}}, forms.Danger.Set("fire"))
	n.settleForm(id, forms.Returned.Set("duplicate"))
	n.server.wantDangers("after a return")
	n.settleForm(id, forms.Returned.Set(""))
	n.server.wantDangers("after the return is taken back", dangerRow{"cháy", true})
	petition := n.box.node.Create("petitions", values{"NoiDung": "Cháy"})
	n.settleForm(id, forms.Record.Set(petition.String()))
	n.server.wantDangers("after it has become a petition")
}

func TestAnEnteredCasualtyStaysUntilADisasterReportCoversIt(t *testing.T) {
	n, ctx := newNetwork(t), t.Context()
	id := n.arrived(DamageForm, []answer{{Name: "ChuHo", Value: "Lý A Chứ"}}, forms.Missing.Set(1))
	today := n.Now().In(n.box.Pack().Zone()).Format(time.DateOnly)
	entry := n.box.node.Create("damages", values{"ChuHo": "Lý A Chứ", "Ngay": today, "MatTich": int64(1)})
	n.settleForm(id, forms.Record.Set(entry.String()))
	n.server.wantDangers("after the officer has entered it", dangerRow{"1 người mất tích", false})

	desk := n.box.reports()
	report := testkit.Must(desk.BeginDisasterOf(ctx, "Hoa", "", n.Now(), nil))
	testkit.Check(t, desk.Type(ctx, report, testkit.Must(form.Decode("D9=1"))))
	n.tellProvince()
	n.server.wantDangers("while the report is a draft", dangerRow{"1 người mất tích", false})
	testkit.Check(t, desk.Send(ctx, "Hoa", report, testkit.Must(desk.Open(ctx, report, "", 0)).Version, false))
	n.tellProvince()
	n.server.wantDangers("after the report")
	n.box.wantDangers("after the report")

	n.settleForm(id, forms.Record.Set(""))
	other := n.box.node.Create("damages", values{"ChuHo": "Lý A Páo", "Ngay": today, "MatTich": int64(1)})
	n.settleForm(id, forms.Record.Set(other.String()))
	n.server.wantDangers("after it has proved to be a second person", dangerRow{"1 người mất tích", false})
	n.box.node.Edit("damages", other, values{"MatTich": int64(0)})
	n.tellProvince()
	n.server.wantDangers("after that person was found")
}

func TestACasualtyComesBackWhenAMistakeInItsEntryIsUndone(t *testing.T) {
	n := newNetwork(t)
	entry := n.box.entered(n.arrived(DamageForm, answering("ChuHo", "Lý A Chứ", "MatTich", "1"), forms.Missing.Set(1)))
	for name, changes := range map[string][2]engine.Change{
		"a deletion":   {{Delete: true}, {Restore: true}},
		"a correction": {{Values: values{"MatTich": int64(0)}}, {Values: values{"MatTich": int64(1)}}},
	} {
		for i, want := range [][]dangerRow{nil, {{"1 người mất tích", false}}} {
			changes[i].Collection, changes[i].Record = entry.Collection, &entry.ID
			n.box.node.Write(changes[i])
			n.tellProvince()
			n.server.wantDangers(fmt.Sprint("after step ", i+1, " of ", name), want...)
		}
	}
}

func TestACasualtyWhoseFormIsErasedStaysUntilItIsReturned(t *testing.T) {
	n := newNetwork(t)
	id := n.arrived(DamageForm, answering("ChuHo", "Lý A Chứ", "MatTich", "1"), forms.Missing.Set(1))
	testkit.Check(t, n.box.erase(t.Context(), n.box.caller.Officer, "Theo đơn", []crdt.RecordID{id}))
	n.wantErased(id, stateWaiting, true)
	n.server.wantDangers("after the erasure", dangerRow{"1 người mất tích", true})
	testkit.Check(t, n.box.giveFormBack(id))
	n.tellProvince()
	n.server.wantDangers("after its return")
}

func TestAHamletsMarkChangesOnlyWhenAnotherFormArrives(t *testing.T) {
	n := newNetwork(t)
	n.landslide()
	first := n.server.dangers()[0].Mark
	setBack := forms.Received.Set(n.Now().Add(-time.Hour).UnixMilli())
	id := n.arrived(DangerForm, answering(DangerKind, "road"), forms.Danger.Set("road"), setBack)
	second := n.server.dangers()[0].Mark
	if second == first {
		t.Error("a form that arrives after the province's clock was set back would raise no alarm")
	}
	n.settleForm(id, forms.Returned.Set("duplicate"))
	if n.server.dangers()[0].Mark != second {
		t.Error("a return would raise a new alarm")
	}
}

func TestAReportCoversNoDeathThatAnotherMachineHasNotedMeanwhile(t *testing.T) {
	n, ctx := newNetwork(t), t.Context()
	desk := n.box.reports()
	report := testkit.Must(desk.BeginDisasterOf(ctx, "Hoa", "", n.Now(), nil))
	id := n.reported(chu, people{0, 1, 0})
	record := n.box.entered(id)
	n.wantLine("after it is entered", "1 người mất tích", false)

	n.laptop.node.Edit(record.Collection, record.ID, values{"Chet": int64(1), "MatTich": int64(0)})
	n.laptop.runLoops()
	testkit.Check(t, desk.Type(ctx, report, testkit.Must(form.Decode("D9=1"))))
	testkit.Check(t, desk.Send(ctx, "Hoa", report, testkit.Must(desk.Open(ctx, report, "", 0)).Version, false))
	n.box.runLoops()
	n.call(n.laptop, n.box)
	n.server.wantDangers("with both notes", dangerRow{"0 đến 1 người chết, 0 đến 1 người mất tích", false})
	n.wantLine("after they have met", "1 người chết", false)
	if forms.Reported.Get(n.server.form(id)) {
		t.Error("a member of 1.3.0 would take the death for reported")
	}
}

func TestTheProvinceCountsTheFormsThatWaitAtTheOffice(t *testing.T) {
	n := newNetwork(t)
	want := func(count int) {
		t.Helper()
		parttest.WantWaiting(t, n.server.dangersService().Part(), count)
	}
	first, other := n.reported(chu, people{}), n.reported("Hờ A Dơ", people{})
	want(0) // The office hasn't said that it has them.
	n.acknowledge(n.box)
	want(2)
	second := n.reported(chu, people{0, 0, 1}, correcting(first))
	n.acknowledge(n.box)
	want(2)
	n.box.accept(other)
	n.box.accept(second)
	n.call(n.box)
	want(0)
}

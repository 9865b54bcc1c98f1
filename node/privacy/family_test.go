package privacy

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	counts "github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/dump"
	"github.com/vungxa/vungxa/node/office/people/damages"
	"github.com/vungxa/vungxa/node/office/people/duplicates"
	"github.com/vungxa/vungxa/node/office/people/hamletforms"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/office/people/residents"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/records/constraints/closedbooks"
	"github.com/vungxa/vungxa/node/records/constraints/naturalkey"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts/steps"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/figures"
	"github.com/vungxa/vungxa/node/testkit"
)

// The marker stands in all that has to go, and the other word in what has to stay.
const marker, staying = "Quagga", "Okapi"

func (o *office) remove(ref string) {
	r := o.record(ref)
	o.box.Write(engine.Change{Collection: r.c.ID, Record: &r.ID, Delete: true})
}

// decideOnPair saves an officer's decision on two records: the ID of the one that she keeps, or that they differ.
func (o *office) decideOnPair(a, b, decision string) {
	key := naturalkey.PairKey(o.record(a).ID, o.record(b).ID)
	values := map[string]any{
		naturalkey.FieldDecision: decision, naturalkey.FieldPair: key, naturalkey.FieldRemovedIn: o.record(a).c.ID,
	}
	testkit.Must(o.box.Save(o.t.Context(), engine.Save{
		Officer: "Hoa", Class: crdt.ClassRecords, Keeper: naturalkey.Keeper,
		Changes: []engine.Change{{Collection: naturalkey.Decisions, Key: key, Values: values, Anew: true}},
	}))
}

func (o *office) removeAsDuplicate(kept, removed string) {
	o.decideOnPair(kept, removed, o.record(kept).ID.String())
	o.remove(removed)
}

// planter fills an office with records that have a word in every personal place.
type planter struct {
	*office
	province *testkit.Node
	count    int
}

// record saves finished work with a word in its personal texts, in a step's note, and in a present and a removed file.
func (p *planter) record(c *schema.Collection, word string, more map[string]any) string {
	p.count++
	text, values := fmt.Sprint("Lò Thị ", word, " ", p.count), map[string]any{}
	for _, f := range c.PersonalFields() {
		isChecked := slices.ContainsFunc(c.Checks, func(k schema.Check) bool { return slices.Contains(k.Each, f.Name) })
		describes := func(p schema.PersonFields) bool { return f.Name == p.Phone || f.Name == p.Number }
		switch {
		case f.KeptBy != "" || f.Link != nil || f.List != "" || f.Answer || isChecked:
		case slices.ContainsFunc(c.People(), describes) || c.Answers != nil && f.Name == c.Answers.Lines:
		case f.Type == schema.Text || f.Type == schema.Multiline:
			values[f.Name] = text
		case f.Type == schema.List:
			values[f.Name] = []string{text}
		}
	}
	if c.UniqueTitle && values[c.TitleField] == nil {
		values[c.TitleField] = fmt.Sprint("Bản ", p.count)
	}
	maps.Copy(values, finishedWork(c, text))
	maps.Copy(values, more)
	files, keepsFiles := c.Kept(schema.KeeperFiles)
	file := func(name string) string {
		return schema.File{Hash: [32]byte{byte(p.count), name[0]}, Size: 1, Type: "image/png", Name: name + word}.Item()
	}
	if keepsFiles {
		values[files.Name] = []string{file("present"), file("removed")}
	}
	ref := p.add(c.ID, withRequired(p.cfg.Pack(), c, values))
	if keepsFiles {
		p.box.Edit(c.ID, p.office.record(ref).ID, map[string]any{files.Name: []string{file("present")}})
	}
	return ref
}

// finishedWork returns the values of work that Hoa held past its deadline, and then handed over to Lan, who ended it.
func finishedWork(c *schema.Collection, note string) map[string]any {
	values := map[string]any{}
	if c.KPI == nil || len(c.KPI.Closed) == 0 {
		return values
	}
	daysAgo := func(days int) time.Time { return testkit.Start.AddDate(0, 0, -days) }
	dates := map[string]time.Time{c.KPI.Received: daysAgo(9), c.KPI.Due: daysAgo(7), c.KPI.Resolved: daysAgo(1)}
	for name, at := range dates {
		if f, ok := c.Field(name); ok && f.Type == schema.Date {
			values[name] = at.Format(time.DateOnly)
		} else if ok {
			values[name] = at.UnixMilli()
		}
	}
	values[c.StatusField] = c.KPI.Closed[0]
	if f, ok := c.Kept(schema.KeeperSteps); ok && c.AssignedField != "" {
		handover := steps.Step{N: 1, AtMS: daysAgo(3).UnixMilli(), Officer: "Páo", From: "hoa", To: "lan", Note: note}
		values[f.Name], values[c.AssignedField] = []string{asJSON(handover)}, "lan"
	}
	return values
}

// family saves a record with a relative of every kind that the pack allows it.
func (p *planter) family(c *schema.Collection) string {
	ref := p.record(c, marker, nil)
	duplicate := p.record(c, marker, nil)
	p.derive(ref, 2)
	p.derive(duplicate, 1)
	p.removeAsDuplicate(ref, duplicate)
	if c.Book != nil {
		p.decide(closedbooks.Unlock, ref, "Sửa cho bà "+marker)
		p.decide(closedbooks.Unlock, duplicate, "Sửa cho bà "+marker)
	}
	if r := p.office.record(ref); c.Book != nil && len(c.People()) > 0 {
		p.decide(closedbooks.Reopen, ref, "Ghi sót "+r.text(c.People()[0].Name))
	}
	form := p.office.record(p.hamletForm(p.province, fmt.Sprint(marker, p.count)))
	testkit.Must(p.box.Save(p.t.Context(), engine.Save{Keeper: "hamletforms", Class: crdt.ClassRecords,
		Changes: []engine.Change{{
			Collection: hamletforms.Collection, Record: &form.ID,
			Values: map[string]any{"BanGhi": p.office.record(ref).ID.String()},
		}}}))
	return ref
}

// derive makes a record from another by every link. Above the last level it makes two, and deletes one.
func (p *planter) derive(ref string, levels int) {
	origin := p.office.record(ref)
	for _, link := range p.cfg.Pack().LinksTo(origin.c.ID) {
		for i := 0; i < levels && !origin.c.Privacy.Reusable; i++ {
			made := p.record(link.Collection, marker, map[string]any{link.Field.Name: origin.ID.String()})
			if i > 0 {
				p.derive(made, levels-1)
				p.remove(made)
			}
		}
	}
}

// dumped returns all that the command "dump" gives of a machine: its records, and its logs' entries.
func (o *office) dumped() string {
	var text strings.Builder
	tell := func(v any) error { _, err := text.WriteString(asJSON(v) + "\n"); return err }
	skip := func(err error) { o.t.Error(err) }
	ctx, pack := o.t.Context(), o.cfg.Pack()
	check(o.t, dump.Records(ctx, o.box.Store, pack, "", func(r dump.Record) error { return tell(r) }, skip))
	check(o.t, dump.Entries(ctx, o.box.Store, pack, func(e dump.Entry) error { return tell(e) }, skip))
	return text.String()
}

func (o *office) wantNowhere(word string) {
	o.t.Helper()
	for line := range strings.Lines(o.dumped()) {
		if at := strings.Index(line, word); at >= 0 {
			o.t.Errorf("the dump has %s: %.120s … %.80s", word, line, line[max(0, at-60):])
		}
	}
}

func (o *office) desk() *reports.Desk {
	return &reports.Desk{Engine: o.box, Pack: o.cfg.Pack, Now: o.Now, Office: "Xã Thử"}
}

// numbers returns every figure of the pack, whole and split by every dimension, and every cell of every report.
func (o *office) numbers(desk *reports.Desk) map[string]string {
	all, ctx, today := map[string]string{}, o.t.Context(), counts.DayOf(testkit.Start)
	for _, figure := range o.cfg.Pack().Figures {
		for _, days := range []counts.Range{{From: today - 30, To: today}, {From: today - 30, To: today - 5}} {
			name, query := fmt.Sprint(figure.ID, " ", days), figures.Query{Range: days}
			all[name] = fmt.Sprint(testkit.Must(o.box.Figures().Values(ctx, query, figure.ID)))
			for _, query.By = range counts.Dimensions {
				all[name+" by "+query.By] = fmt.Sprint(testkit.Must(o.box.Figures().Split(ctx, query, figure.ID)))
			}
		}
	}
	for _, report := range testkit.Must(desk.List()) {
		for _, block := range testkit.Must(desk.Open(ctx, report.ID, "", 0)).Blocks {
			for _, row := range block.Rows {
				for _, cell := range row.Cells {
					all[report.Title+" "+cell.Ref] = asJSON(cell)
				}
			}
		}
	}
	for _, hamlet := range o.box.All("hamlets") {
		all[fmt.Sprint("people of ", hamlet.Values["Ten"])] = fmt.Sprint(hamlet.Values["SoHo"], hamlet.Values["SoKhau"])
	}
	return all
}

// countResidents has the hamlets' numbers written, as the office's main machine does.
func (o *office) countResidents() {
	check(o.t, residents.New(residents.Config{Env: o.cfg.Env, Merges: o.cfg.Merges}).Count(o.t.Context()))
}

// plantResidents saves a head who lives alone and is listed twice, and a former head whose son has the household now.
func (p *planter) plantResidents() (refs []string) {
	p.add("hamlets", map[string]any{"Ten": "Nà Pò"})
	resident := func(name string, home households.ID) (string, households.ID) {
		return p.copied(households.Residents, households.Resident{
			Name: name, Household: home, Hamlet: "Nà Pò", Status: households.Present, Copy: households.ID{1},
		})
	}
	alone, home := p.copied(households.Households, households.Household{Head: "Vi Thị " + marker})
	head, kept := resident("Vi Thị "+marker, home)
	_, twice := resident("Vi Thi "+marker, home)
	check(p.t, p.cfg.Merges.Merge(p.t.Context(), admin, duplicates.Resident(kept), duplicates.Resident(twice)))

	_, home = p.copied(households.Households, households.Household{Head: "Vi Văn " + marker})
	former, _ := resident("Vi Văn "+marker, home)
	resident("Vi Văn "+staying, home)
	p.box.Edit(households.Households, home, map[string]any{"ChuHo": "Vi Văn " + staying})
	p.countResidents()
	return []string{alone, head, former}
}

func TestAnErasureReachesEveryFamilyOnEveryMachineAndChangesNoNumber(t *testing.T) {
	box, ctx := newOffice(t), t.Context()
	box.cfg.Merges = duplicates.New(box.box.Engine, box.cfg.Pack)
	pc, province := box.on(box.Laptop("00001")), box.on(box.Province("00001"))
	desks := map[*office]*reports.Desk{box: box.desk(), pc: pc.desk(), province: province.desk()}
	desks[province].SaveIn = province.box.SaveIn
	settle := func() {
		for range 2 {
			for _, o := range []*office{box, pc} {
				o.meet(province)
				testkit.Must(desks[o].Recount(ctx))
			}
			box.countResidents()
			box.Advance(10 * time.Minute)
		}
		box.meet(province)
		pc.meet(province)
	}

	p := &planter{office: box, province: province.box}
	refs := p.plantResidents()
	for _, c := range box.cfg.Pack().Collections {
		if len(c.PersonalFields()) > 0 && c.Privacy.Keep != schema.KeepForever && c.WrittenBy(schema.FromOffice) {
			refs = append(refs, p.family(c))
			p.record(c, staying, nil)
		}
	}
	storm := testkit.Must(desks[box].BeginDisasterOf(ctx, "Hoa", "", box.Now(), nil))
	dead := map[string]any{"ChuHo": "Lò Văn " + marker, "Ngay": testkit.Start.Format(time.DateOnly), "Chet": int64(1)}
	refs = append(refs, box.add(damages.Collection, dead), pc.add(damages.Collection, dead))
	testkit.Must(desks[province].Request(ctx, "Lan", reports.Order{
		Template: testkit.Must(stock.Monthly(testkit.Start.Year(), testkit.Start.Month())), Title: "Tháng",
		From: testkit.Start.AddDate(0, 0, -20).Format(time.DateOnly), To: testkit.Start.Format(time.DateOnly),
		Due: box.Now().AddDate(0, 0, 3), Communes: []crdt.Scope{box.cfg.OfficeScope},
	}))
	settle()
	check(t, desks[box].Type(ctx, storm, nil))
	check(t, desks[box].Send(ctx, "Hoa", storm, testkit.Must(desks[box].Open(ctx, storm, "", 0)).Version, false))
	settle()
	before := map[*office]map[string]string{}
	for o, desk := range desks {
		if before[o] = o.numbers(desk); !strings.Contains(o.dumped(), marker) {
			t.Fatal("a machine lacks the marker before the erasure")
		}
	}
	title := testkit.Must(desks[province].Open(ctx, storm, "", 0)).Report.Title
	if cell := before[province][title+" D8"]; !strings.Contains(cell, `"text":"1"`) {
		t.Fatalf("before the erasure the province has %s, want one dead", cell)
	}
	if got := before[box]["people of Nà Pò"]; got != "2 3" {
		t.Fatalf("before the erasure the hamlet has %s households and people, want 2 3", got)
	}
	stays := strings.Count(box.dumped(), staying)

	check(t, box.erase("theo đơn", refs...))
	settle()
	for o, desk := range desks {
		o.wantNowhere(marker)
		after := o.numbers(desk)
		for _, name := range slices.Sorted(maps.Keys(before[o])) {
			if after[name] != before[o][name] {
				t.Errorf("%s was %s, and is %s", name, before[o][name], after[name])
			}
		}
	}
	if got := strings.Count(box.dumped(), staying); got != stays {
		t.Errorf("other people are named %d times, and were %d times", got, stays)
	}
	box.wantMissed(0)
	pc.wantMissed(0)
}

// eraseAlone erases a record and none of its family, as an earlier release or a machine that lacks it does.
func (o *office) eraseAlone(ref string) {
	request := erasures.Request{Officer: admin.ID, Targets: []erasures.Target{o.record(ref).target()}}
	testkit.Must(o.cfg.Erasures.Order(o.t.Context(), request))
}

func TestAnEarlierOrderIsIncompleteUntilAPersonErasesItsDeletedDuplicate(t *testing.T) {
	o := newOffice(t)
	values := map[string]any{"NoiDung": marker, "TrangThai": "resolved"}
	kept, open := o.add("petitions", values), o.add("petitions", map[string]any{"NoiDung": marker})
	o.removeAsDuplicate(kept, open)
	o.eraseAlone(kept)
	o.box.Restart()
	o.reopen(o.cfg.Pack())
	check(t, o.cfg.Erasures.Apply(t.Context()))
	o.wantMissed(1, open)
	if o.record(open).text("NoiDung") != marker {
		t.Error("the duplicate was erased without an order")
	}
	check(t, o.erase("theo đơn", kept))
	o.wantMissed(0)
	o.wantNowhere(marker)
}

func TestADuplicateThatWasConfirmedMeanwhileReopensAnErasure(t *testing.T) {
	o := newOffice(t)
	kept, duplicate := o.dossier(name), o.dossier(marker)
	pc := o.on(o.Laptop("00001"))
	pc.removeAsDuplicate(kept, duplicate)
	check(t, o.erase("theo đơn", kept))
	o.wantMissed(0)
	o.meet(pc)
	o.wantMissed(1, duplicate)
}

func TestAPairThatAnybodyCallsDifferentIsNoFamily(t *testing.T) {
	o := newOffice(t)
	hers, other := o.dossier(name), o.dossier(staying)
	pc := o.on(o.Laptop("00001"))
	pc.decideOnPair(hers, other, naturalkey.Different)
	o.Advance(time.Minute)
	o.removeAsDuplicate(hers, other)
	o.meet(pc)
	if plan := testkit.Must(o.Plan(t.Context(), []string{hers})); len(plan.Records) != 1 {
		t.Errorf("the plan has %+v, want only her own dossier", plan.Records)
	}
}

func TestADeletedDuplicateOfAnOpenComplaintIsNotErased(t *testing.T) {
	o := newOffice(t)
	values := map[string]any{"NoiDung": marker}
	kept, removed := o.add("petitions", values), o.add("petitions", values)
	o.removeAsDuplicate(kept, removed)
	refused(t, "erasing the deleted one", o.erase("theo đơn", removed), node.Conflict)
}

func TestAReasonForReopeningThatNobodyHasComparedReopensAnErasure(t *testing.T) {
	for choice, left := range []string{"", "Ghi sót " + name} {
		o := newSerialOffice(t)
		hers := o.dossier(name)
		o.decide(closedbooks.Reopen, hers, "Sót")
		pc := o.on(o.Laptop("00001"))
		late := pc.decide(closedbooks.Reopen, hers, "Ghi sót "+name)
		check(t, o.erase("theo đơn", hers))
		o.wantMissed(0)
		o.meet(pc)
		o.wantMissed(1) // The button that erases the rest leaves it out until somebody has read it.
		if o.answer(choice); choice == 0 {
			o.wantMissed(0, late)
			check(t, o.erase("theo đơn", late))
		}
		check(t, o.cfg.Erasures.Purge(t.Context()))
		o.decide(closedbooks.Reopen, hers, "Sau khi đã xóa")
		o.wantMissed(0)
		if got := o.record(late).bookEvent().Reason; got != left {
			t.Errorf("after choice %d the reason is %q, want %q", choice, got, left)
		}
	}
}

func TestAFormerHeadOfAHamletIsOfferedAndErasedWithoutThePresentOne(t *testing.T) {
	o := newOffice(t)
	hamlet := o.add("hamlets", map[string]any{"Ten": "Bản Mới", "TruongThon": name, "SoDienThoai": "0912345678"})
	o.box.Edit("hamlets", o.record(hamlet).ID, map[string]any{"TruongThon": staying, "SoDienThoai": "0900000001"})
	hers, former := o.dossier(name), hamlet+formerSuffix
	extract := asJSON(testkit.Must(o.Extract(t.Context(), hers, []string{former}, seesAll)))
	if !strings.Contains(extract, name) || strings.Contains(extract, staying) || strings.Contains(extract, "0900") {
		t.Errorf("her extract is %s, want her name and nothing of her successor", extract)
	}
	check(t, o.PassOn(t.Context(), admin, hers, []string{hers, former}, seesAll))
	check(t, o.erase("theo đơn", hers, former))
	o.wantNowhere(name)
	o.wantNowhere("0912345678")
	if r := o.record(hamlet); r.text("TruongThon") != staying || r.text("SoDienThoai") != "0900000001" {
		t.Errorf("the hamlet has %v, want its present head", r.Values)
	}
	if left := testkit.Must(o.Requests()); len(left) > 0 {
		t.Errorf("the request still has %+v", left)
	}
	refused(t, "erasing it again", o.erase("theo đơn", former), node.Conflict)
}

func TestAMachineThatKnowsOfASecondEntryKeepsItsHouseholdAsOne(t *testing.T) {
	o := newOffice(t)
	values := map[string]any{"ChuHo": name, "Ngay": "2026-07-20", "Chet": int64(1)}
	first := o.add(damages.Collection, values)
	pc := o.on(o.Laptop("00001"))
	pc.add(damages.Collection, values)
	check(t, o.erase("theo đơn", first))
	o.meet(pc)
	o.meet(pc)
	for _, machine := range []*office{o, pc} {
		list := testkit.Must(damages.Around(t.Context(), machine.box, o.cfg.Pack(), o.record(first).ID))
		if dead := list.Totals()["D8"].Span; dead != damages.Exact(1) {
			t.Errorf("the list has %v dead, want 1", dead)
		}
	}
}

func TestADuplicateHamletWithoutAHeadLeavesNoOrderIncomplete(t *testing.T) {
	o := newOffice(t)
	kept := o.add("hamlets", map[string]any{"Ten": "Bản Mới", "TruongThon": name})
	o.removeAsDuplicate(kept, o.add("hamlets", map[string]any{"Ten": "Ban Moi 2"}))
	check(t, o.erase("theo đơn", kept))
	o.wantMissed(0)
}

func (o *office) restore(ref string) {
	r := o.record(ref)
	o.box.Write(engine.Change{Collection: r.c.ID, Record: &r.ID, Restore: true})
}

func (o *office) wantPlanned(chosen string, others ...string) {
	o.t.Helper()
	var got []string
	for _, r := range testkit.Must(o.Plan(o.t.Context(), []string{chosen})).Records {
		got = append(got, r.Ref)
	}
	if want := append([]string{chosen}, others...); !slices.Equal(got, want) {
		o.t.Errorf("the plan has %v, want %v", got, want)
	}
}

func TestRestoringAnotherCitizensRecordTakesTheDecisionBack(t *testing.T) {
	o := newOffice(t)
	hers, other := o.dossier(name), o.dossier(staying)
	o.removeAsDuplicate(hers, other)
	o.wantPlanned(hers, other)
	o.restore(other)
	o.wantPlanned(hers)
	o.wantPlanned(other)
	o.remove(other) // An ordinary deletion confirms nothing.
	o.wantPlanned(hers)
	o.wantPlanned(other)
	check(t, o.erase("theo đơn", hers))
	o.wantMissed(0)
}

func TestADecisionThatIsMadeAgainHoldsAfterARestore(t *testing.T) {
	o := newOffice(t)
	hers, misspelt := o.dossier(name), o.dossier(marker)
	o.removeAsDuplicate(hers, misspelt)
	o.restore(misspelt)
	kept, removed := o.record(hers), o.record(misspelt)
	testkit.Must(o.box.Save(t.Context(), engine.Save{
		Officer: "Hoa", Class: crdt.ClassRecords, Keeper: naturalkey.Keeper, Changes: []engine.Change{{
			Collection: naturalkey.Decisions, Key: naturalkey.PairKey(kept.ID, removed.ID), Anew: true,
			Values: map[string]any{naturalkey.FieldDecision: kept.ID.String()},
		}, {Collection: removed.c.ID, Record: &removed.ID, Delete: true}},
	}))
	o.wantPlanned(hers, misspelt)
}

func TestARestoredDuplicateStaysInTheFamilyWhileItNamesHer(t *testing.T) {
	o := newOffice(t)
	hers, twice := o.dossier(name), o.dossier(name)
	o.removeAsDuplicate(hers, twice)
	o.restore(twice)
	o.wantPlanned(hers, twice)
}

func TestErasingADuplicateHamletLeavesTheKeptOnesOtherHead(t *testing.T) {
	o := newOffice(t)
	kept := o.add("hamlets", map[string]any{"Ten": "Bản Mới", "TruongThon": staying})
	removed := o.add("hamlets", map[string]any{"Ten": "Ban Moi 2", "TruongThon": name})
	o.removeAsDuplicate(kept, removed)
	o.wantPlanned(removed)
	o.box.Edit("hamlets", o.record(kept).ID, map[string]any{"TruongThon": name})
	o.wantPlanned(removed, kept)
	o.box.Edit("hamlets", o.record(kept).ID, map[string]any{"TruongThon": staying})
	check(t, o.erase("theo đơn", removed))
	o.wantMissed(0)
}

// twoRows saves a resident twice, and returns a function that merges the rows on a machine.
func (o *office) twoRows() (first, second string, merge func(on *office)) {
	o.cfg.Merges = duplicates.New(o.box.Engine, o.cfg.Pack)
	first, a := o.copied(households.Residents, households.Resident{Name: "Vi Thị " + marker})
	second, b := o.copied(households.Residents, households.Resident{Name: "Vi Thi " + marker})
	return first, second, func(on *office) {
		merges := duplicates.New(on.box.Engine, on.cfg.Pack)
		check(o.t, merges.Merge(o.t.Context(), admin, duplicates.Resident(a), duplicates.Resident(b)))
	}
}

func TestAnEarlierOrderIsIncompleteWhileAMergedRowIsLeft(t *testing.T) {
	o := newOffice(t)
	first, second, merge := o.twoRows()
	merge(o)
	o.eraseAlone(first)
	o.wantMissed(1, second)
	check(t, o.erase("theo đơn", first))
	o.wantMissed(0)
	o.wantNowhere(marker)
}

func TestAMergeThatArrivesAfterTheOrderReopensIt(t *testing.T) {
	o := newOffice(t)
	first, second, merge := o.twoRows()
	pc := o.on(o.Laptop("00001"))
	merge(pc)
	check(t, o.erase("theo đơn", first))
	o.wantMissed(0)
	o.meet(pc)
	o.wantMissed(1, second)
}

func TestAMergeInDoubtIsNoFamilyOnceTheNumberIsErased(t *testing.T) {
	o := newOffice(t)
	first, second, merge := o.twoRows()
	merge(o)
	for ref, number := range map[string]string{first: "004151000001", second: "004151000002"} {
		o.box.Edit(households.Residents, o.record(ref).ID, map[string]any{"SoDinhDanh": number})
	}
	o.wantPlanned(first)
	check(t, o.erase("theo đơn", first))
	o.wantMissed(0)
}

func TestWhatAnErasureKeepsPutsNoDeletionInDoubt(t *testing.T) {
	o := newOffice(t)
	values := map[string]any{"ChuHo": name, "Ngay": "2026-07-20", "Chet": int64(1)}
	first, second := o.add(damages.Collection, values), o.add(damages.Collection, values)
	tasks, _ := o.cfg.Pack().Collection("tasks")
	task := o.add(tasks.ID, withRequired(o.cfg.Pack(), tasks, finishedWork(tasks, marker)))
	pc := o.on(o.Laptop("00001"))
	pc.remove(second)
	pc.remove(task)
	check(t, o.erase("theo đơn", first, task))
	o.meet(pc)
	o.meet(pc)
	for _, machine := range []*office{o, pc} {
		for _, r := range []record{o.record(second), o.record(task)} {
			if testkit.Must(machine.box.DeletedRecord(t.Context(), r.c.ID, r.ID)).Edited {
				t.Errorf("the deleted one of %s counts as edited", r.c.ID)
			}
		}
	}
}

func TestErasingAFaultyValueChangesNoFigure(t *testing.T) {
	o := newOffice(t)
	hers := o.dossier(name, "SoDienThoai", "12", "MaDoiTuong", "123")
	flags := func() int { return len(testkit.Must(o.box.Get(t.Context(), "dossiers", o.record(hers).ID)).Flags) }
	before, flagged := o.numbers(o.desk()), flags()
	check(t, o.erase("theo đơn", hers))
	if flagged == 0 || flags() != flagged {
		t.Errorf("it had %d warnings, and has %d", flagged, flags())
	}
	for name, after := range o.numbers(o.desk()) {
		if after != before[name] {
			t.Errorf("%s was %s, and is %s", name, before[name], after)
		}
	}
}

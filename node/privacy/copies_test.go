package privacy

import (
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

const portalCode = "H04.1-261123-0001"

// listed imports a dossier under the portal's code.
func (o *office) listed(code, applicant, procedure string) string {
	values := map[string]any{
		"MaHoSo": code, "ChuHoSo": applicant, "MaTTHC": procedure, "NgayTiepNhan": o.Now().UnixMilli(),
	}
	testkit.Must(o.box.Upsert(o.t.Context(), "Lan", "dossiers", []engine.Row{{Key: code, Values: values}}, false))
	for _, r := range o.box.All("dossiers") {
		if r.Values["MaHoSo"] == code {
			return "dossiers/" + r.ID.String()
		}
	}
	o.t.Fatalf("%s wasn't imported", code)
	return ""
}

func TestACitizensRequestOffersTheImportedCopyOfHerDossier(t *testing.T) {
	o := newOffice(t)
	o.listed(portalCode, name, "1.001193")
	equal(t, "her records", len(testkit.Must(o.Holdings(t.Context(), o.dossier(name), seesAll))), 2)
}

func TestAnErasureAsksAboutACopyThatWasImportedMeanwhile(t *testing.T) {
	box := newOffice(t)
	laptop := box.on(box.Laptop("00001"))
	check(t, box.erase("theo đơn", box.dossier(name, "MaTrenCong", portalCode)))
	box.wantMissed(0)
	copied := laptop.listed(portalCode, name, "1.001193")
	laptop.listed("H04.1-261123-0002", "Vi Thị Khác", "1.000894")
	laptop.dossier("Vi Thị Khác")
	box.meet(laptop)
	laptop.wantMissed(1)
	box.wantMissed(1)
	box.answer(0)
	box.wantMissed(0, copied)
	check(t, box.erase("theo đơn", copied))
	box.meet(laptop)
	laptop.wantMissed(0)
	query := engine.Query{Collection: "dossiers", Text: name, Limit: 1}
	equal(t, "her name is found", testkit.Must(laptop.box.Search(t.Context(), query)).Total, 0)
}

func TestAnotherCitizensImportedDossierCanBeKeptAfterAnErasure(t *testing.T) {
	o := newOffice(t)
	laptop := o.on(o.Laptop("00001"))
	check(t, o.erase("theo đơn", o.dossier(name, "MaTrenCong", portalCode)))
	laptop.listed(portalCode, "Vi Thị Khác", "1.001193")
	o.meet(laptop)
	o.answer(1)
	o.wantMissed(0)
	equal(t, "requests", len(testkit.Must(o.Requests())), 0)
}

func TestAnErasedDossierLeadsToNoOtherUntilItHasItsCode(t *testing.T) {
	o := newOffice(t)
	laptop := o.on(o.Laptop("00001"))
	ref := o.dossier(name)
	check(t, o.erase("theo đơn", ref))
	o.listed("H04.1-261123-0002", "Vi Thị Khác", "1.001193")
	o.wantMissed(0)
	o.box.Edit("dossiers", o.record(ref).ID, map[string]any{"MaTrenCong": portalCode})
	laptop.listed(portalCode, name, "1.001193")
	o.meet(laptop)
	o.wantMissed(1)
}

func TestAnErasureAsksAboutADeletedCopy(t *testing.T) {
	o := newOffice(t)
	laptop := o.on(o.Laptop("00001"))
	check(t, o.erase("theo đơn", o.dossier(name, "MaTrenCong", portalCode)))
	id := laptop.record(laptop.listed(portalCode, name, "1.001193")).ID
	laptop.box.Write(engine.Change{Collection: "dossiers", Record: &id, Delete: true})
	o.meet(laptop)
	o.wantMissed(1)
}

func TestAnErasureWithoutAPortalCodeReadsNoOtherDossier(t *testing.T) {
	o := newSerialOffice(t)
	check(t, o.erase("theo đơn", o.dossier(name)))
	allocations := func() float64 {
		return testing.AllocsPerRun(3, func() {
			clear(o.cache.revisions)
			testkit.Must(o.missed())
		})
	}
	const others = 100
	before := allocations()
	for range others {
		o.dossier("Vi Thị Khác")
	}
	if more := allocations() - before; more >= others {
		t.Errorf("%d other dossiers cost %.0f allocations", others, more)
	}
}

// staying returns the records that a preview lists as not to be erased.
func (o *office) staying(chosen ...string) (refs []string) {
	for _, r := range testkit.Must(o.Plan(o.t.Context(), chosen)).Refused {
		refs = append(refs, r.Ref)
	}
	return refs
}

func TestAPreviewPointsOutAPossibleCopyAndTheOrderLeavesIt(t *testing.T) {
	o := newOffice(t)
	received := o.dossier(name)
	early := o.dossier(name, "NgayTiepNhan", o.Now().AddDate(0, 0, -31).UnixMilli())
	copied := o.listed(portalCode, "LO THI MAU", "1.001193")
	o.listed("H04.1-261123-0002", "Vi Thị Khác", "1.001193")
	o.listed("H04.1-261123-0003", name, "1.000894")
	equal(t, "beside the reception", o.staying(received), []string{copied})
	equal(t, "beside the copy", o.staying(copied), []string{received})
	equal(t, "beside both", o.staying(received, copied), "[]")
	equal(t, "beside a reception 31 days before", o.staying(early), "[]")
	shown := asJSON(testkit.Must(o.Plan(t.Context(), []string{received})))
	equal(t, "the preview names her", strings.Contains(shown, name) || strings.Contains(shown, "THI MAU"), false)

	o.box.Write(engine.Change{Collection: "dossiers", Record: new(o.record(copied).ID), Delete: true})
	equal(t, "once the copy is deleted", o.staying(received), []string{copied})
	check(t, o.erase("theo đơn", received))
	equal(t, "erased", []bool{o.record(received).erased(), o.record(copied).erased()}, "[true false]")
	equal(t, "found by its number", testkit.Must(o.Find(t.Context(), portalCode))[0].Ref, copied)
}

func TestACopyThatArrivesAfterThePreviewStopsTheOrder(t *testing.T) {
	o := newOffice(t)
	laptop := o.on(o.Laptop("00001"))
	refs := []string{o.dossier(name)}
	laptop.listed(portalCode, name, "1.001193")
	plan := testkit.Must(o.Plan(t.Context(), refs))
	o.meet(laptop)
	_, err := o.Order(t.Context(), admin, refs, plan.Mark, "theo đơn")
	refused(t, "the outdated preview", err, node.Conflict)
}

func TestAnErasureWithoutAPortalCodeAsksOnlyAboutRowsThatNobodyHasCompared(t *testing.T) {
	box := newOffice(t)
	laptop := box.on(box.Laptop("00001"))
	laptop.listed("H04.1-261123-0002", "Vi Thị Đã So", "1.001193")
	box.meet(laptop)
	before := laptop.listed(portalCode, name, "1.001193")
	check(t, box.erase("theo đơn", box.dossier(name)))
	after := laptop.listed("H04.1-261123-0003", "Vi Thị Khác", "1.001193")
	laptop.listed("H04.1-261123-0004", name, "1.000894")
	box.meet(laptop)
	check(t, laptop.cfg.Erasures.Purge(t.Context()))
	laptop.listed("H04.1-261123-0005", "Vi Thị Đến Sau", "1.001193") // The importer has asked about this one.
	box.meet(laptop)

	for _, o := range []*office{box, laptop} {
		var asked []string
		for _, question := range o.questions() {
			asked = append(asked, "dossiers/"+question.Records[0].ID.String())
		}
		equal(t, "asked about", asked, slices.Sorted(slices.Values([]string{before, after})))
	}
	box.wantMissed(2)
	for range 2 {
		if box.questions()[0].Records[0].ID == box.record(before).ID {
			box.answer(0)
		} else {
			box.answer(1)
		}
	}
	box.wantMissed(0, before)
	check(t, box.erase("theo đơn", before))
	box.meet(laptop)
	laptop.wantMissed(0)
	equal(t, "requests", len(testkit.Must(box.Requests())), 0)
	equal(t, "erased", []bool{laptop.record(before).erased(), laptop.record(after).erased()}, "[true false]")
}

package privacy

import (
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/people/duplicates"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

func (o *office) copied(collection string, r households.Record) (ref string, id households.ID) {
	id = testkit.Must(households.Save(o.t.Context(), o.box, o.cfg.Pack(), "nhung", households.Create("", r)))[0]
	return collection + "/" + id.String(), id
}

// head saves a household with its head, whose name all heads share.
func (o *office) head(number string) (household, resident string, home, id households.ID) {
	household, home = o.copied(households.Households, households.Household{Head: name})
	resident, id = o.copied(households.Residents, households.Resident{
		Name: name, Number: number, Household: home, Relation: households.RelationHead,
	})
	return household, resident, home, id
}

func TestAResidentsFileAndErasureCoverHerAndNobodyElse(t *testing.T) {
	o := newOffice(t)
	household, resident, home, her := o.head(number)
	_, _, _, namesake := o.head("004190000002")
	son, _ := o.copied(households.Residents, households.Resident{Name: "Lò Văn Con", Household: home})
	o.copied(households.Reviews, households.Review{Household: home, Year: 2026, Class: households.NearPoor})
	row := func(name string, confirmed households.ID) string {
		ref, _ := o.copied(households.Payments, households.Payment{Name: name, Kind: households.Pension, Resident: confirmed})
		return ref
	}
	confirmed, unconfirmed := row("Lò Mẫu", her), row(name, households.ID{})
	row(name, namesake)

	matches := map[string]string{}
	for _, c := range testkit.Must(o.Holdings(t.Context(), resident, seesAll)) {
		matches[c.Ref] = c.Match
	}
	equal(t, "her records", matches, map[string]string{
		resident: matchSame, household: matchSame, confirmed: matchSame, unconfirmed: matchNamesake,
	})
	file := asJSON(testkit.Must(o.Extract(t.Context(), resident, []string{resident, household}, seesAll)))
	equal(t, "her file has the class", strings.Contains(file, "2026: Hộ cận nghèo"), true)
	equal(t, "her file names her son", strings.Contains(file, "Văn Con"), false)

	sure, _, err := o.findAll(t.Context(), []string{number})
	check(t, err)
	check(t, o.erase("theo đơn", sure...))
	for _, ref := range []string{resident, household, confirmed} {
		equal(t, "her name in "+ref, strings.Contains(asJSON(o.record(ref).Values), "Mẫu"), false)
	}
	equal(t, "her son", o.record(son).text("HoTen"), "Lò Văn Con")
}

func TestAResidentsFileAndErasureCoverHerTelephoneAndEthnicity(t *testing.T) {
	o := newOffice(t)
	her, _ := o.copied(households.Residents, households.Resident{
		Name: name, Number: number, Phone: "0900000001", Ethnicity: "07",
	})
	file := asJSON(testkit.Must(o.Extract(t.Context(), her, []string{her}, seesAll)))
	equal(t, "her file has both", strings.Contains(file, "0900000001") && strings.Contains(file, "Nùng"), true)
	sure, _, err := o.findAll(t.Context(), []string{number})
	check(t, err)
	check(t, o.erase("theo đơn", sure...))
	equal(t, "what is left", o.record(her).text("SoDienThoai")+o.record(her).text("DanToc"), "")
}

func TestAResidentWithoutANumberIsSureOfHerOwnHousehold(t *testing.T) {
	o := newOffice(t)
	household, resident, _, _ := o.head("")
	o.head("")
	var sure []string
	for _, c := range testkit.Must(o.Holdings(t.Context(), resident, seesAll)) {
		if c.Sure {
			sure = append(sure, c.Ref)
		}
	}
	slices.Sort(sure)
	equal(t, "the sure records", sure, []string{household, resident})
}

func TestAnOfficerWithoutTheRightGivesNoIncompleteFile(t *testing.T) {
	o := newOffice(t)
	o.head(number)
	_, err := o.Holdings(t.Context(), o.dossier(name, "MaDoiTuong", number),
		func(r record) bool { return !r.c.Confidential })
	refused(t, "the request", err, node.Forbidden)
	equal(t, "it names the right", strings.Contains(node.Reason(err).VI, "xem hộ dân"), true)
}

func TestAProvinceCountsTheResidentsThatALostMachineHeld(t *testing.T) {
	o := newOffice(t)
	o.head(number)
	pack := o.cfg.Pack().ForProvince()
	o.Pack = pack
	province := o.Province("00001")
	o.Sync(o.box, province)
	cfg := o.cfg
	cfg.Unfiltered, cfg.OfficeScope, cfg.Pack = province.Engine, "", func() *schema.Pack { return pack }
	report := testkit.Must(New(cfg).Report(t.Context(), o.box.ID.String()))
	equal(t, "registers", len(report.Registers), 2)
	equal(t, "people", report.People, 1)
	equal(t, "the report names her", strings.Contains(asJSON(report), name), false)
}

func TestAProvinceErasesInItsSafeCopyAndGivesTheRestToANewBox(t *testing.T) {
	o := newOffice(t)
	_, resident, home, her := o.head(number)
	o.copied(households.Residents, households.Resident{Name: "Lò Văn Con", Household: home})
	replacement := o.Box("00001")
	o.Pack = o.cfg.Pack().ForProvince()
	province := o.Province("00001")
	o.Sync(o.box, province)
	check(t, o.erase("theo đơn", resident))
	o.Sync(o.box, province)
	orders := erasures.New(erasures.Config{Env: part.Env{Unfiltered: province.Engine, Now: o.Now}, LoadedPack: o.Pack})
	for _, rule := range testkit.Must(orders.Orders())[0].Rules {
		check(t, province.EraseFields(rule))
	}
	register, _ := o.cfg.Pack().Collection(households.Residents)
	equal(t, "her name at the province", testkit.Must(province.GetHeld(register, her)).Values["HoTen"], nil)

	o.Sync(province, replacement)
	var names []string
	check(t, households.EachResident(replacement, func(r households.Resident) { names = append(names, r.Name) }))
	equal(t, "the new box's residents", names, []string{"Lò Văn Con"})
}

func TestAPreparedDossierIsAsSurelyHersAsItsResident(t *testing.T) {
	o := newOffice(t)
	_, resident, _, her := o.head("")
	_, _, _, namesake := o.head("004190000002")
	prepared := func(resident households.ID) string {
		values := map[string]any{
			"ChuHoSo": name, "MaTTHC": "1.014027", "TrangThaiHoSo": "1", "SoanCho": resident.String(),
		}
		save := engine.Save{
			Officer: "nhung", Keeper: "benefits", Changes: []engine.Change{{Collection: "dossiers", Values: values}},
		}
		return "dossiers/" + testkit.Must(o.box.Save(t.Context(), save))[0].String()
	}
	hers, other := prepared(her), prepared(namesake)
	matches := map[string]string{}
	for _, c := range testkit.Must(o.Holdings(t.Context(), resident, seesAll)) {
		matches[c.Ref] = c.Match
	}
	equal(t, "hers and her namesake's", []string{matches[hers], matches[other]}, []string{matchSame, matchNamesake})
}

func TestARequestEndsWhenItsHouseholdIsErased(t *testing.T) {
	o := newOffice(t)
	household, resident, _, _ := o.head(number)
	check(t, o.PassOn(t.Context(), admin, resident, []string{resident, household}, seesAll))
	check(t, o.erase("theo đơn", resident))
	equal(t, "the requests before that", len(testkit.Must(o.Requests())), 1)
	check(t, o.erase("theo đơn", household))
	equal(t, "the requests", len(testkit.Must(o.Requests())), 0)
}

func TestANoticeCutsItsListBetweenRecords(t *testing.T) {
	equal(t, "a short list", joinWithin([]string{"Hồ sơ 1", "Văn bản 2"}, 18), "Hồ sơ 1, Văn bản 2")
	equal(t, "a long list", joinWithin([]string{"Hồ sơ 1", "Văn bản 2"}, 17), "Hồ sơ 1, …")
}

func TestAHeadsErasureCoversHerDamageAndLeavesItsNumbers(t *testing.T) {
	o := newOffice(t)
	_, _, home, _ := o.head(number)
	_, _, namesakesHome, _ := o.head("004190000002")
	damage := func(home households.ID) string {
		return "damages/" + o.box.Create("damages", map[string]any{
			"ChuHo": name, "Ngay": "2026-07-20", "Ho": home.String(), "PhanLoai": "poor", "Nha": "5",
		}).String()
	}
	hers, namesakes := damage(home), damage(namesakesHome)
	sure, _, err := o.findAll(t.Context(), []string{number})
	check(t, err)
	check(t, o.erase("theo đơn", sure...))
	left := o.record(hers)
	equal(t, "what is left", left.text("ChuHo")+left.text("PhanLoai")+left.text("Nha"), "5")
	equal(t, "her namesake", o.record(namesakes).text("ChuHo"), name)
}

func TestHoldingsTellTwoPaymentsOfOnePersonApart(t *testing.T) {
	o := newOffice(t)
	_, resident, _, her := o.head(number)
	for _, amount := range []int64{500_000, 540_000} {
		o.copied(households.Payments, households.Payment{Name: name, Kind: households.Pension, Resident: her, Amount: amount})
	}
	rows := map[string]bool{}
	for _, c := range testkit.Must(o.Holdings(t.Context(), resident, seesAll)) {
		if strings.HasPrefix(c.Ref, households.Payments) {
			rows[c.Details] = true
		}
	}
	if len(rows) != 2 {
		t.Errorf("her two payments are shown as %v, want two different rows", rows)
	}
}

func TestHoldingsNameTheHouseholdOfEachRowOfAResident(t *testing.T) {
	o := newOffice(t)
	_, resident, _, _ := o.head(number)
	_, other := o.copied(households.Households, households.Household{Head: "Ma Văn Khác"})
	again, _ := o.copied(households.Residents, households.Resident{Name: name, Number: number, Household: other})
	details := map[string]string{}
	for _, c := range testkit.Must(o.Holdings(t.Context(), resident, seesAll)) {
		details[c.Ref] = c.Details
	}
	for ref, want := range map[string]string{resident: "hộ " + name, again: "hộ Ma Văn Khác"} {
		if !strings.HasSuffix(details[ref], want) {
			t.Errorf("a row is shown as %q, want it to end in %q", details[ref], want)
		}
	}
}

func TestAResidentsFileHasTheClassOfAHouseholdThatWasMergedIntoHers(t *testing.T) {
	o := newOffice(t)
	o.cfg.Merges = duplicates.New(o.box.Engine, o.cfg.Pack)
	_, _, old, other := o.head(number)
	_, resident, _, kept := o.head(number)
	o.copied(households.Reviews, households.Review{Household: old, Year: 2026, Class: households.Poor})
	check(t, o.cfg.Merges.Merge(t.Context(), admin, duplicates.Resident(kept), duplicates.Resident(other)))
	if facts := testkit.Must(o.povertyClasses(testkit.Must(o.get(resident)))); len(facts) != 1 {
		t.Errorf("got %+v, want one class", facts)
	}
}

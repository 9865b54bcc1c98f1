package privacy

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/office/people/handouts"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

// These tests go through the packs, so that they cover a register as soon as it is added.

// withRequired adds a value for each required field that some values lack.
func withRequired(pack *schema.Pack, c *schema.Collection, values map[string]any) map[string]any {
	all := map[string]any{}
	for _, f := range c.Fields {
		if !f.Required {
			continue
		}
		all[f.Name] = map[schema.Type]any{schema.Integer: int64(2026), schema.Date: "2026-11-23",
			schema.Datetime: testkit.Start.UnixMilli()}[f.Type]
		if list := pack.CodeLists[f.List]; list != nil && len(list.Items) > 0 {
			all[f.Name] = list.Items[0].Code
		} else if all[f.Name] == nil {
			all[f.Name] = "x"
		}
	}
	maps.Copy(all, values)
	return all
}

// placesToName returns the values of one record for each field in which a register can name the citizen.
func placesToName(c *schema.Collection) (places []map[string]any) {
	for _, person := range c.People() {
		places = append(places, map[string]any{person.Name: name})
	}
	for _, f := range c.PersonalFields() {
		switch {
		case len(c.People()) > 0 || f.KeptBy != "":
		case f.Type == schema.List:
			places = append(places, map[string]any{f.Name: []string{"Bà " + name}})
		default:
			places = append(places, map[string]any{f.Name: "Về việc của bà " + name})
		}
	}
	return places
}

func TestARequestOffersEveryRegistersRecordThatNamesHer(t *testing.T) {
	for _, office := range []string{"00001", "00001/front", "00001/party"} {
		pack := testkit.Must(packs.Of(office))
		t.Run(pack.ID, func(t *testing.T) {
			o := newOffice(t)
			o.reopen(pack)
			want := map[string][]string{}
			for _, c := range pack.Collections {
				for _, values := range placesToName(c) {
					want[o.add(c.ID, withRequired(pack, c, values))] = slices.Collect(maps.Keys(values))
				}
				// A signed sheet is found by its hand-out's entries, which has a test of its own.
				if c.Erasable() && len(placesToName(c)) == 0 && c.ID != handouts.Sheets {
					t.Errorf("%s has no field by which a citizen is found", c.ID)
				}
			}
			her := record{c: &schema.Collection{}}
			her.Values = map[string]any{"name": name}
			p := her.person(schema.PersonFields{Name: "name"})
			hits := testkit.Must(o.recordsOf(t.Context(), o.directory(), p))
			for _, h := range testkit.Must(o.withDocuments(t.Context(), p, hits)) {
				delete(want, h.ref())
			}
			for ref, fields := range want {
				if !o.record(ref).restricted() {
					t.Errorf("%s isn't offered, though it names her in %s", ref, fields)
				}
			}
		})
	}
}

func TestAnErasureInEveryRegisterRemovesTheDraftsWithHerNumber(t *testing.T) {
	for _, c := range testkit.Pack(t).Collections {
		if len(c.People()) == 0 || c.Privacy.Keep == schema.KeepForever || c.Privacy.Reusable {
			continue
		}
		person := c.People()[0]
		if person.Number == "" && person.Phone == "" {
			continue // The register knows only her name.
		}
		t.Run(c.ID, func(t *testing.T) {
			o := newOffice(t)
			values := map[string]any{person.Name: name, person.Number: number, person.Phone: number}
			delete(values, "")
			if c.KPI != nil {
				values[c.StatusField] = c.KPI.Closed[0]
			}
			ref := o.add(c.ID, withRequired(o.cfg.Pack(), c, values))
			check(t, o.box.PutDraft("hoa", "reception", []byte(`{"number":"004 190 000 001"}`)))
			check(t, o.erase("theo đơn", ref))
			equal(t, "the draft is there", o.hasDraft("reception"), false)
		})
	}
}

func (o *office) hasDraft(key string) bool {
	form, _, err := o.box.Draft("hoa", key)
	check(o.t, err)
	return form != nil
}

func TestAResidentWithoutANumberIsKnownInDraftsByNameAndBirth(t *testing.T) {
	o := newOffice(t)
	ref := o.add(households.Residents, map[string]any{"HoTen": name, "NgaySinh": "1950-03-02", "SoDinhDanh": "không có số"})
	drafts := map[string]bool{
		`{"name":"LÒ THỊ MẪU","born":"02/03/1950"}`:                       false,
		`{"name":"Lo-Thi Mau","born":"2/3/1950"}`:                         false,
		`{"name":"Lò Thị Mẫu","born":"02/03/1990"}`:                       true,
		`{"name":"Vàng A Sử","born":"02/03/1950","number":"không có số"}`: true,
	}
	for form := range drafts {
		check(t, o.box.PutDraft("hoa", form, []byte(form)))
	}
	check(t, o.erase("theo đơn", ref))
	for form, stays := range drafts {
		equal(t, form+" stays", o.hasDraft(form), stays)
	}
}

func TestAnIncomingDocumentIsOfferedAndOnlyHerLinesOfMinutesAreShown(t *testing.T) {
	o := newOffice(t)
	dossier := o.dossier(name)
	document := o.add("documents", map[string]any{"TrichYeu": "V/v xác minh hoàn cảnh bà " + name})
	meetings, _ := o.cfg.Pack().Collection("meetings")
	minutes := o.add(meetings.ID, withRequired(o.cfg.Pack(), meetings, map[string]any{
		"BienBan": "Hỗ trợ bà " + name + "\nNhắc nhở ông Vi Văn Khác",
	}))
	sure := map[string]bool{}
	for _, c := range testkit.Must(o.Holdings(t.Context(), dossier, seesAll)) {
		sure[c.Ref] = c.Sure
	}
	equal(t, "what is offered, and ticked", sure, map[string]bool{dossier: true, document: false, minutes: false})
	file := asJSON(testkit.Must(o.Extract(t.Context(), dossier, []string{document, minutes}, seesAll)))
	for text, there := range map[string]bool{"xác minh": true, "Hỗ trợ": true, "Khác": false} {
		equal(t, "her file has "+text, strings.Contains(file, text), there)
	}
	check(t, o.erase("theo đơn", document))
	equal(t, "the subject", o.record(document).Values["TrichYeu"], nil)
}

func TestAnOrderFromAnEarlierReleaseErasesTheFingerprintOfWhatWasSigned(t *testing.T) {
	o := newOffice(t)
	ref := o.dossier(name, "DaKyDuyet", "1 6:abc")
	target := o.record(ref).target()
	target.Fields = slices.DeleteFunc(target.Fields, func(field string) bool { return field == "DaKyDuyet" })
	testkit.Must(o.cfg.Erasures.Order(t.Context(),
		erasures.Request{Officer: admin.ID, Targets: []erasures.Target{target}}))
	equal(t, "the fingerprint", o.record(ref).Values["DaKyDuyet"], nil)
	equal(t, "it counts as erased", o.record(ref).erased(), true)
}

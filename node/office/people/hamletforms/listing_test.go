package hamletforms

import (
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/visible"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

func (m *machine) list(search HamletFormSearch) HamletFormList {
	m.t.Helper()
	list, err := m.search(m.t.Context(), m.caller, &struct{ Body HamletFormSearch }{search})
	testkit.Check(m.t, err)
	return list
}

func (m *machine) wantFound(search HamletFormSearch, want ...crdt.RecordID) {
	m.t.Helper()
	found := m.list(search).Forms
	if !slices.EqualFunc(found, want, func(row HamletForm, id crdt.RecordID) bool { return row.ID == id.String() }) {
		m.t.Errorf("%+v finds %+v, want %v", search, found, want)
	}
}

// addPhoto adds a photo to a form at the province, and returns its hash. Only the box gets the content.
func (n *network) addPhoto(id crdt.RecordID, content string) string {
	n.t.Helper()
	hash, size, err := n.box.Photos.Put(n.t.Context(), strings.NewReader(content))
	testkit.Check(n.t, err)
	file := schema.File{Hash: hash, Size: size, Type: "image/jpeg", Name: content + ".jpg"}
	n.saveAtProvince(forms.Update(id, files.Set(append(files.Get(n.server.form(id)), file.Item()))))
	n.call(n.box, n.laptop)
	return hash.String()
}

func TestDangersAndCasualtiesComeFirstAndASearchIgnoresAccents(t *testing.T) {
	n := newNetwork(t)
	next := func(id crdt.RecordID) crdt.RecordID { n.Advance(time.Minute); return id }
	roof, pigs := next(n.damage("Lò Văn Sơn", HouseText, "Tốc mái")), next(n.damage("Cà Văn Muôn"))
	missing := next(n.arrived(DamageForm, answering("ChuHo", "Lý A Chứ", "MatTich", "1"), forms.Missing.Set(1)))
	danger, returned := next(n.landslide()), n.damage("Lò Thị Đào")
	testkit.Check(t, n.box.giveFormBack(returned))

	n.box.wantFound(HamletFormSearch{State: stateWaiting}, missing, danger, roof, pigs)
	n.box.wantFound(HamletFormSearch{State: stateWaiting, Offset: 3}, pigs)
	n.box.wantFound(HamletFormSearch{Offset: 9})
	n.box.wantFound(HamletFormSearch{Text: "toc son"}, roof)
	n.box.wantFound(HamletFormSearch{Text: "sat lo"}, danger)
	n.box.wantFound(HamletFormSearch{State: stateReturned, Text: "dao pong"}, returned)
	n.box.wantFound(HamletFormSearch{Record: n.box.entered(pigs).ID.String()}, pigs)
	want := map[string]int{stateWaiting: 3, stateEntered: 1, stateReturned: 1}
	if got := n.box.list(HamletFormSearch{State: stateWaiting}); !reflect.DeepEqual(got.Counts, want) || got.Total != 3 {
		t.Errorf("the counts are %v of %d", got.Counts, got.Total)
	}
}

func TestARowSumsUpItsFormAndCountsOnlyThePhotosThatAreHere(t *testing.T) {
	n := newNetwork(t)
	id := n.arrived(DamageForm, answering("ChuHo", "Lý A Chứ", "Chet", "1", "Lua", "0.3", HouseText, "<b>Sập</b>"),
		forms.Dead.Set(1), forms.Announced.Set([]string{"a 4", "b 4"}))
	hash := n.addPhoto(id, "roof")
	want := HamletForm{
		ID: id.String(), Form: DamageForm, Title: "Thiệt hại do thiên tai", Register: "damages", State: stateWaiting,
		Hamlet: naPong, Name: "Lý A Chứ", Summary: "<b>Sập</b>; Lúa: 0,3 ha", House: "<b>Sập</b>", Dead: 1,
		ReceivedMS: n.Now().UnixMilli(), Photos: []string{hash}, Coming: 1,
	}
	if got := n.box.list(HamletFormSearch{}).Forms[0]; !reflect.DeepEqual(got, want) {
		t.Errorf("the row is %+v, want %+v", got, want)
	}
	if got := n.laptop.details(id); len(got.Photos) != 0 || got.Coming != 2 {
		t.Errorf("the laptop has %v, and awaits %d", got.Photos, got.Coming)
	}
	got := testkit.Must(n.box.photo(t.Context(), n.box.caller, &photoInput{id.String(), hash}))
	if string(got.Body) != "roof" {
		t.Errorf("the photo is %q", got.Body)
	}
	_, err := n.box.photo(t.Context(), n.box.caller, &photoInput{n.landslide().String(), hash})
	wantError(t, err, errNoForm)
}

// Some routes name a collection in their body or query, and the inbox shows any save that was set aside.
func TestAFormIsKeptFromRoutesThatReadAnyCollection(t *testing.T) {
	n := newNetwork(t)
	id := n.damage("Lý A Chứ")
	records := n.box.caller.Records
	_, err := records.Get(t.Context(), Collection, id)
	wantError(t, err, visible.ErrNoRecord)
	_, err = records.History(t.Context(), Collection, id, "", 10)
	wantError(t, err, visible.ErrNoRecord)
	for _, record := range []crdt.RecordID{id, {1}} {
		if !records.HidesSave(t.Context(), Collection, record.String(), n.box.form(id)) {
			t.Errorf("the inbox would show a save to %s", record)
		}
	}
}

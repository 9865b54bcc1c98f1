package sources

import (
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/records/schema"
)

// threeHamlets has poverty lists for Hạ and Trung, and none for Xa.
func threeHamlets() (*schema.Pack, office, *households.Roll) {
	roll := &households.Roll{Homes: map[households.ID]*households.Home{}, People: map[households.ID]*households.Person{}}
	records, items := office{}, []schema.ListItem{}
	for i, class := range []households.Class{households.Poor, households.NotPoor, ""} {
		id, name := households.ID{byte(i + 1)}, []string{"Hạ", "Trung", "Xa"}[i]
		p := &households.Person{ID: id, Hamlet: name, Household: id, Status: households.Present, Age: 79 + i}
		roll.People[id] = p
		roll.Homes[id] = &households.Home{ID: id, Hamlet: name, Class: class, Members: []*households.Person{p}}
		records["hamlets"] = append(records["hamlets"], map[string]any{"Ten": name})
		items = append(items, schema.ListItem{List: "Thon", Item: schema.Item{Code: name, Label: node.Text{VI: name}}})
	}
	return must(packs.Commune()).WithItems(items), records, roll
}

func TestCellsCountPeopleByHamletAndNeverListThem(t *testing.T) {
	pack, records, roll := threeHamlets()
	_, period := november()
	const sketch = "RÉT ĐẬM\n!Thôn, bản|Số hộ nghèo|Số người trên 80 tuổi|Số trâu chết\n||||"
	f := must(form.Read(must(stock.Bytes(sketch)), nil))
	ties := must(Propose(f, pack, nil))
	for i := range ties {
		ties[i].Confirmed = true
	}
	plan, got := must(Follow(f, pack, ties)), form.Values{}
	plan.Roll = roll
	for r, found := range must(plan.Count(records, period, "Xã Thử", nil)) {
		if got[r] = found.Value; found.Collection != hamlets && found.Records != nil {
			t.Errorf("%s names its records", r)
		}
	}
	for hamlet, want := range [][3]string{{"Hạ", "1", "0"}, {"Trung", "0", "1"}, {"Xa", "", "1"}} {
		at := func(column int) string { return got[f.Tables[0].At(hamlet, f.Tables[0].NameColumn+column)] }
		if row := [3]string{at(0), at(1), at(2)}; row != want || at(3) != "" {
			t.Errorf("got %q, want %q; the ties are %+v", row, want, ties)
		}
	}

	trial := must(NewTrial(f, pack, ties))
	poor := trial.Of(f.Tables[0].At(0, f.Tables[0].NameColumn+1))
	if numbers := must(trial.Numbers(records, period, []*Source{poor})); len(numbers) > 0 {
		t.Errorf("the province gets the trial numbers %v", numbers)
	}
	for _, tie := range []Tie{{Shows: "HoTen"}, {Shows: "GioiTinh"}, {}} {
		tie.Register = households.Residents
		if s, _ := plan.compile(tie, &form.Table{Shape: form.List}); s != nil {
			t.Errorf("a list shows %q", tie.Shows)
		}
	}
}

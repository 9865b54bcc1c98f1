package definitions

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/figures"
	"github.com/vungxa/vungxa/node/testkit"
)

func completed(d Definition) Definition {
	if d.ID == "" {
		d.ID = houses
	}
	return d.complete(Definition{})
}

type mistake struct {
	says         string
	field, count int
	make         func(d *Definition)
}

func (m mistake) foundIn(t *testing.T, sent Definition) {
	t.Helper()
	d := completed(tracked(landslides()))
	m.make(&d)
	problems := check(d.complete(sent), sent, testkit.Pack(t))
	if !slices.ContainsFunc(problems, func(p Problem) bool {
		return strings.Contains(p.Message.EN, m.says) && p.Field == m.field && p.Count == m.count &&
			!strings.Contains(p.Message.VI+p.Message.EN, "%!")
	}) {
		t.Errorf("want %q at field %d and count %d, got %+v", m.says, m.field, m.count, problems)
	}
}

func TestEachMistakeIsRefusedWithItsPlace(t *testing.T) {
	for _, m := range []mistake{
		{"Give it a name", 0, 0, func(d *Definition) { d.Label = " \n" }},
		{"There is a register called", 0, 0, func(d *Definition) { d.Label = "đơn thư" }},
		{"at least one field", 0, 0, func(d *Definition) { d.Fields, d.Counts = nil, nil }},
		{"by which to call", 0, 0, func(d *Definition) { d.Fields, d.Counts = d.Fields[3:4], nil }},
		{"at most 60 fields", 0, 0, func(d *Definition) { d.Fields = make([]Field, 61) }},
		{"longer than 100", 4, 0, func(d *Definition) { d.Fields[3].Label = strings.Repeat("ạ", 101) }},
		{"There is a field called", 4, 0, func(d *Definition) { d.Fields[3].Label = "chủ  HỘ" }},
		{"There is a field called", 4, 0, func(d *Definition) { d.Fields[3].Label = "Người vào sổ" }},
		{"used twice", 1, 0, func(d *Definition) { d.Fields[1].ID = 1 }},
		{"There is no type", 2, 0, func(d *Definition) { d.Fields[1].Type = "photo" }},
		{"at least one choice", 5, 0, func(d *Definition) { d.Fields[4].Choices = nil }},
		{"There is a choice called", 5, 0, func(d *Definition) { d.Fields[4].Choices[1].Label = "rất cao" }},
		{"only one field of this type", 4, 0, func(d *Definition) { d.Fields[3].Type = Hamlet }},
		{"stay after an erasure", 3, 0, func(d *Definition) { d.Fields[2].Personal = true }},
		{"the first status", 21, 0, func(d *Definition) { d.Fields[8].Choices[0].Closes = true }},
		{"A deadline needs a status", 22, 0, func(d *Definition) { d.Fields[8].Retired = true }},
		{"to add up", 0, 2, func(d *Definition) { d.Counts[1].Field = 6 }},
		{"is personal data", 0, 2, func(d *Definition) { d.Fields[3].Personal = true }},
		{"is retired", 0, 1, func(d *Definition) { d.Fields[4].Retired = true }},
		{"needs a condition", 0, 3, func(d *Definition) { d.Counts[2].Where = nil }},
		{"high or a low", 0, 3, func(d *Definition) { d.Counts[2].Better = "" }},
		{"doesn't fit", 0, 2, func(d *Definition) { d.Counts[1].Where[0].Field = 5 }},
		{"values again", 0, 2, func(d *Definition) { d.Counts[1].Where[0] = Condition{5, IsOneOf, []int{9}} }},
		{"at most 60 are possible", 0, 0, func(d *Definition) {
			for id := 3; id < 30; id++ {
				d.Fields[4].Choices = append(d.Fields[4].Choices, Choice{ID: id, Label: fmt.Sprint(id)})
			}
		}},
		{"can't be required", 1, 0, func(d *Definition) { d.ID = "letters" }},
		{"no register", 0, 0, func(d *Definition) { d.ID = "officers" }},
		{"can't be added to a built-in", 21, 0, func(d *Definition) { d.ID = "letters" }},
	} {
		m.foundIn(t, Definition{})
	}
}

func TestWhatWasSentKeepsItsMeaning(t *testing.T) {
	sent := completed(tracked(landslides()))
	for _, m := range []mistake{
		{"can't be removed", 0, 0, func(d *Definition) { d.Fields = slices.Delete(d.Fields, 1, 2) }},
		{"can't be removed", 5, 0, func(d *Definition) { d.Fields[4].Choices = d.Fields[4].Choices[:1] }},
		{"type and unit", 4, 0, func(d *Definition) { d.Fields[3].Type = Decimal }},
		{"type and unit", 4, 0, func(d *Definition) { d.Fields[3].Unit = "hộ" }},
		{"has to stay so", 7, 0, func(d *Definition) { d.Fields[6].Personal = false }},
		{"whether it finishes", 21, 0, func(d *Definition) { d.Fields[8].Choices[1].Closes = true }},
		{"Who sees a register", 0, 0, func(d *Definition) { d.Restricted = true }},
	} {
		m.foundIn(t, sent)
	}
	d := sent.clone()
	d.Fields[0].Label, d.Fields[0].Name, d.Fields[1].Retired = "Họ tên", "tinh_other", true
	d.Fields = append(d.Fields, Field{ID: 8, Label: "Chủ hộ", Type: Text})
	d = d.complete(sent)
	equal(t, "problems", check(d, sent, testkit.Pack(t)), []Problem{})
	equal(t, "names", []string{d.Fields[0].Name, d.Fields[10].Name}, []string{"tinh_chu_ho", "tinh_chu_ho_2"})
}

func TestAnOverlayReadsBackAsItsDefinition(t *testing.T) {
	everyType := tracked(landslides())
	everyType.Restricted = true
	for i, typ := range []Type{Text, Decimal, Money, Date, Choices, Identity, Address, Name, Phone, Phone} {
		everyType.Fields = append(everyType.Fields,
			Field{ID: 30 + i, Label: fmt.Sprint(typ, i), Type: typ, Unit: "ha", Choices: []Choice{{ID: 4, Label: "x"}}})
	}
	everyType.Counts = append(everyType.Counts, Count{ID: 9, Label: "Tiền", Kind: CountSum, Field: 32, By: 6,
		Where: []Condition{{21, IsOneOf, []int{3, 1}}, {Field: 33, Is: IsFilled}, {Field: 31, Is: IsEmpty}}})
	noDeadline := tracked(landslides())
	noDeadline.Fields = noDeadline.Fields[:9]
	noDeadline.Fields[8].Choices = append(noDeadline.Fields[8].Choices,
		Choice{ID: 4, Label: "Hủy", Closes: true, Retired: true}, Choice{ID: 5, Label: "Tạm dừng"})
	retiredStatus := noDeadline.clone()
	retiredStatus.Fields[8].Retired = true
	for _, d := range []Definition{landslides(), everyType, noDeadline, retiredStatus} {
		d = completed(d)
		equal(t, "problems", check(d, Definition{}, value(smallPacks())), []Problem{})
		value(smallPacks(Files(string(Overlay(d, value(smallPack()))))))
		read, leftOut, err := ReadOverlay(Overlay(d, value(smallPack())), value(smallPacks()))
		testkit.Check(t, err)
		equal(t, "left out", leftOut, []node.Text{})
		equal(t, "the definition", string(canonical(read.numberedLike(d).complete(d))), string(canonical(d)))
	}
}

func FuzzALabelStaysText(f *testing.F) {
	for _, label := range []string{`"}, type: bool, x: {"`, "a: b # c", `\`, `\"`, "'", "&a *b", "<b>%s</b>", "1.10",
		"a\n- b", "---", "null", "=1+1", "😀\u00a0\u2028\ufeff", "\xff"} {
		f.Add(label)
	}
	f.Fuzz(func(t *testing.T, label string) {
		d := Definition{Label: label, Counts: []Count{{ID: 1, Label: label, Kind: CountRecords, By: 1}}}
		d.Fields = []Field{{ID: 1, Label: label, Hint: label, Type: OneChoice, Choices: []Choice{{ID: 1, Label: label}}}}
		if d = completed(d); len(check(d, Definition{}, value(smallPacks()))) > 0 {
			return
		}
		pack, err := smallPacks(Files(string(Overlay(d, value(smallPack())))))
		testkit.Check(t, err)
		c, _ := pack.Collection(houses)
		field := c.Fields[0]
		for _, got := range []node.Text{c.Label, field.Label, field.Hint, pack.CodeLists[field.List].Items[0].Label} {
			equal(t, "a label", got.VI, cleanLabel(label))
		}
	})
}

func TestAHandwrittenOverlayIsReadAsFarAsPossible(t *testing.T) {
	d, leftOut, err := ReadOverlay([]byte(`collections:
  - id: hall_bookings
    label: {vi: Mượn nhà văn hóa, en: Hall bookings}
    code: NguoiMuon
    fields:
      - {id: 1, name: NguoiMuon, label: {vi: Người mượn, en: Booked by}, type: text, max: 32, required: true}
      - {id: 2, name: Luc, label: {vi: Lúc, en: At}, type: datetime}
      - {id: 3, name: DaTra, label: {vi: Đã trả, en: Paid}, type: bool}
figures:
  - {id: paid, of: [hall_bookings], label: {vi: Đã trả, en: Paid}, where: DaTra}
  - {id: late, of: [hall_bookings], label: {vi: Muộn, en: Late}, where: Luc > due}
`), value(smallPacks()))
	testkit.Check(t, err)
	equal(t, "types", []Type{d.Fields[0].Type, d.Fields[1].Type}, []Type{Text, Bool})
	equal(t, "the count's condition", d.Counts[0].Where, []Condition{{Field: 2, Is: IsYes}})
	equal(t, "problems", check(completed(d), Definition{}, value(smallPacks())), []Problem{})
	equal(t, "left out", leftOut, []node.Text{
		{VI: "Ô Lúc", EN: "The field Lúc"}, {VI: "Khóa code", EN: "The key code"},
		{VI: "Con số Muộn", EN: "The figure Muộn"},
	})
	for _, bad := range []string{"", "a: [", "collections: [~]", "pack: {id: x}", "collections: [{id: a}, {id: b}]"} {
		_, _, err := ReadOverlay([]byte(bad), value(smallPacks()))
		testkit.Refused(t, bad, err, node.Invalid)
	}
}

func TestEveryBuiltInRegisterTakesFieldsAndChoices(t *testing.T) {
	builtIn := testkit.Pack(t)
	var overlays []string
	for _, base := range builtIns(builtIn) {
		d := Definition{ID: base.ID, Label: base.Label.VI, Fields: []Field{
			{ID: 1, Label: "Người làm chứng", Type: Name},
			{ID: 2, Label: "Diện ưu tiên", Type: OneChoice, Choices: []Choice{{ID: 1, Label: "Hộ nghèo"}}},
		}}
		for _, list := range base.Lists {
			d.Additions = append(d.Additions, Addition{list.ID, []Choice{{ID: 1, Label: "Của tỉnh"}}})
		}
		if base.Countable {
			d.Counts = []Count{{ID: 1, Label: "Ưu tiên", Kind: CountRecords, By: 2}}
		}
		d = completed(d)
		equal(t, base.ID, check(d, Definition{}, builtIn), []Problem{})
		read, _, err := ReadOverlay(Overlay(d, value(smallPack())), builtIn)
		testkit.Check(t, err)
		equal(t, "the fields read back", read.complete(Definition{}).Fields, d.Fields)
		overlays = append(overlays, string(Overlay(d, value(smallPack()))))
	}
	pack := value(packs.Commune(Files(overlays...)))
	letters, _ := pack.Collection("letters")
	witness, _ := letters.Field("tinh_nguoi_lam_chung")
	kind, _ := letters.Field("Loai")
	equal(t, "the field's id, on which stored records depend", witness.ID, 483068098)
	equal(t, "an erasure covers it", slices.Contains(letters.PersonalFields(), witness), true)
	equal(t, "a restricted letter encrypts it", letters.Encrypts(witness), true)
	if _, fault := kind.Parse("tinh_letters_cua_tinh"); fault != nil {
		t.Error("the added choice is refused:", fault)
	}
	equal(t, "what the centre compares", figures.Definitions(pack), figures.Definitions(builtIn))
	equal(t, "the shared pack is untouched", builtIn.CodeLists["LoaiDon"].Has("tinh_letters_cua_tinh"), false)
}

func TestPersonalAndRestrictedDataAreMarkedInThePack(t *testing.T) {
	d := landslides()
	d.Restricted = true
	c, _ := value(smallPacks(Files(string(Overlay(completed(d), value(smallPack())))))).Collection(houses)
	var erased []string
	for _, f := range c.PersonalFields() {
		erased = append(erased, f.Name)
	}
	equal(t, "erased", erased, []string{"tinh_chu_ho", "tinh_dien_thoai", "tinh_ghi_chu", attached})
	equal(t, "PostgreSQL", c.Database, []string{"tinh_thon", "tinh_so_nguoi", "tinh_nguy_co", "tinh_da_di_doi"})
	equal(t, "people", c.People(), []schema.PersonFields{{Name: "tinh_chu_ho", Phone: "tinh_dien_thoai"}})
	sees := func(name, role string) bool {
		viewer := &schema.Viewer{Names: []string{name}, Roles: []string{role}}
		return viewer.Sees(c, map[string]any{enteredBy: "lan"})
	}
	equal(t, "its author, a leader and a colleague see a record",
		[]bool{sees("lan", "mot-cua"), sees("hoa", "lanh-dao"), sees("hoa", "mot-cua")}, []bool{true, true, false})
}

func TestAFigureIDNeverComesToMeanAnotherCount(t *testing.T) {
	// ids returns the ids of the figures of a register's only count, which always has the same number.
	ids := func(count Count) (all []string) {
		d := tracked(landslides())
		count.ID = 1
		d.Counts = []Count{count}
		for _, f := range completed(d).figures() {
			all = append(all, f.id)
		}
		return all
	}
	moved, urgent := Condition{Field: 6, Is: IsYes}, Condition{5, IsOneOf, []int{1}}
	seen := map[string]bool{}
	for _, id := range slices.Concat(
		ids(Count{Kind: CountRecords, By: 5}),
		ids(Count{Kind: CountRecords, By: 21})[1:], // The total is the same, and the parts are not.
		ids(Count{Kind: CountSum, Field: 4}),
		ids(Count{Kind: CountRecords, Where: []Condition{moved}}),
		ids(Count{Kind: CountShare, Where: []Condition{moved}}),
		ids(Count{Kind: CountRecords, Where: []Condition{urgent}}),
		ids(Count{Kind: CountRecords, Where: []Condition{{5, IsOneOf, []int{2}}}}),
	) {
		equal(t, id+" is given again", seen[id], false)
		seen[id] = true
	}
	before := Count{Kind: CountRecords, Where: []Condition{moved, {5, IsOneOf, []int{1, 2}}}}
	after := Count{Kind: CountRecords, Where: []Condition{{5, IsOneOf, []int{2, 1}}, moved}}
	after.Label, after.Target, after.By = "Tên khác", new(int64(9)), 21
	equal(t, "after changes that count the same records", ids(after)[:1], ids(before))
	equal(t, "an id, on which stored ties depend", ids(Count{Kind: CountRecords})[0], "tinh_1_ns3nd")
}

func TestANewFieldIsNotMoneyByItsLabelAlone(t *testing.T) {
	d := Definition{Fields: []Field{
		{ID: 1, Name: "sent", Label: "Phí (đồng)", Type: Integer},
		{ID: 2, Name: "undeclared", Label: "Thuế (đồng)", Type: Integer},
		{ID: 3, Name: "declared", Label: "Nợ (đồng)", Type: Integer, Unit: "đồng"},
		{ID: 4, Name: "count", Label: "Số hợp đồng", Type: Integer},
	}}
	c := &checker{Definition: d}
	if c.declaredUnits(Definition{Fields: d.Fields[:1]}); len(c.problems) != 1 || c.problems[0].Field != 2 {
		t.Errorf("got the problems %v, want one of field 2", c.problems)
	}
}

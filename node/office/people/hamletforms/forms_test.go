package hamletforms

import (
	"reflect"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node/office/registers/definitions"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

// herdsDefinition is a province's register with a field of every type.
func herdsDefinition(id string) definitions.Definition {
	choices := []definitions.Choice{
		{ID: 1, Code: "tinh_trau", Label: "Trâu"}, {ID: 2, Code: "tinh_ngua", Label: "Ngựa", Retired: true},
		{ID: 3, Code: "tinh_de", Label: "Dê", Closes: true},
	}
	return definitions.Definition{ID: id, Label: "Đàn gia súc", Fields: []definitions.Field{
		{ID: 1, Name: "tinh_chu", Label: "Chủ hộ", Type: definitions.Name, Required: true},
		{ID: 2, Name: "tinh_thon", Label: "Thôn", Type: definitions.Hamlet},
		{ID: 3, Name: "tinh_loai", Label: "Loại", Type: definitions.OneChoice, Choices: choices},
		{ID: 4, Name: "tinh_so", Label: "Số con", Type: definitions.Integer, Unit: "con"},
		{ID: 5, Name: "tinh_co", Label: "Cỏ", Type: definitions.Decimal, Unit: "ha"},
		{ID: 6, Name: "tinh_gia", Label: "Giá", Type: definitions.Money},
		{ID: 7, Name: "tinh_ngay", Label: "Ngày tiêm", Type: definitions.Date},
		{ID: 8, Name: "tinh_chuong", Label: "Có chuồng", Type: definitions.Bool},
		{ID: 9, Name: "tinh_ghi", Label: "Ghi chú", Type: definitions.Multiline},
		{ID: 10, Name: "tinh_cu", Label: "Ô cũ", Type: definitions.Text, Retired: true},
		{ID: 11, Name: "tinh_can_bo", Label: "Phụ trách", Type: definitions.Officer},
		{ID: 12, Name: "tinh_buoc", Label: "Tình hình", Type: definitions.Status, Choices: choices},
		{ID: 13, Name: "tinh_han", Label: "Hạn", Type: definitions.Deadline},
		{ID: 14, Name: "tinh_tiem", Label: "Đã tiêm", Type: definitions.Choices, Choices: choices},
	}}
}

func packDefining(t *testing.T, registers ...definitions.Definition) *schema.Pack {
	t.Helper()
	var overlays []string
	for _, d := range registers {
		overlays = append(overlays, string(definitions.Overlay(d, testkit.Pack(t))))
	}
	pack, err := packs.Commune(definitions.Files(overlays...))
	testkit.Check(t, err)
	return pack
}

func fieldNames(form Form) (names []string) {
	for _, f := range form.Fields {
		names = append(names, f.Name)
	}
	return names
}

func TestDamageFormAsksOnlyWhatAHamletKnows(t *testing.T) {
	form, _ := FormOf(testkit.Pack(t), DamageForm)
	want := []string{
		"ChuHo", "Ngay", "Chet", "MatTich", "BiThuong", "MoTaNha", "Lua", "HoaMau", "Ao", "GiaSuc", "GiaCam",
		"SoTan", "SoKhau", "SoDienThoai", "GhiChu",
	}
	if got := fieldNames(form); !slices.Equal(got, want) {
		t.Fatalf("the fields are %v, want %v", got, want)
	}
	day := Field{Name: "Ngay", Label: "Ngày xảy ra", Type: "date", Required: true}
	if !reflect.DeepEqual(form.Fields[1], day) {
		t.Errorf("the day is asked as %+v", form.Fields[1])
	}
	missing := Field{
		Name: "MatTich", Label: "Người mất tích", Type: "count", Unit: "người", Max: 99, Casualty: "người mất tích",
	}
	if !reflect.DeepEqual(form.Fields[3], missing) {
		t.Errorf("the missing are asked as %+v, want %+v", form.Fields[3], missing)
	}
	if paddy := form.Fields[6]; paddy.Unit != "ha" || paddy.Max != 99 {
		t.Errorf("paddy is asked as %+v, want at most 99 ha", paddy)
	}
}

func TestDangerFormHasFixedKindsAndNothingThatRestricts(t *testing.T) {
	form, _ := FormOf(testkit.Pack(t), DangerForm)
	if got, want := fieldNames(form), []string{"NguyHiem", "MoTa"}; !slices.Equal(got, want) {
		t.Errorf("the fields are %v, want %v", got, want)
	}
	if got := DangerLabel(form.Fields[0].Choices[0].Code); got != "Sạt lở" {
		t.Errorf("the first kind is %q", got)
	}
	if got := DangerLabel("from-a-later-release"); got != "Nguy hiểm" {
		t.Errorf("an unknown kind is %q", got)
	}
}

func TestRegisterFormLeavesOutTheOfficesFields(t *testing.T) {
	got, _ := FormOf(packDefining(t, herdsDefinition("tinh_dan")), "register:tinh_dan")
	want := Form{
		ID: "register:tinh_dan", Title: "Đàn gia súc", Hint: "Tỉnh yêu cầu", NameField: "tinh_chu",
		Collection: "tinh_dan", Fields: []Field{
			{Name: "tinh_chu", Label: "Chủ hộ", Type: "text", Required: true, Max: 200},
			{Name: "tinh_loai", Label: "Loại", Type: "choice", Choices: []Choice{{"tinh_trau", "Trâu"}, {"tinh_de", "Dê"}}},
			{Name: "tinh_so", Label: "Số con", Type: "count", Unit: "con"},
			{Name: "tinh_co", Label: "Cỏ", Type: "number", Unit: "ha"},
			{Name: "tinh_gia", Label: "Giá", Type: "count", Unit: "đồng"},
			{Name: "tinh_ngay", Label: "Ngày tiêm", Type: "date"},
			{Name: "tinh_chuong", Label: "Có chuồng", Type: "flag"},
			{Name: "tinh_ghi", Label: "Ghi chú", Type: "long", Max: 4000},
			{Name: "tinh_tiem.tinh_trau", Label: "Trâu", Type: "flag", Group: "Đã tiêm"},
			{Name: "tinh_tiem.tinh_de", Label: "Dê", Type: "flag", Group: "Đã tiêm"},
		},
	}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("the form is\n%+v, want\n%+v", got, want)
	}
}

func TestRestrictedAndRetiredRegistersAreNotOffered(t *testing.T) {
	restricted, retired := herdsDefinition("tinh_kin"), herdsDefinition("tinh_cu")
	restricted.Restricted, retired.Retired = true, true
	pack := packDefining(t, restricted, retired, herdsDefinition("tinh_dan"))
	var ids []string
	for _, form := range Forms(pack) {
		ids = append(ids, form.ID)
	}
	if want := []string{DangerForm, DamageForm, "register:tinh_dan"}; !slices.Equal(ids, want) {
		t.Errorf("the forms are %v, want %v", ids, want)
	}
	for id, want := range map[string]bool{
		"register:tinh_cu": true, "register:tinh_kin": false, "register:dossiers": false, "tinh_dan": false, "": false,
	} {
		if _, found := FormOf(pack, id); found != want {
			t.Errorf("FormOf(%q) reports %v, want %v", id, found, want)
		}
	}
}

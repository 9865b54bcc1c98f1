package privacy

import (
	"strings"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/registers/definitions"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

// provincePack has a register of the province's, and a personal field that it has added to dossiers.
func provincePack() *schema.Pack {
	houses := definitions.Definition{ID: "tinh_nha", Label: "Nhà", Fields: []definitions.Field{
		{ID: 1, Name: "tinh_chu", Label: "Chủ hộ", Type: definitions.Name, Personal: true},
		{ID: 2, Name: "tinh_so", Label: "Số định danh", Type: definitions.Identity, Personal: true},
		{ID: 3, Name: "tinh_ha", Label: "Diện tích", Type: definitions.Decimal},
	}}
	dossiers := definitions.Definition{ID: "dossiers", Fields: []definitions.Field{
		{ID: 1, Name: "tinh_benh", Label: "Bệnh", Type: definitions.Text, Personal: true},
		{ID: 2, Name: "tinh_dot", Label: "Đợt", Type: definitions.Integer},
	}}
	builtIn := testkit.Must(packs.Commune())
	files := definitions.Files(
		string(definitions.Overlay(houses, builtIn)), string(definitions.Overlay(dossiers, builtIn)))
	return testkit.Must(packs.Commune(files))
}

func (o *office) eraserOf(n *testkit.Node, pack *schema.Pack) *erasures.Service {
	return erasures.New(erasures.Config{
		Env:        part.Env{Unfiltered: n.Engine, Now: o.Now, Pack: func() *schema.Pack { return pack }},
		LoadedPack: pack, Device: n.ID,
		Machines: func(crdt.Scope) []erasures.Machine { return []erasures.Machine{{Device: n.ID}} },
	})
}

// reopen gives the office's machine another pack.
func (o *office) reopen(pack *schema.Pack) {
	o.box.RestartWith(pack)
	o.cfg.Unfiltered, o.cfg.Erasures = o.box.Engine, o.eraserOf(o.box, pack)
	o.cfg.Pack, o.cfg.Audit = func() *schema.Pack { return pack }, (&audit.Log{Engine: o.box.Engine}).Note
}

func TestACitizensFileAndAnErasureCoverWhatTheProvinceHasDefined(t *testing.T) {
	o := newOffice(t)
	pack := provincePack()
	o.reopen(pack)
	house := o.add("tinh_nha", map[string]any{"tinh_chu": name, "tinh_so": number, "tinh_ha": schema.Fixed(15000)})
	dossier := o.dossier(name, "MaDoiTuong", number, "tinh_benh", "hen", "tinh_dot", int64(2))
	equal(t, "found by her number", len(testkit.Must(o.Find(t.Context(), number))), 2)

	file := asJSON(testkit.Must(o.Extract(t.Context(), house, []string{house, dossier}, seesAll)))
	for _, fact := range []string{`"Diện tích"},"value":"1,5"`, `"Bệnh"},"value":"hen"`} {
		equal(t, "her file has "+fact, strings.Contains(file, fact), true)
	}

	behind := o.Laptop("00001") // It has neither definition.
	o.Sync(o.box, behind)
	check(t, o.erase("theo đơn", house, dossier))
	o.Sync(o.box, behind)
	check(t, o.eraserOf(behind, testkit.Pack(t)).Apply(t.Context()))
	behind.RestartWith(pack)
	for _, n := range []*testkit.Node{o.box, behind} {
		h, d := n.All("tinh_nha")[0].Values, n.All("dossiers")[0].Values
		equal(t, "erased", []any{h["tinh_chu"], h["tinh_so"], d["tinh_benh"]}, []any{nil, nil, nil})
		equal(t, "kept", []any{h["tinh_ha"], d["tinh_dot"]}, []any{"1,5", 2})
	}
}

func TestAnOrderFromAMachineWithoutTheProvincesFieldErasesItToo(t *testing.T) {
	o := newOffice(t)
	ref, pack, ahead := o.dossier(name), provincePack(), o.Laptop("00001")
	ahead.RestartWith(pack)
	o.Sync(o.box, ahead)
	ahead.Edit("dossiers", o.record(ref).ID, map[string]any{"tinh_benh": "hen", "tinh_dot": int64(2)})
	o.Sync(o.box, ahead)

	check(t, o.erase("theo đơn", ref))
	o.Sync(o.box, ahead)
	check(t, o.eraserOf(ahead, pack).Apply(t.Context()))
	o.reopen(pack)
	check(t, o.cfg.Erasures.Apply(t.Context()))
	for _, n := range []*testkit.Node{ahead, o.box} {
		values := n.All("dossiers")[0].Values
		equal(t, "the added fields", []any{values["tinh_benh"], values["tinh_dot"]}, []any{nil, 2})
	}
	equal(t, "it still counts as erased", o.record(ref).erased(), true)
}

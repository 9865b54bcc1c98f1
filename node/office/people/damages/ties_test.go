package damages

import (
	"maps"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/checkpoints/erasure"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestTiesKeepEveryTotalWhenEntriesAreErased(t *testing.T) {
	older, younger := values{"NamSinh": int64(1950)}, values{"NamSinh": int64(1980)}
	for name, c := range map[string]struct {
		erased, others []values
		changes        int
	}{
		"one entry":                    {[]values{{}}, nil, 0},
		"typed twice":                  {[]values{{}, {}}, nil, 2},
		"one of two":                   {[]values{{}}, []values{{}}, 2},
		"picked and typed":             {[]values{{"Ho": "1"}, {}}, nil, 1},
		"picked twice":                 {[]values{{"Ho": "1"}, {"Ho": "1"}}, nil, 0},
		"typed without a hamlet":       {[]values{{}, {"Thon": nil}}, nil, 2},
		"picked, and without a hamlet": {[]values{{"Ho": "1"}, {"Thon": nil}}, nil, 1},
		"a namesake of another hamlet": {[]values{{}, {}}, []values{{"Thon": "Bản Mới"}}, 2},
		"an entry that fits two heads": {[]values{older}, []values{{}, younger}, 2},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			box, pack := testkit.NewWorld(t).Box("00001"), testkit.Pack(t)
			erasing := map[crdt.RecordID]bool{}
			for i, own := range append(c.erased, c.others...) {
				v := values{"ChuHo": "Lò Văn Hòa", "Thon": "Nà Pò", "Ngay": july, "Chet": int64(1)}
				maps.Copy(v, own)
				erasing[box.Create(Collection, v)] = i < len(c.erased)
			}
			before := readJuly(t, box)
			changes := before.Ties(pack, erasing)
			if len(changes) != c.changes {
				t.Fatalf("%d entries are changed, want %d", len(changes), c.changes)
			}
			for _, change := range changes {
				save := engine.Save{Officer: engine.CopyAuthor, Class: crdt.ClassRecords, Changes: []engine.Change{change}}
				testkit.Must(box.Save(t.Context(), save))
			}
			register, _ := pack.Collection(Collection)
			rule := erasure.Rule{Number: "1", Scope: "c/00001", Collection: Collection}
			for _, f := range register.PersonalFields() {
				rule.Fields = append(rule.Fields, f.ID)
			}
			for id, erased := range erasing {
				if rule.Record = id; erased {
					testkit.Check(t, box.EraseFields(rule))
				}
			}
			after := readJuly(t, box).Totals()
			for cell, total := range before.Totals() {
				if after[cell].Span != total.Span {
					t.Errorf("%s was %v, and is %v", cell, total.Span, after[cell].Span)
				}
			}
		})
	}
}

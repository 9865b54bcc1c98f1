package facts_test

import (
	"maps"
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestOnlyAFactThatARecordShouldHaveIsUnknown(t *testing.T) {
	pack, at := testkit.Pack(t), testkit.Start.UnixMilli()
	dossier := func(change map[string]any) map[string]any {
		values := map[string]any{"KenhThucHien": "1", "TrangThaiHoSo": "4", "NgayTiepNhan": at}
		maps.Copy(values, change)
		return values
	}
	for _, test := range []struct {
		name, register string
		values         map[string]any
		want           []facts.Fact
	}{
		{"open work", "dossiers", dossier(nil), nil},
		{"only a name", "dossiers", nil, []facts.Fact{facts.Channel, facts.Status, facts.Receipt}},
		{"refused without a day", "dossiers", dossier(map[string]any{"TrangThaiHoSo": "3"}), []facts.Fact{facts.Ending}},
		{"prepared", "dossiers", map[string]any{"TrangThaiHoSo": "1", "SoanCho": "somebody"}, nil},
		{"a finished task", "tasks", map[string]any{"TrangThai": "done"}, []facts.Fact{facts.Receipt, facts.Ending}},
		{"a book's entry", "copies", nil, nil},
	} {
		c, _ := pack.Collection(test.register)
		if got := facts.Unknown(c, test.values); !slices.Equal(got, test.want) {
			t.Errorf("%s: got %v, want %v", test.name, got, test.want)
		}
	}
}

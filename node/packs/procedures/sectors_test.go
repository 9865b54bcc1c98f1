package procedures

import (
	"testing"

	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/records/schema"
)

func TestLatestVersionOfOwnProcedureDecidesItsSector(t *testing.T) {
	pack, err := packs.Commune()
	if err != nil {
		t.Fatal(err)
	}
	sectors, err := all(t).Sectors(pack, func(_ string, f func(string, map[string]any)) error {
		f("c/1", map[string]any{"Ma": "X1", "LinhVuc": "Chợ", "TuNgay": "2026-07-01"})
		f("c/1", map[string]any{"Ma": "X1", "LinhVuc": "Bến đò"})
		f("c/1", map[string]any{"Ma": "X1", "TuNgay": "2026-09-01"})
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	if got := sectors.Of("c/1", schema.Filing{Code: "X1"}); got != "Chợ" {
		t.Errorf("the sector is %q, want that of the latest version that names one", got)
	}
}

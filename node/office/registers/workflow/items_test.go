package workflow

import (
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/testkit"
)

type oneOfficer map[string]any

func (o oneOfficer) EachRecord(collection string, f func(crdt.RecordID, int64, map[string]any) error) error {
	if collection != "officers" {
		return nil
	}
	return f(crdt.RecordID{}, 0, o)
}

func TestAnOfficerWhoHasLeftIsNamedButNotOffered(t *testing.T) {
	pack := testkit.Pack(t)
	for left, ended := range map[any]bool{nil: false, "2026-12-02": false, "2026-12-01": true} {
		items, err := Items(oneOfficer{"TenDangNhap": "mau", "HoTen": "Lò Thị Mẫu", "NgayThoi": left}, pack, "2026-12-01")
		if err != nil || len(items) != 1 || items[0].Item.Ended != ended {
			t.Errorf("left on %v: %+v, %v", left, items, err)
		}
	}
}

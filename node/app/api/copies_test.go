package api

import (
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/testkit"
)

// The page of certified copies knows the next number and the fee before it saves; the number
// stands in the record, and the moment too where nobody says one.
func TestTheNextCopy(t *testing.T) {
	o := newOffice(t)
	b := o.signIn("lan")
	const at = "/api/v0/collections/copies/next"
	if next := b.ask("GET", at, nil).is(200).json; next["number"] != "" {
		t.Errorf("without a digit the next number is %v", next["number"])
	}
	b.ask("PUT", at, map[string]any{"next": 9}).is(409).problem(node.Conflict)
	o.must(o.numbers.Give(t.Context(), "a", o.numbers.Device, 1))
	b.saved("office", map[string]any{"TenCoQuan": "UBND XÃ THỬ", "NguoiKy": "Hoàng Văn Thắng", "ChucVuNguoiKy": "Chủ tịch"})
	next := b.ask("PUT", at, map[string]any{"next": 3118}).is(200).json
	if next["number"] != "3118-1/2026" || next["fee"].(map[string]any)["first"] != 2000.0 || next["signer"] != "Hoàng Văn Thắng, Chủ tịch" || next["office"] != "UBND XÃ THỬ" {
		t.Errorf("next is %v", next)
	}
	saved := b.saved("copies", map[string]any{"NguoiYeuCau": "Lục Thị Sen", "GiayTo": "Học bạ", "SoBan": 2})["values"].(map[string]any)
	if saved["SoChungThuc"] != "3118-1/2026" || saved["NgayChungThuc"] != "2026-11-23T02:00:00Z" {
		t.Errorf("saved %v", saved)
	}
	b.ask("GET", "/api/v0/collections/hamlets/next", nil).is(404).problem(node.NotFound)
}

func TestTheHistoryShowsWhyCopiesChangedWithoutTheirFee(t *testing.T) {
	clerk := staffed(t).signIn("clerk")
	r := clerk.put("copies", fieldValues{"NguoiYeuCau": "A", "GiayTo": "B", "SoTrang": 2, "SoBan": 3, "Phi": 12000})
	body := fieldValues{"version": clerk.ask("GET", r.path(), nil).json["version"], "values": fieldValues{"SoBan": 2}}
	testkit.Equal(t, "a reason is asked", clerk.ask("PATCH", r.path(), body).problem(node.Invalid)["reason"] != "", true)
	body["reason"] = "Hỏng một bản"
	clerk.ask("PATCH", r.path(), body).is(200)
	var history struct {
		Saves []struct {
			Corrects []string
			Reason   string
		}
	}
	clerk.ask("GET", r.path()+"/history", nil).is(200).read(&history)
	testkit.Equal(t, "the last save", history.Saves[0], "{[SoBan] Hỏng một bản}")
}

func TestEachBookAndThePetitionsHaveNumbersOfTheirOwn(t *testing.T) {
	o := newOffice(t)
	b := o.signIn("lan")
	o.must(o.numbers.Give(t.Context(), "a", o.numbers.Device, 2))
	for book, name := range map[string]string{"signatures": "NguoiYeuCau", "transactions": "BenA"} {
		saved := b.saved(book, map[string]any{name: "Lục Thị Sen", "GiayTo": "Giấy mẫu"})["values"].(map[string]any)
		if saved["SoChungThuc"] != "1-2/2026" || saved["NgayChungThuc"] != "2026-11-23T02:00:00Z" {
			t.Errorf("%s: saved %v", book, saved)
		}
	}
	petition := b.saved("petitions", map[string]any{"NoiDung": "Đường hỏng"})["values"].(map[string]any)
	if petition["MaPhanAnh"] != "1-2/2026" {
		t.Errorf("the petition's number is %v", petition["MaPhanAnh"])
	}
}

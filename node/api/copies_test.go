package api

import (
	"testing"

	"github.com/vungxa/vungxa/node"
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

package damages

import "github.com/vungxa/vungxa/crdt"

// Total is a number for the disaster report, with one entry of each household that adds to it.
type Total struct {
	Value   float64
	Records []crdt.RecordID
}

// How many stored units make one of the report's.
const (
	hectare = 1e4
	million = 1e6
)

// Totals returns the numbers of the form stock.DisasterName, by cell. That form never changes.
// A cell is left out if no household has its field filled in: unknown is not zero.
func (l List) Totals() map[string]Total {
	totals := map[string]Total{}
	sumOf := func(cell, field string, unit float64, of func(*Household) int64) {
		var total Total
		known := false
		for _, h := range l.Households {
			known = known || h.Values[field] != nil
			if n := of(h); n > 0 {
				total.Value, total.Records = total.Value+float64(n), append(total.Records, h.Entries[0].ID)
			}
		}
		if known {
			total.Value /= unit
			totals[cell] = total
		}
	}
	sum := func(cell, field string, unit float64) {
		sumOf(cell, field, unit, func(h *Household) int64 { return amount(h.Values[field]) })
	}
	sum("D8", "Chet", 1)
	sum("D9", "MatTich", 1)
	sum("D10", "BiThuong", 1)
	sumOf("D11", day.Name(), 1, func(*Household) int64 { return 1 })
	sum("D12", "SoTan", 1)
	for class, row := range map[string]string{"5": "15", "4": "16", "3": "17", "2": "18", "1": "19"} {
		houses := func(h *Household) int64 { return amount(house.Get(h.Values) == class) }
		losses := func(h *Household) int64 { return houses(h) * amount(h.Values["GiaTriNha"]) }
		sumOf("D"+row, house.Name(), 1, houses)
		sumOf("E"+row, "GiaTriNha", million, losses)
	}
	sum("D21", "Lua", hectare)
	sum("D22", "HoaMau", hectare)
	sum("D23", "Ao", hectare)
	sum("D24", "GiaSuc", 1)
	sum("D25", "GiaCam", 1)
	return totals
}

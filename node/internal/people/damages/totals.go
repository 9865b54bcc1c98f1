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
func (l List) Totals() map[string]Total {
	totals := map[string]Total{}
	sum := func(cell string, unit float64, of func(*Household) int64) {
		var total Total
		for _, h := range l.Households {
			if n := of(h); n > 0 {
				total.Value, total.Records = total.Value+float64(n), append(total.Records, h.Entries[0].ID)
			}
		}
		total.Value /= unit
		totals[cell] = total
	}
	field := func(name string) func(*Household) int64 {
		return func(h *Household) int64 { return amount(h.Values[name]) }
	}
	sum("D8", 1, field("Chet"))
	sum("D9", 1, field("MatTich"))
	sum("D10", 1, field("BiThuong"))
	sum("D11", 1, func(*Household) int64 { return 1 })
	sum("D12", 1, field("SoTan"))
	for class, row := range map[string]string{"5": "15", "4": "16", "3": "17", "2": "18", "1": "19"} {
		houses := func(h *Household) int64 { return amount(house.Get(h.Values) == class) }
		sum("D"+row, 1, houses)
		sum("E"+row, million, func(h *Household) int64 { return houses(h) * amount(h.Values["GiaTriNha"]) })
	}
	sum("D21", hectare, field("Lua"))
	sum("D22", hectare, field("HoaMau"))
	sum("D23", hectare, field("Ao"))
	sum("D24", 1, field("GiaSuc"))
	sum("D25", 1, field("GiaCam"))
	return totals
}

package damages

import (
	"slices"

	"github.com/vungxa/vungxa/crdt"
)

// Total is a number for the disaster report, with one entry of each household that may add to it. It is a range while
// a household's entries are in dispute.
type Total struct {
	Span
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
	sumOf := func(cell, field string, unit float64, of func(*Household) Span) {
		var total Total
		known := false
		for _, h := range l.Households {
			known = known || h.Values[field] != nil
			if n := of(h); n.High > 0 {
				total = Total{total.Plus(n), append(total.Records, h.Entries[0].ID)}
			}
		}
		if known {
			total.Span = Span{Value: total.Value / unit, Low: total.Low / unit, High: total.High / unit}
			totals[cell] = total
		}
	}
	sum := func(cell, field string, unit float64) {
		sumOf(cell, field, unit, func(h *Household) Span { return h.Count(field) })
	}
	sum("D8", "Chet", 1)
	sum("D9", "MatTich", 1)
	sum("D10", "BiThuong", 1)
	sumOf("D11", day.Name(), 1, func(h *Household) Span {
		return h.measure(day.Name(), func(any) int64 { return 1 })
	})
	sum("D12", "SoTan", 1)
	for class, row := range map[string]string{"5": "15", "4": "16", "3": "17", "2": "18", "1": "19"} {
		houses := func(h *Household) Span {
			return h.measure(house.Name(), func(value any) int64 { return amount(value == class) })
		}
		sumOf("D"+row, house.Name(), 1, houses)
		sumOf("E"+row, "GiaTriNha", million, func(h *Household) Span {
			n, loss := houses(h), h.Count("GiaTriNha")
			return Span{Value: n.Value * loss.Value, Low: n.Low * loss.Low, High: min(n.High, 1) * loss.High}
		})
	}
	sum("D21", "Lua", hectare)
	sum("D22", "HoaMau", hectare)
	sum("D23", "Ao", hectare)
	sum("D24", "GiaSuc", 1)
	sum("D25", "GiaCam", 1)
	return totals
}

// Count returns a household's number in a field, with the range over all that its entries say.
func (h *Household) Count(field string) Span { return h.measure(field, amount) }

func (h *Household) measure(field string, of func(value any) int64) Span {
	var certain []int64 // from the entries that surely belong to the list
	var most, sum int64
	for _, e := range h.Entries {
		var own int64
		for _, value := range e.valuesOf(field) {
			own = max(own, of(value))
			if !e.Deleted && !e.unassigned {
				certain = append(certain, of(value))
			}
		}
		most, sum = max(most, own), sum+own
	}
	s := Span{Value: float64(of(h.Values[field])), High: float64(most)}
	if len(certain) > 0 {
		s.Low = min(float64(slices.Min(certain)), s.Value)
	}
	if slices.Contains(h.Differing, hamlet.Name()) { // They may be namesakes from two hamlets.
		s.High = float64(sum)
	}
	if !slices.ContainsFunc(h.Entries, func(e Entry) bool { return !e.unassigned }) {
		s.Value = 0 // Otherwise two disasters would both count it.
	}
	return s
}

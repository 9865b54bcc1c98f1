package reports

import (
	"maps"

	"github.com/vungxa/vungxa/node/internal/people/damages"
	"github.com/vungxa/vungxa/node/reports/form"
	"github.com/vungxa/vungxa/node/reports/sources"
	"github.com/vungxa/vungxa/node/reports/stock"
)

// The register of affected households fills only the empty cells of the built-in disaster form. Beside a number that
// was typed or sent, its own is an offer: the list lags behind quick totals, and a machine may have only a part of it.

var fromDamages = ReportText{
	VI: "Theo danh sách hộ bị thiệt hại; mỗi hộ tính một lần",
	EN: "From the list of affected households; each household counts once",
}

func (r *report) countsHouseholds() bool { return r.template == stock.DisasterName }

// addDamages adds the register's totals to what was counted. known has the values that were typed or sent.
func (d *Desk) addDamages(w *filling, known form.Values) error {
	if _, kept := d.Pack().Collection(damages.Collection); !kept || !w.countsHouseholds() {
		return nil
	}
	all, err := d.all()
	if err != nil {
		return err
	}
	var firstDays []string
	for _, r := range filter(all, (*report).countsHouseholds) {
		firstDays = append(firstDays, r.from)
	}
	list, err := damages.Read(d.Engine, d.Pack(), w.from, firstDays)
	if err != nil || len(list.Households) == 0 {
		return err
	}
	found, totals := map[form.Ref]sources.Found{}, list.Totals()
	maps.Copy(found, w.found) // That map is cached.
	for _, in := range w.form.Inputs(nil) {
		// A zero fills no cell, since nobody may have counted yet.
		if total, ok := totals[in.Cell()]; ok && (total.Value > 0 || known[in.Ref] != "") {
			found[in.Ref] = sources.Found{
				Value: form.FormatNumber(total.Value), Collection: damages.Collection, Records: total.Records,
			}
		}
	}
	w.found = found
	return nil
}

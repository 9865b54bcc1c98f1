package reports_test

import (
	"testing"

	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts/feebook"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestAReportSubtractsARefundInItsOwnPeriod(t *testing.T) {
	o := newLoneOffice(t)
	c, _ := testkit.Pack(t).Collection("signatures")
	id := o.Create(c.ID, map[string]any{
		"NguoiYeuCau": "Người Mẫu", "GiayTo": "Giấy mẫu", "Phi": int64(46_000), "NgayChungThuc": onDay(2, 8),
	})
	o.BookMoney(c, id, feebook.Booking{AtMS: onDay(lastDay, 23), Amount: -10_000})
	o.BookMoney(c, id, feebook.Booking{AtMS: onDay(lastDay+1, 0), Amount: -6000})
	const december = "certification_2026-12-01_2026-12-31"
	o.agrees("certification"+november, byHand{"C6": 1, "C8": 1, "E6": 36_000, "E8": 36_000}, "CE", 5, 8)
	o.agrees(december, byHand{"E6": -6000, "E8": -6000}, "CE", 5, 8)
	for _, block := range must(o.desk.Open(t.Context(), december, "", 0)).Blocks {
		for _, row := range block.Rows {
			for _, cell := range row.Cells {
				if cell.Input != nil && cell.Input.Fault != nil {
					t.Errorf("%s couldn't be sent: %s", cell.Ref, cell.Input.Fault.EN)
				}
			}
		}
	}

	o.Write(engine.Change{Collection: c.ID, Record: &id, Delete: true}) // The money has really moved.
	o.agrees("certification"+november, byHand{"E6": 36_000, "E8": 36_000}, "CE", 5, 8)
}

package workflow

import (
	"cmp"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Milestone is one of a record's terms in working hours.
type Milestone struct {
	Label node.Text
	Term  deadline.Term
	At    time.Time // zero unless it counts from the receipt
}

// Milestones returns the terms of a record of some kind that is received now.
func Milestones(desk *reception.Desk, c *schema.Collection, kind string) (all []Milestone, err error) {
	t, err := termsAt(desk)
	if err != nil {
		return nil, err
	}
	now := desk.Now().UnixMilli()
	of := t.of(c, map[string]any{c.Work.Kind: kind}, now)
	settings, _ := t.pack.Collection(termsCollection)
	type row struct {
		field       string
		hours       int
		fromReceipt bool
	}
	rows := []row{
		{"GioNhan", of.accept, true}, {"GioXong", of.finish, true},
		{"SapDenHan", of.soon, false}, {"BaoTruong", of.head, false}, {"BaoChuTich", of.chairman, false},
	}
	if c.Work.Urgent != "" && of.urgent > 0 {
		rows = append(rows, row{"GioKhan", min(cmp.Or(of.finish, of.urgent), of.urgent), true})
	}
	for _, row := range rows {
		f, _ := settings.Field(row.field)
		m := Milestone{Label: f.Label, Term: deadline.Term{Amount: row.hours, Unit: deadline.Hours}}
		if row.fromReceipt && row.hours > 0 {
			ms, err := t.after(now, row.hours)
			if err != nil {
				return nil, err
			}
			m.At = time.UnixMilli(ms)
		}
		all = append(all, m)
	}
	return all, nil
}

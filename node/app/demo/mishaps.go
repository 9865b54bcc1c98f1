package demo

import (
	"context"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/app/demo/sample"
	"github.com/vungxa/vungxa/node/office/directives"
	"github.com/vungxa/vungxa/node/records/engine"
)

// fallBehind gives an office some of what its province's list of what needs attention names: an urgent petition that
// is overdue, a dozen open ones that are deleted together, and a week off in the month after next.
func (o *openOffice) fallBehind(ctx context.Context) error {
	now := o.lastContact()
	o.setClock(now)
	save := func(changes ...engine.Change) ([]crdt.RecordID, error) {
		return o.Save(ctx, engine.Save{Officer: sample.Clerk, Class: crdt.ClassRecords, Changes: changes})
	}
	petition := func(text string, urgent bool) engine.Change {
		return engine.Change{Collection: "petitions", Values: map[string]any{
			"NoiDung": text, "Khan": urgent, "TrangThai": "received",
			"NgayTiepNhan": now.AddDate(0, 0, -4).UnixMilli(), "HanGiaiQuyet": now.AddDate(0, 0, -3).UnixMilli(),
		}}
	}
	var repeated, rest []engine.Change
	for range 12 {
		repeated = append(repeated, petition("Đường vào thôn bị hỏng", false))
	}
	ids, err := save(repeated...)
	if err != nil {
		return err
	}
	for _, id := range ids {
		rest = append(rest, engine.Change{Collection: "petitions", Record: &id, Delete: true})
	}
	for day := range 9 {
		date := time.Date(now.Year(), now.Month()+2, 18+day, 0, 0, 0, 0, now.Location())
		if usual.on(date) {
			values := map[string]any{"Ngay": date.Format(time.DateOnly), "Ten": "Sửa trụ sở"}
			rest = append(rest, engine.Change{Collection: "office_days", Values: values})
		}
	}
	_, err = save(append(rest, petition("Đất đá sạt xuống sau nhà văn hóa thôn", true))...)
	return err
}

// directInVain gives the offices that are behind a directive whose deadline has passed without an acknowledgement.
func (p *population) directInVain(ctx context.Context) error {
	for _, n := range p.offices {
		if !n.behind {
			continue
		}
		book, err := openDirectives(p.past.Engine(), p.pack, Nodes[0].Officer.Name)
		if err != nil {
			return err
		}
		book.SaveIn = p.past.SaveIn
		_, err = book.Issue(ctx, directives.Draft{
			Text: "Trả lời phản ánh sớm", Owner: "Chủ tịch UBND xã",
			Issued: dayAfter(p.now, -20), Deadline: dayAfter(n.lastContact(), -3),
			Units: []string{n.office.Commune.Code}, Aims: []directives.Aim{{Figure: "petitions.on_time", Target: 95}},
		})
		if err != nil {
			return err
		}
	}
	return nil
}

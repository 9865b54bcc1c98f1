package rescue

import (
	"context"
	"path"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts/feebook"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// These lists are for people to read. They lie in their register's folder, apart from the workbooks to import.
const (
	RefundsFile = "refunds.xlsx"
	OmittedFile = "omitted-files.xlsx"
)

// addRefunds lists all money of the records that have a refund or a further payment. A register's workbook holds only
// one payment for each record, and an import can't book anything else.
func (w *writer) addRefunds(ctx context.Context, c *schema.Collection) error {
	if c.Fee == nil {
		return nil
	}
	amended, err := w.Engine.AmendedFees(c)
	if err != nil {
		return err
	}
	kinds := map[feebook.Kind]string{
		feebook.Payment: w.say("Thu", "Payment"), feebook.Refund: w.say("Hoàn tiền", "Refund"),
		feebook.Correction: w.say("Đính chính", "Correction"),
	}
	var rows [][]any
	for _, id := range amended {
		record, row, err := w.payer(ctx, c, id)
		if err != nil {
			return err
		} else if record == nil {
			continue
		}
		book, _, err := w.Engine.FeeBook(c, id)
		if err != nil {
			return err
		}
		if !book.Twice && !slices.ContainsFunc(book.Entries, func(e feebook.Entry) bool { return e.Booking != "" }) {
			continue
		}
		w.result.Refunded++
		code := fields.Text(c.CodeField).Get(record.Values)
		for _, e := range book.Entries {
			at := time.UnixMilli(e.AtMS).In(w.Pack.Zone())
			rows = append(rows, []any{row, code, kinds[e.Kind], e.Amount, at, e.Officer, e.Reason})
		}
	}
	return w.addList(c, RefundsFile, rows,
		sheet.Column{Heading: w.say("Khoản", "Kind"), Width: 14},
		sheet.Column{Heading: w.say("Số tiền (đồng)", "Amount (đồng)"), Look: sheet.AsNumber, Width: 18},
		sheet.Column{Heading: w.say("Thời điểm", "Time"), Look: sheet.AsMoment, Width: 18},
		sheet.Column{Heading: w.say("Cán bộ", "Officer"), Width: 28},
		sheet.Column{Heading: w.say("Lý do", "Reason"), Width: 60})
}

// payer returns a record and its row in the workbook, or nil if its money doesn't belong in the archive. A deleted
// record has no row, but stays in the cash if it has a refund.
func (w *writer) payer(
	ctx context.Context, c *schema.Collection, id crdt.RecordID,
) (record *engine.View, row any, err error) {
	if row, written := w.rows[id]; written {
		record, err = w.Engine.Get(ctx, c.ID, id)
		return record, row, err
	}
	if !w.request.All {
		return nil, nil, nil
	}
	deleted, err := w.Engine.DeletedRecord(ctx, c.ID, id)
	switch {
	case node.CodeOf(err) == node.NotFound: // It was left out of the workbook, and counted there.
		return nil, nil, nil
	case node.CodeOf(err) == node.Damaged:
		w.result.Damaged++
		return nil, nil, nil
	case err != nil || !w.request.Restricted && c.IsSecret(deleted.Values):
		return nil, nil, err
	}
	return &deleted.View, w.say("Đã xóa", "Deleted"), nil
}

// addList writes a list unless it is empty. Each of its rows begins with a record's row in the workbook and its number.
func (w *writer) addList(c *schema.Collection, name string, rows [][]any, further ...sheet.Column) error {
	if len(rows) == 0 {
		return nil
	}
	file, err := w.create(path.Join(c.ID, name))
	if err != nil {
		return err
	}
	out, err := sheet.NewWriter(file, sheet.XLSX, c.ID, append([]sheet.Column{
		{Heading: w.say("Dòng", "Row"), Look: sheet.AsNumber, Width: 10}, {Heading: w.say("Số", "Number"), Width: 28},
	}, further...))
	if err != nil {
		return err
	}
	for _, row := range rows {
		if err := out.Write(row...); err != nil {
			return err
		}
	}
	return out.Close()
}

func (w *writer) say(vi, en string) string {
	if w.request.English {
		return en
	}
	return vi
}

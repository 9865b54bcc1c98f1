package api

import "testing"

func TestALaterDueDateInAnExportKeepsTheFirstDeadline(t *testing.T) {
	const missed, coming = "2026-10-30T10:00:00Z", "2026-12-01T10:00:00Z"
	for name, c := range map[string]struct {
		due, receipt string
		finished     bool
	}{
		"finished late":    {due: missed, finished: true},
		"with the receipt": {due: missed, receipt: "21/10/2026 09:00"},
		"not due yet":      {due: coming},
	} {
		t.Run(name, func(t *testing.T) {
			b := staffed(t).signIn("chairman")
			r := b.dossier(c.due)
			if c.finished {
				b.press(r, "finish", nil).is(200)
			}
			x := exportOf(t, b)
			sheet := x.open().set(1, "Ngày hẹn trả", "25/12/2026")
			if c.receipt != "" {
				sheet = sheet.set(1, "Ngày tiếp nhận", c.receipt)
			}
			x.take(sheet.saved(), onPage, "0 new, 1 changed, 0 held, 0 rejected")
			x.has(r, "HenTraLanDau", c.due)
		})
	}
}

func TestAnExportCannotDateAWaitBack(t *testing.T) {
	for _, cell := range [][2]string{
		{"Đủ giấy tờ ngày", ""}, {"Đủ giấy tờ ngày", "22/10/2026 09:00"}, {"Yêu cầu bổ sung ngày", "20/10/2026 10:00"},
	} {
		b := staffed(t).signIn("chairman")
		const came = "2026-10-28T02:00:00Z"
		waited := fieldValues{"NgayYeuCauBoSung": "2026-10-21T02:00:00Z", "NgayDuGiayTo": came}
		r := b.dossier("2026-12-01T10:00:00Z", waited)
		x := exportOf(t, b)
		x.take(x.open().set(1, cell[0], cell[1]).saved(), onPage, "0 new, 0 changed, 0 held, 1 rejected")
		x.has(r, "NgayDuGiayTo", came)
	}
}

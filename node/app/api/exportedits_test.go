package api

import "testing"

// exportOf exports an office's dossiers as a workbook.
func exportOf(t *testing.T, b *tab) *oldExport {
	return &oldExport{tab: b, t: t, xlsx: b.exported("dossiers", "xlsx", fieldValues{})}
}

func TestWholeDayDeadlineKeepsItsDayInASpreadsheet(t *testing.T) {
	b := staffed(t).signIn("chairman")
	b.dossier("2026-12-04")
	x := exportOf(t, b)
	x.take(x.xlsx, onPage, nothingDone)
	x.take(x.open().saved(), onPage, nothingDone)
}

func TestLaterDateInAnExportLeavesALateDossierLate(t *testing.T) {
	o := staffed(t)
	b := o.signIn("chairman")
	late := b.dossier("2026-10-30T17:00:00+07:00")
	x := exportOf(t, b)
	x.take(x.open().set(1, "Ngày hẹn trả", "25/12/2026").saved(), onPage, "0 new, 1 changed, 0 held, 0 rejected")
	x.has(late, "HenTraLanDau", "2026-10-30T10:00:00Z")
	o.counts("2026-10", "dossiers.overdue=1 dossiers.extended=0")
}

func TestEditedExportDoesNotMakeAnImportedListNew(t *testing.T) {
	const list = "Mã hồ sơ,MaTTHC,Chủ hồ sơ,Địa chỉ\nA1,1.001193,Lê Một,Thôn Một\n"
	x := &oldExport{tab: staffed(t).signIn("chairman"), t: t}
	x.take(list, onPage, "1 new, 0 changed, 0 held, 0 rejected")
	x = exportOf(t, x.tab)
	x.take(x.open().set(1, "Địa chỉ", "Thôn Hai").saved(), onPage, "0 new, 1 changed, 0 held, 0 rejected")
	x.take(list, onPage, nothingDone)
}

func TestAnExportCannotPutOffAFirstDeadline(t *testing.T) {
	o := staffed(t)
	b := o.signIn("chairman")
	late := b.dossier("2026-10-30T17:00:00+07:00")
	b.press(late, "extend", fieldValues{"NgayHenTra": "2026-12-28", "LyDo": "x"}).is(200)
	x := exportOf(t, b)
	x.take(x.open().set(1, "Hẹn trả lần đầu", "25/12/2026").saved(), onPage, "0 new, 0 changed, 0 held, 1 rejected")
	o.counts("2026-10", "dossiers.overdue=1")
}

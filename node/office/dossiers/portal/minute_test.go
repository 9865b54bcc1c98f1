package portal_test

import (
	"strings"
	"testing"
	"time"
)

func (m *machine) receiveAt(name string, hour int) {
	at := time.Date(2026, 11, 23, hour, 0, 20, 0, m.Desk.Pack().Zone())
	m.receive(map[string]any{"ChuHoSo": name, "MaDoiTuong": nil, "TenTTHC": nil, "NgayTiepNhan": at.UnixMilli()})
}

func TestARelativesRowOfTheSameMinuteIsAskedAboutOnce(t *testing.T) {
	m, _, _ := newMachines(t)
	m.receiveAt("Vàng Văn Cha", 9)
	p := m.preview(nil, working)
	if len(p.Lines) != 1 || p.Lines[0].IsCertain() || len(p.Missing) != 0 {
		t.Fatalf("got the lines %+v and the new rows %+v, want one question", p.Lines, p.Missing)
	}
	m.click(p, sameDossier(p.Lines[0]))
	want(t, "the dossiers' codes", m.column("MaTrenCong"), []string{code})
	want(t, "their names", m.column("ChuHoSo"), []string{"Vàng Văn Cha"})
	want(t, "questions in the next list", questionsIn(m.preview(nil, finished)), 0)
}

func TestAMinuteAloneProposesNoOtherDossier(t *testing.T) {
	m, _, _ := newMachines(t)
	m.receiveAt("Vàng Văn Cha", 9)
	m.receiveAt("Lý Văn Đêm", 0)
	for what, rows := range map[string][]string{
		"another minute":    {strings.Replace(working, "09:00", "09:01", 1)},
		"no time of day":    {strings.Replace(working, " 09:00", "", 1)},
		"another procedure": {strings.Replace(working, "khai sinh", "kết hôn", 1)},
		"his own row":       {working, code[:len(code)-4] + "0777,Vàng Văn Cha,Đăng ký khai sinh,23/11/2026 09:00"},
	} {
		want(t, "new rows with "+what, len(m.preview(nil, rows...).Missing), 1)
	}
	m.receiveAt("Sùng Thị Dua", 9)
	want(t, "new rows with two receptions in the minute", len(m.preview(nil, working).Missing), 1)
}

package imports_test

import (
	"os"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestImportedDeadlineWithoutAnHourEndsWithItsDay(t *testing.T) {
	want := time.Date(2026, 12, 26, 0, 0, 0, 0, vietnam).UnixMilli() - 1
	plain := take(t, "Mã hồ sơ,Họ và tên,Ngày hẹn trả\nA1,Vũ Hồ,25/12/2026\n", imports.Choices{}).shelf
	_, mapped, err := run(t, `collection: petitions
time_zone: UTC
key: {from: no}
columns:
  NoiDung: {from: what}
  HanGiaiQuyet: {from: due, format: dd/MM/yyyy}
`, "no,what,due\nA1,x,25/12/2026\n")
	testkit.Check(t, err)
	for _, s := range []*shelf{plain, mapped} {
		if _, _, due := s.c.Fact(s.records["A1"]); due == nil || *due != want {
			t.Errorf("%s: %v is not due until the end of 25 December", s.c.ID, s.records)
		}
	}
}

func TestDatesAroundTheNewYear(t *testing.T) {
	sample := func(name string) string { return string(testkit.Must(os.ReadFile("testdata/" + name + ".xlsx"))) }
	const head = ";;\nNội dung;Ngày giao;Hạn\n"
	for _, c := range []struct{ file, want string }{
		{sample("deadline-in-the-old-year"), "28/12/2026; 4 deadline-early"},
		{sample("year-in-a-months-title"), "28/12/2026; 4 title-year; 4 deadline-guess"},
		{"Quý IV-2025" + head + "a;28/12;28/12/2025\n", "28/12/2025; 3 title-year"},
		{"Từ ngày 15/12/2026 đến ngày 14/01/2027" + head + "a;28/12;\n", "28/12/2026; 3 title-year"},
		{"Từ ngày 15/12/2025 đến ngày 14/01/2026" + head + "a;05/01;\n", "5/1/2026; 3 title-year"},
		{"Từ ngày 15/12/2025 đến ngày 14/01/2027" + head + "a;28/12;\n", "3 not-a-date"},
		{"Từ ngày 15/12/2026 đến ngày 14/01/2027" + head + "a;28/11;\n", "3 not-a-date"},
		{"Theo Nghị định 10/2020" + head + "a;28/12;\n", "3 not-a-date"},
		{head + "a;28/12/2026 15:00;28/12/2026\n", "28/12/2026 15:00"},
	} {
		testkit.Equal(t, "the day and the findings", list(t, "tasks", c.file).shown("NgayGiao"), c.want)
	}
}

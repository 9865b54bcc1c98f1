package imports_test

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/imports"
	"github.com/vungxa/vungxa/node/internal/testkit"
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

package lists

import (
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

func TestMembersDoNotGetTheHeadsNumber(t *testing.T) {
	t.Parallel()
	o := newOffice(t, "Thôn Thượng")
	o.take(sampleFile(t, "heads-number-on-every-row"))
	testkit.Equal(t, "residents", o.describe(), []string{
		"Lò Văn Thử|1948-03-02||004048900001|Chủ hộ|Lò Văn Thử|Thôn Thượng",
		"Lò Văn Ví|1980-07-21|||Con|Lò Văn Thử|Thôn Thượng",
		"Lường Thị Mẫu|1949-05-14||004149900002|Vợ|Lò Văn Thử|Thôn Thượng",
	})
}

func TestColumnsAboutTheHeadCompleteOnlyTheHead(t *testing.T) {
	t.Parallel()
	o := newOffice(t)
	preview := o.take(list("2026-12-01", `
Chủ hộ|Năm sinh chủ hộ|Giới tính chủ hộ|CCCD chủ hộ|Tình trạng chủ hộ|Họ và tên|Năm sinh|Thôn
Lò Văn Inh|1950|Nam|004050000001|Đã chết|Vi Thị Lả|1952|Đông
Lò Văn Inh|1950|Nam|004050000001|Đã chết|Lò Văn Inh||Đông
Cà Văn Xôm|1951|Nam|004051000002||Lò Thị Ón|1955|Đông`))
	o.expect(preview, "new Vi Thị Lả", "died Lò Văn Inh", "new Lò Thị Ón", "noted Lò Thị Ón")
	testkit.Equal(t, "residents", o.describe(), []string{
		"Lò Thị Ón|1955|||Chủ hộ|Lò Thị Ón|Thôn Đông", "Lò Văn Inh|1950|nam|004050000001|Chủ hộ|Lò Văn Inh|Thôn Đông",
		"Vi Thị Lả|1952||||Lò Văn Inh|Thôn Đông",
	})
}

func TestPayeeGetsTheHeadsNumberOnlyIfHeIsTheHead(t *testing.T) {
	t.Parallel()
	o := newOffice(t)
	o.take(list("2026-12-01", `
Họ và tên|Năm sinh|Tên chủ hộ|Số CCCD của chủ hộ|Loại trợ cấp
Vi Thị Lả|1952|Lò Văn Inh|004050000001|Hưu trí xã hội
Lò Văn Inh|1950|Lò Văn Inh|004050000001|Hưu trí xã hội`))
	numbers := map[string]string{}
	for _, p := range o.payments() {
		numbers[p.Name] = p.Number
	}
	testkit.Equal(t, "numbers", numbers, map[string]string{"Vi Thị Lả": "", "Lò Văn Inh": "004050000001"})
}

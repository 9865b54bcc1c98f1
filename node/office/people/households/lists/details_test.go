package lists

import (
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/checkpoints/erasure"
	"github.com/vungxa/vungxa/node/testkit"
)

const withDetails = `Họ và tên|Quan hệ|Ngày sinh|Thôn|Dân tộc|Số điện thoại
Lò Văn Inh|Chủ hộ|1950|Đông|Thái|900000001
Vi Thị Lả|Vợ|1952|Đông|H'Mông|
Lò Thị Ón|Con|1990|Đông|Tầy Nùng|0900
`

// details returns a resident's telephone and ethnicity.
func (o *office) details(name string) string {
	r := o.resident(name)
	return r.Phone + "|" + r.Ethnicity
}

func keepingEthnicity(upload ListUpload) ListUpload {
	upload.Choices.Ethnicity = true
	return upload
}

func TestTelephonesAreReadHoweverTheyAreWritten(t *testing.T) {
	for want, cells := range map[string]string{
		"0900000001": "0900000001|900000001|0900 000 001|0900.000.001|+84 900 000 001|84900000001|900,000,001|" +
			"'0900000001|0900000001 / 0900000002|0900000001 - 0900000002|0900 - 000 - 001",
		"0840000001":  "840000001|0840000001",
		"02060000001": "(0206) 0000 001|2060000001",
	} {
		for cell := range strings.SplitSeq(cells, "|") {
			if got, fault := readPhone(cell); got != want || fault != nil {
				t.Errorf("%q is read as %q, %v; want %q", cell, got, fault, want)
			}
		}
	}
	for cell, isNoted := range map[string]bool{
		"": false, "không có": false, "0": false, "0900": true, "9E+08": true, "099190000001": true, "x": true,
	} {
		if got, fault := readPhone(cell); got != "" || (fault != nil) != isNoted {
			t.Errorf("%q is read as %q, %v", cell, got, fault)
		}
	}
}

func TestEveryEthnicGroupIsKnownByItsNameAndNoneByANumber(t *testing.T) {
	pack := testkit.Pack(t)
	codes := ethnicityCodes(pack)
	want := map[string]string{"Ê Đê": "12", "EDE": "12", "Khmer": "05", "M’Nông": "20", "2": "", "Khác": ""}
	for _, item := range pack.CodeLists["DanToc"].Items {
		if !isEmpty(item.Label.VI) {
			want[item.Label.VI] = item.Code
		}
	}
	for cell, code := range want {
		if got, fault := readEthnicity(cell, codes); got != code || (fault != nil) != (code == "") {
			t.Errorf("%q is read as %q, %v; want %q", cell, got, fault, code)
		}
	}
}

func TestEthnicityIsStoredOnlyIfTheOfficerChooses(t *testing.T) {
	t.Parallel()
	o := newOffice(t)
	upload := list("2026-12-01", withDetails)
	o.expect(o.take(upload), "new Lò Văn Inh", "new Vi Thị Lả", "new Lò Thị Ón", "noted Lò Thị Ón")
	testkit.Equal(t, "without the tick", o.details("Lò Văn Inh"), "0900000001|")

	o.expect(o.take(keepingEthnicity(upload)),
		"changed Lò Văn Inh", "changed Vi Thị Lả", "noted Lò Thị Ón", "noted Lò Thị Ón")
	testkit.Equal(t, "with it", []string{o.details("Lò Văn Inh"), o.details("Vi Thị Lả"), o.details("Lò Thị Ón")},
		[]string{"0900000001|03", "|08", "|"})
}

func TestNewerListChangesATelephoneAndAnEmptyCellTakesNoneAway(t *testing.T) {
	t.Parallel()
	o := newOffice(t)
	o.take(keepingEthnicity(list("2026-12-01", withDetails)))
	o.take(list("2026-12-10", strings.Replace(withDetails, "900000001", "0900000002", 1)))
	testkit.Equal(t, "another number", o.details("Lò Văn Inh"), "0900000002|03")
	o.take(keepingEthnicity(list("2026-12-20", strings.Replace(withDetails, "Thái|900000001", "|", 1))))
	testkit.Equal(t, "empty cells", o.details("Lò Văn Inh"), "0900000002|03")
}

func TestHeadsTelephoneGoesOnlyToTheHead(t *testing.T) {
	t.Parallel()
	o := newOffice(t)
	o.take(keepingEthnicity(list("2026-12-01", `Họ và tên|Quan hệ|Ngày sinh|Thôn|Dân tộc của chủ hộ|SĐT chủ hộ
Lò Văn Inh|Chủ hộ|1950|Đông|Thái|0900000001
Vi Thị Lả|Vợ|1952|Đông|Thái|0900000001`)))
	testkit.Equal(t, "the head and his wife", []string{o.details("Lò Văn Inh"), o.details("Vi Thị Lả")},
		[]string{"0900000001|", "|"})
}

func TestListBringsBackNoErasedTelephoneOrEthnicity(t *testing.T) {
	t.Parallel()
	o := newOffice(t)
	o.take(keepingEthnicity(list("2026-12-01", withDetails)))
	id := o.resident("Lò Văn Inh").ID
	const ethnicity, telephone = 9, 10 // the fields' IDs
	testkit.Check(t, o.EraseFields(erasure.Rule{
		Number: "1", Scope: scope, Collection: households.Residents, Record: id, Fields: []uint32{ethnicity, telephone},
	}))
	o.take(keepingEthnicity(list("2026-12-20", withDetails+"Lò Văn Dế|Cháu|2026|Đông|Thái|")))
	testkit.Equal(t, "after a newer list", o.details("Lò Văn Inh"), "|")
}

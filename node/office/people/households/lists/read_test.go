package lists

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/demo/sample"
	"github.com/vungxa/vungxa/node/app/demo/sample/sampletest"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/testkit"
)

func smallCommune() *sample.Commune {
	hamlets := []string{"Thôn Đông", "Thôn Nà Ca", "Thôn Bản Mới"}
	return sample.NewCommune(sample.Options{Seed: 1, Today: today, Households: 24, Hamlets: hamlets})
}

func TestEveryLayoutGivesTheGeneratedCommune(t *testing.T) {
	t.Parallel()
	c := smallCommune()
	var want []string
	for _, p := range c.People {
		want = append(want, describeResident(p.Resident(scope), p.Household.Members[0].Name))
	}
	slices.Sort(want)
	layouts := []sampletest.Layout{sampletest.Numbered, sampletest.ByRelation, sampletest.SheetPerHamlet}
	for i, layout := range layouts {
		o := newOffice(t, c.Hamlets...)
		counts := o.take(workbook(t, func(w io.Writer) error { return sampletest.WriteHouseholds(w, c, layout) })).Counts
		testkit.Equal(t, "counts", counts, ListCounts{Households: 24, People: 112, New: 112, Noted: 1})
		testkit.Equal(t, fmt.Sprint("residents of layout ", i), o.describe(), want)

		// The same people in another layout are all recognised. Only one layout has the households' codes.
		next := layouts[(i+1)%len(layouts)]
		counts = o.look(workbook(t, func(w io.Writer) error { return sampletest.WriteHouseholds(w, c, next) })).Counts
		testkit.Equal(t, "unchanged, new and gone",
			[]int{counts.Unchanged, counts.New, counts.Gone}, []int{112, 0, 0})
	}
}

func TestHouseholdsAreFoundHoweverTheyAreMarked(t *testing.T) {
	t.Parallel()
	want := []string{
		"Lò Thị Ón|1990-03-25|||Chủ hộ|Lò Thị Ón|Thôn Nà Ca", "Lò Văn Inh|1950|||Chủ hộ|Lò Văn Inh|Thôn Đông",
		"Lò Văn Pánh|2015||||Lò Thị Ón|Thôn Nà Ca", "Vi Thị Lả|1952||||Lò Văn Inh|Thôn Đông",
	}
	for name, text := range map[string]string{
		"a serial with gaps, and heading rows": `
STT|Họ tên|Năm sinh|Ghi chú
I|THÔN ĐÔNG (1 hộ)||
1|LÒ VĂN INH|1950|
|- Vi Thị Lả|1952|
|Cộng thôn Đông|2|
II. Bản Nà Ca|||
1|Lò Thị Ón|25/3/1990|
1.1|Lò Văn Pánh|00/00/2015|
|Tổng cộng|4|
|Người lập biểu||
|Hà Thị Mẫu||`,
		"a tick, and names in two columns": `
STT|Họ|Tên|Chủ hộ|Ngày sinh|Địa chỉ
1|Lò Văn|Inh|x|1950|Số 4, thôn Đông, xã Mẫu
2|Vi Thị|Lả||1952|nt
3|Lò Thị|Ón|x|1990-03-25|Na Ca - Mẫu
4|Lò Văn|Pánh||2015|`,
		"the head's name in every row": `
TT|Họ và tên chủ hộ|Họ và tên thành viên|Ngày sinh|Năm sinh|Thôn
1|Lò Văn Inh|Vi Thị Lả||1952|Đông
2|Lò Văn Inh|Lò Văn Inh||1950|Đông
3|Lò Thị Ón|Lò Thị Ón|25.03.90|1990|Nà Ca
4|Lò Thị Ón|Lò Văn Pánh||2015|Nà Ca`,
		"codes in any order": `
Họ và tên|Mã hộ|Năm sinh|Thôn
Lò Văn Inh|1|1950|Đông
Lò Thị Ón|1|25/03/1990|Nà Ca
Vi Thị Lả|1|1952|Đông
Lò Văn Pánh|1|2015|Nà Ca`,
		"a note, in an old font": `
STT|Hä vµ tªn|N¨m sinh|Th«n|Ghi chó
1|Lß V¨n Inh|1950|§«ng|Chñ hé
2|Vi ThÞ L¶|1952||
3|Lò Thị Ón|25/03/1990|Nµ Ca|Chñ hé
4|Lß V¨n P¸nh|2015||`,
	} {
		t.Run(name, func(t *testing.T) {
			o := newOffice(t)
			testkit.Equal(t, "counts", o.take(list("2026-12-01", text)).Counts,
				ListCounts{Households: 2, People: 4, New: 4})
			testkit.Equal(t, "residents", o.describe(), want)
		})
	}
}

func TestBadRowsAreRefusedWithTheirReason(t *testing.T) {
	t.Parallel()
	o := newOffice(t)
	preview := o.take(list("2026-12-01", `
Thôn: Đông||||
STT|Họ và tên|Ngày sinh|Số CCCD|Ghi chú
1|Lò Văn Inh|1950|9.905E+10|mất sức
|Vi Thị Lả|31/02/1952||
|Lò V?n Pánh|1980||
|Lò Thị Ón|2031||
|Lò Văn Inh|1950||
|Lò Văn Xôm|1930||đã chuyển đi 2024
|Lò Thị Đôi|||
|Lò Văn|Hặc|1985||
|<b>Lò Văn Phớ</b>|1985||`))
	want := map[int]string{
		3: "no complete identity number", 4: "can't be read", 5: "lost letters", 6: "can't be right",
		7: "repeats row 3", 8: "The list notes", 9: "neither a birth", 10: "too many or too few",
		11: "look like a name",
	}
	for _, line := range preview.Lines {
		if line.Reason != nil && strings.Contains(line.Reason.EN, want[line.Row]) {
			delete(want, line.Row)
		}
	}
	testkit.Equal(t, "reasons that weren't given", want, map[int]string{})
	testkit.Equal(t, "residents", o.describe(), []string{"Lò Văn Inh|1950|||Chủ hộ|Lò Văn Inh|Thôn Đông"})
}

func TestBirthsAndNumbersSurviveExcel(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]households.Born{
		"1952": "1952", "1.952": "1952", "../../1952": "1952", "5/1952": "1952", "9/1/52": "1952-01-09",
		"19002": "1952-01-09", "1905-05-05 00:00:00": "1952", "không rõ": "",
	} {
		born, fault := readBorn(sheet.Cell{Text: text}, &imports.Days{}, today)
		if born != want || fault != nil {
			t.Errorf("birth %q: %q, %v", text, born, fault)
		}
	}
	for text, want := range map[string]string{
		"099 052 000 123": "099052000123", "99052000123": "099052000123", "4052000123": "004052000123",
		"80123456": "080123456", "0912345678": "", "99060000123": "", "000000000000": "",
	} {
		if number, _ := readNumber(text, "1952"); number != want {
			t.Errorf("number %q: %q", text, number)
		}
	}
}

func TestOfficerCorrectsColumnsAndWords(t *testing.T) {
	t.Parallel()
	o := newOffice(t)
	upload := list("2026-12-01", `
STT|Họ và tên|Năm sinh|Nhà|Thôn
1|Lò Văn Inh|1950|a|Nà Cả Trên
2|Vi Thị Lả|1952|a|Nà Cả Trên
3|Lò Thị Ón|1990|b|Phiêng Mường`)
	testkit.Equal(t, "problem", o.look(upload).Problem, &errNoHouseholds)
	upload.Choices.Columns = map[string]Role{"Nhà": roleHouseholdCode}
	testkit.Equal(t, "words", o.look(upload).Words, []ListWord{
		{Topic: topicHamlet, Word: "Nà Cả Trên", Rows: 2}, {Topic: topicHamlet, Word: "Phiêng Mường", Rows: 1},
	})
	_, err := o.Import(t.Context(), "an", upload)
	testkit.Refused(t, "an import with open questions", err, node.Invalid)

	upload.Choices.Words = map[string]map[string]string{
		topicHamlet: {"Nà Cả Trên": "Thôn Nà Ca", "Phiêng Mường": answerAdd},
	}
	o.take(upload)
	testkit.Equal(t, "hamlet", o.resident("Vi Thị Lả").Hamlet, "Thôn Nà Ca")
	testkit.Equal(t, "new hamlet", o.All("hamlets")[0].Values["Ten"], o.resident("Lò Thị Ón").Hamlet)
}

func TestWrongFilesChangeNothing(t *testing.T) {
	t.Parallel()
	o := newOffice(t)
	for name, upload := range map[string]ListUpload{
		"no names":       list("2026-12-01", "Số hồ sơ|Thủ tục|Ngày nhận\n1|Khai sinh|1/2/2026"),
		"no households":  list("2026-12-01", "Họ và tên|Ngày sinh|Lớp\nLò Văn Inh|2015|5A\nLò Thị Ón|2015|5A"),
		"no rows":        list("2026-12-01", "STT|Họ và tên|Ngày sinh"),
		"a PDF":          list("2026-12-01", "%PDF-1.7"),
		"a future date":  list("2026-12-27", first),
		"without a date": list("", first),
		"poverty first":  list("2026-12-01", "Chủ hộ|Năm sinh|Phân loại\nLò Văn Inh|1950|Nghèo"),
	} {
		_, err := o.Import(t.Context(), "an", upload)
		testkit.Refused(t, name, err, node.Invalid)
	}
	_, err := o.Preview(t.Context(), ListUpload{Content: make([]byte, MaxBytes+1)})
	testkit.Refused(t, "too many bytes", err, node.TooLarge)
	testkit.Equal(t, "copies", len(o.All(households.Copies)), 0)

	upload := workbook(t, func(w io.Writer) error { return sampletest.WritePayments(w, smallCommune()) })
	upload.Choices.Kind = households.ResidentList
	if preview := o.look(upload); preview.Problem == nil || len(preview.Notes) != 1 {
		t.Errorf("payments as residents: %v, %v", preview.Problem, preview.Notes)
	}
	o.Unprotected = true
	_, err = o.Preview(t.Context(), list("", first))
	testkit.Refused(t, "an unprotected machine", err, node.Forbidden)
}

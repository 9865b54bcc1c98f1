package extract

import (
	"strings"
	"testing"

	"golang.org/x/text/unicode/norm"
)

const form = `CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM
TỜ KHAI ĐĂNG KÝ KHAI SINH
Kính gửi: (1) UBND xã Mẫu
Họ, chữ đệm, tên người yêu cầu: ....... LÒ THỊ MẪU ........
Ngày, tháng, năm sinh: 14/02/1990
Nơi cư trú: (2) Bản Nà Mẫu, xã Mẫu, tỉnh Điện Biên………
Giấy tờ tùy thân: (3) Căn cước công dân số 000 190 000 001, cấp ngày 01/05/2021
Quan hệ với người được khai sinh: Mẹ
Đề nghị cơ quan đăng ký khai sinh cho người dưới đây:
Họ, chữ đệm, tên: Lò Văn Bé
Ngày, tháng, năm sinh: 01/12/2026`

const formSays = "1.001193|Lò Thị Mẫu|000190000001|1990-02-14|Bản Nà Mẫu, xã Mẫu, tỉnh Điện Biên|"

func said(t testing.TB, text string) string {
	paper, err := Read(text)
	if err != nil {
		t.Fatal(err)
	}
	var values []string
	for _, field := range Fields {
		f := paper.Fields[field]
		if f.From < 0 || f.From > f.To || f.To > len(paper.Text) {
			t.Fatalf("%s was read at %d..%d of %d characters", field, f.From, f.To, len(paper.Text))
		}
		values = append(values, f.Value)
	}
	return strings.Join(values, "|")
}

func TestRead(t *testing.T) {
	for _, c := range []struct{ name, text, want string }{
		{"a form", form, formSays},
		{"in one line", strings.ReplaceAll(form, "\n", " "), formSays},
		{"from Windows, decomposed", norm.NFD.String(strings.ReplaceAll(form, "\n", "\r\n")), formSays},
		{"the child's birthday isn't the mother's", strings.Replace(form, "14/02/1990", "......", 1), strings.Replace(formSays, "1990-02-14", "", 1)},
		{"a QR code", "000085000002|000000002|Giàng A Mẫu|03071985|Nam|Thôn Đông, Xã Mẫu|01052021", "|Giàng A Mẫu|000085000002|1985-07-03|Thôn Đông, Xã Mẫu|"},
		{"a card", "CĂN CƯỚC CÔNG DÂN\nSố / No.: 0O0085000002\nHọ và tên / Full name:\nH'LINH NIÊ\nNgày sinh / Date of birth: 03/07/1985\nGiới tính / Sex: Nữ Quốc tịch / Nationality: Việt Nam\n" +
			"Quê quán / Place of origin:\nXã Khác, Đắk Lắk\nNơi thường trú / Place of residence: Buôn Mẫu\nEa Mẫu, Đắk Lắk\nCó giá trị đến: 03/07/2045", "|H'Linh Niê|000085000002|1985-07-03|Buôn Mẫu, Ea Mẫu, Đắk Lắk|"},
		{"a letter", "Tôi tên là Vàng Văn Mẫu, sinh ngày 3 tháng 2 năm 1978, CCCD số 000078000003, trú tại thôn Hạ, xã Mẫu. SĐT 0900 000 003. Tôi muốn xin giấy xác nhận độc thân.",
			"1.004873|Vàng Văn Mẫu|000078000003|1978-02-03|thôn Hạ, xã Mẫu|0900000003"},
		{"without accents", "ho ten: nguyen van mau; ngay sinh: 5-6-2001; cmnd 000000004; dia chi: so 5 thon dong; thu tuc: dang ky tam tru", "1.004194|Nguyen Van Mau|000000004|2001-06-05|so 5 thon dong|"},
		{"the newer card", "Số định danh cá nhân:\n000095000010\nHọ, chữ đệm và tên khai sinh / Full name:\nTRẦN VĂN MẪU\nNgày, tháng, năm sinh / Date of birth: Giới tính / Sex:\n20/10/1995 Nam", "|Trần Văn Mẫu|000095000010|1995-10-20||"},
		{"the form of residence", "TỜ KHAI THAY ĐỔI THÔNG TIN CƯ TRÚ\nHọ tên: Lý Văn Mẫu Nam/Nữ: Nam\n10. Nội dung đề nghị(2): Đăng ký tạm trú", "1.004194|Lý Văn Mẫu||||"},
		{"a table", "Họ, chữ đệm, tên\tLÊ THỊ MẪU\tPHẠM VĂN THỬ\nNơi cư trú\tThôn Đông, xã Mẫu\tThôn Tây, xã Khác", "|Lê Thị Mẫu|||Thôn Đông, xã Mẫu|"},
		{"advice and footnotes", "Tôi là (ghi họ tên bằng chữ in hoa): ĐỖ VĂN MẪU\nThường trú(2):\nSố nhà, ngõ, đường phố/tổ/xóm/ấp/thôn: Thôn Đông", "|Đỗ Văn Mẫu|||Thôn Đông|"},
		{"two parties", "Kính gửi: Ông: Trần Văn Chủ\nÔng: Bùi Văn Mẫu\nBÊN ĐƯỢC ỦY QUYỀN:\nĐiện thoại: 0900000013", "|Bùi Văn Mẫu||||"},
		{"a note without labels", "Nguyễn Văn Mẫu, 000090000007, 12/03/1990, thôn Đông xã Mẫu, 0900000007", "|Nguyễn Văn Mẫu|000090000007|1990-03-12|thôn Đông xã Mẫu|0900000007"},
		{"a note", "chị Lò thị Hiền ở bản Nà Mẫu, sn 12/3/1985", "|Lò Thị Hiền||1985-03-12|bản Nà Mẫu|"},
		{"the letter's date is no address", "Địa chỉ: Buôn Mẫu, xã Ea Mẫu\nEa Mẫu, ngày 20 tháng 11 năm 2026", "||||Buôn Mẫu, xã Ea Mẫu|"},
		{"another day after the year of birth", "Sinh năm 1970, vào Đảng ngày 03/02/1995", "|||||"},
		{"a misread label", "Họ và tôn: Lý Thị Mẫu\nNgày sinh: 31/02/1990", "|Lý Thị Mẫu||||"},
		{"a year is no day", "Ông Lý Văn Mẫu sinh năm 1950", "|Lý Văn Mẫu||||"},
		{"an empty form", "Họ và tên: ..........\nNgày sinh: ..../..../....\nĐịa chỉ: ………\nSố điện thoại: ", "|||||"},
		{"no name", "Tôi là người dân trong xã", "|||||"},
	} {
		if got := said(t, c.text); got != c.want {
			t.Errorf("%s:\n got %s\nwant %s", c.name, got, c.want)
		}
	}
}

func TestANumberOfAnotherYearIsDoubted(t *testing.T) {
	paper, err := Read(strings.Replace(form, "1990", "1996", 1))
	if f := paper.Fields[Born]; err != nil || f.Score > 0.4 || string(paper.Text[f.From:f.To]) != "14/02/1996" {
		t.Errorf("got %+v, %v", f, err)
	}
}

func FuzzRead(f *testing.F) {
	f.Add(form)
	f.Add("000085000002||\xff|||")
	f.Fuzz(func(t *testing.T, text string) { said(t, text) })
}

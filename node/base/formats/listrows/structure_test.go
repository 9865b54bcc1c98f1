package listrows

import (
	"fmt"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/internal/testsize"
)

func TestArithmeticFindsTheStructureOrAsks(t *testing.T) {
	const works, people, flat = "STT|Tên|Số tiền", "STT|Họ và tên|Xã|Số tiền", "Tên|Số tiền"
	const assets, cash = "Mã|Tên|Ngày|Lượng|Giá|Tiền", "Ngày|Số|Diễn giải|Thu|Chi|Tồn"
	const rated = "Mã|Tên|Hộ|Tiền|Tỷ lệ"
	const two, sum, unlike = "1|An|Cô Ba|5\n2|Bé|Cô Ba|6\n", "is taken, but equals the sum", "is taken, but is unlike"
	for _, c := range []struct{ name, top, rows, kinds, asks string }{
		{"an ordinary serial", works, "1|Cầu|30\n2|Cống|10\n3|Kè|20", "...", ""},
		{"an identity number", "STT|Tên|CCCD|Tiền", "|An|004000000001|30\n1|Bé||10\n2|Ca||20", "...", ""},
		{"numbered parts", works, "1|Cầu|30\n1.1|Mố|10\n1.2|Dầm|20\n2|Kè|5", "....", "row 2 " + sum},
		{"a numbered group", people, "1|Zơ||11\n" + two, "...", "row 2 " + sum},
		{"a numbered heading", works, "1|Cầu\n1.1|Mố|10\n1.2|Dầm|20", "...", "row 2 " + unlike},
		{"a signer's title with an amount", "Chức vụ|Tiền|Ký", "Văn thư|5\nChủ tịch|9", ".F", "row 3 is left out"},
		{"no group adds up", "Tên|Kho|Tiền", strings.Repeat("Zơ||99\nĐá|Một|3\nCát|Hai|4\n", 4), "............",
			"row 2, 5, 8, 11 " + unlike},
		{"a group without rows", works, "I|Cầu|30\n1|Mố|10\n2|Dầm|20\nII|Dự phòng|7\n|Cộng|37", "C...T", ""},
		{"an entry without a serial", works, "1|Mố|10\n|Dầm|20\n2|Kè|5\n|Cộng|35", "...T", ""},
		{"a long sum in unknown words", people, two + two + two + "|Zơ||33", "......T", ""},
		{"a wrong group", works, "|Cầu|30\n1|Mố|10\n2|Dầm|20\n|Kè|9\n3|Đá|3\n4|Cát|4",
			"C..C..", "row 5 gives the total"},
		{"a count beside a wrong sum", works, "1|Mố|10\n2|Dầm|20\nCộng|2|15", "..T", "row 4 gives the total"},
		{"an advance below the total", flat, "Mố|12\nDầm|9\nKè|7\nTổng cộng|28\nỨng|20\nCòn|8", "...T..",
			"row 6, 7 is taken, but no total"},
		{"numbered rows after the last total", works, "1|Mố|10\n|Cộng|10\n2|Dầm|20\n3|Kè|5", ".T..",
			"row 4, 5 is taken, but no"},
		{"rounded entries", works, "1|Mố|333333\n2|Dầm|333333\n3|Kè|333333\n|Cộng|1000000", "...T", ""},
		{"rounded decimals", works, "I|Cầu|10,01\n1|Mố|3,33\n2|Dầm|3,33\n3|Kè|3,34", "C...", ""},
		{"a rounded total", works, "1|Mố|1234567\n2|Dầm|2345678\n|Cộng|3580000", "..T", ""},
		{"more than rounding", works, "1|Mố|1234567\n2|Dầm|2345678\n|Cộng|3580254", "..T", "row 4 gives the total"},
		{"a count that is off by one", works, "1|Mố|1201\n2|Dầm|1302\n|Cộng|2504", "..T", "row 4 gives the total"},
		{"negative amounts", works, "|Cầu|10\n1|Mố|30\n2|Giảm|-20", "C..", ""},
		{"decimals in a text", works, "|Cầu|3.625\n1|Mố|1.5\n2|Dầm|2.125", "C..", ""},
		{"amounts with a unit", works, "|Cầu|30 triệu\n1|Mố|10 triệu\n2|Dầm|20 triệu", "C..", ""},
		{"members with equal amounts", people, "1|An|Hạ|5\n|Bé|Hạ|5\n2|Ca|Hạ|5\n|Dê|Hạ|5\n|Cộng||20", "....T", ""},
		{"only numbers tell", flat, "Cầu|30\nMố|10\nDầm|20\nKè|7\nĐá|3\nCát|4\nTổng cộng|37", "C..C..T", ""},
		{"no total confirms them", flat, "Cầu|30\nMố|10\nDầm|20\nKè|7\nĐá|3\nCát|4", "C..C..", "row 2, 5 is left out"},
		{"an entry whose number is a sum", flat, "An|1\nAn|2\nAn|3", "...", "row 4 " + sum},
		{"a summary that is a task", flat, "Họp|1\nĐi xã|1\nTổng hợp báo cáo|2", "...", "row 4 " + sum},
		{"a name like a total", people, two + "3|Tổng Minh Đức|Cô Ba|11", "...", "row 4 " + sum},
		{"a person named Cộng", people, two + "3|Cộng|Cô Ba|1", "...", "row 4 " + unlike},
		{"a subtotal with a serial", people, two + "3|Cộng Cô Ba||11", "...", "row 4 " + sum},
		{"a mean", people, two + "|Bình quân||5,5", "..R", "row 4 is left out"},
		{"members without a hamlet", people, "1|An|Hạ|5\n|Bé||5\n2|Ca|Đông|5\n|Dê||5", "....", "row 3, 5 " + sum},
		{"one short sum", "Mã|Tên|Kho|Phí", "H1|An|Hạ|20\nH2|Bé|Hạ|20\nH3|Ca||40\nH4|Dê|Hạ|15",
			"..T.", "row 4 is left out"},
		{"a word that may end a section", people, "|Đã chết\n1|An|Hạ|1\n|Còn lại\n2|Bé|Hạ|1",
			"Cduu", "row 4 " + unlike},
		{"keys below the headings", works, "no|name|amount\n1|Mố|10\n2|Dầm|20", "H..", ""},
		{"a legend from zero", works, "0|1|2\n1|Mố|10", "H.", ""},
		{"a further table's title", flat, "Mố|10\n\nZơ\n" + flat + "\nKè|7", ".RH.", "row 4 is left out"},
		{"a ledger", "Loại|Số|Diễn giải|Ngày|TK", "||Đầu kỳ\n222|A|Phí|1/2/2026|321\n222|||2/2/2026|111\n" +
			"5|B|Phí|3/2/2026|7\n||Cuối kỳ", "C...C", "row 4 " + unlike},
		{"a legend with gaps", assets, "A|B|1|2|4|5\nT1|Bàn|1/2/2026|2|50|100", "H.", ""},
		{"signatures in unknown words", people, two + "|Zơ||11\n|Kru||Blô\n|Vi A||Vi B", "..TFF", "row 4 is left out"},
		{"a book of assets", assets, "Bộ phận: Một|||6||470\nLoại: Gỗ|||5||190\nT1|Bàn|1/2/2026|2|50|100\n" +
			"T2|Ghế|1/2/2026|3|30|90\nLoại: Máy|||1||280\nT3|Quạt|3/2/2026|1|280|280\nSố dòng = 3|||6||470",
			"CC..C.T", ""},
		{"a coded total with a rate", rated, "00|Zơ|19|85|92\n01|An|7|45|90\n02|Bé|12|40|97", "...", "row 2 " + sum},
		{"a total among its rows", rated, "01|An|7|45|90\n09|Zơ|19|85|92\n02|Bé|12|40|97", "...", "row 3 " + sum},
		{"a numbered total", "STT|Tên|Hộ|Tiền", "1|An|7|45\n2|Bé|12|40\n3|Zơ|19|85", "...", "row 4 " + sum},
		{"one large sum beside a rate", "Mã|Tên|Tiền|Tỷ lệ",
			"A0|Zơ|108000|92\nA1|An|45000|90\nA2|Bé|40000|97\nA3|Ca|23000|91", "....", "row 2 " + sum},
		{"coded groups with a rate", rated, "A0|Zơ|19|85|92\nA1|An|7|45|90\nA2|Bé|12|40|97\n" +
			"B0|Kru|11|53|81\nB1|Ca|5|31|80\nB2|Dê|6|22|83", "......", "row 2, 5 " + sum},
		{"one person without a serial", people, two + "|Ca|Cô Ba|11\n3|Dê|Cô Ba|4", "....", "row 4 " + sum},
		{"people above the first serial", "STT|Họ và tên|Xã|Hệ số|Khác",
			"|An|Hạ|3|5\n|Bé|Hạ|3|4\n|Ca|Hạ|2|20\n1|Dê|Hạ|2|20\n2|Em|Hạ|2|0", ".....", "row 3 " + unlike},
		{"a last person with the mean", people, two + "|Ca|Cô Ba|5,5", "...", "row 4 " + unlike},
		{"a cash book", cash, "||Đầu kỳ|||100\n1/2/2026|T1|Phí|50||150\n2/2/2026|C1|Giấy||30|120\n" +
			"3/2/2026|T2|Phí|20||140\n||Phát sinh|70|30|\n||Lũy kế|170|30|\n||Cuối kỳ|||140",
			"R...TRR", "row 2, 6–8 is left"},
	} {
		kinds, asks := classify(c.top, c.rows)
		if kinds != c.kinds || !strings.HasPrefix(asks, c.asks) || c.asks == "" && asks != "" {
			t.Errorf("%s: got %s, want %s; %s", c.name, kinds, c.kinds, asks)
		}
	}
}

func TestALongListIsCheckedOrSaysThatItIsNot(t *testing.T) {
	testsize.FullOnly(t)
	for groups, want := range map[int]string{3000: "", maxLines/3 + 1: "the list is too long"} {
		var rows strings.Builder
		for i := range groups {
			fmt.Fprintf(&rows, "|Zơ|%d\n1|Mố|%d\n2|Dầm|7\n", i+17, i+10)
		}
		kinds, asks := classify("STT|Tên|Số tiền", rows.String())
		if !strings.HasPrefix(asks, want) || want == "" && kinds+asks != strings.Repeat("C..", groups) {
			t.Errorf("%d groups: %.30s %s", groups, kinds, asks)
		}
	}
}

func TestOneNegativeAmountDoesNotExhaustTheSearch(t *testing.T) {
	var rows strings.Builder
	for i := range 2000 {
		fmt.Fprintf(&rows, "Thu|%d\n", 70_000+i)
	}
	if _, asks := classify("Nội dung|Số tiền", rows.String()+"Hoàn|-33"); asks != "" {
		t.Error(asks)
	}
}

package statute

import (
	"errors"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node"
)

// fullLine is as long as a printed line.
const fullLine = "Người thả diều phải giữ khoảng cách an toàn với đường dây điện và nhà ở của"

var typedPage = strings.Repeat(fullLine+"\n", 3) + "người khác."

func TestPrintedLinesAreRejoinedWithoutMargins(t *testing.T) {
	const heading = "Trách nhiệm của người thả diều đối với đường dây điện và nhà ở gần bãi"
	draft, err := FromPDF([]string{
		"58 CÔNG BÁO/Số 12 + 13/Ngày 27-11-2031\nĐiều 1. Phạm vi\n1. " + fullLine + "\n" + fullLine + " Bộ\n" +
			"- Thể thao theo quy định của pháp luật về điện lực và về trật tự công cộng tại\nThư viện 1/3",
		"2\nĐiều 2. Việc này theo đúng quy định của pháp luật về điện lực, tại Nghị định 7/NĐ-\nCP và khoản\n" +
			"4 Điều này được bổ sung hằng năm.\n2. " + fullLine + "\nxã.\nThư viện 2/3",
		"3\nĐiều 2. " + heading + "\n" + fullLine + "\nxã.\nĐiều 3. Dây\nDây phải bền.\nThư viện 3/3",
	})
	if err != nil {
		t.Fatal(err)
	}
	checkParts(t, draft.Articles,
		Article{"1", "Phạm vi", "1. " + fullLine + " " + fullLine + " Bộ - Thể thao theo quy định của pháp luật về điện " +
			"lực và về trật tự công cộng tại Điều 2. Việc này theo đúng quy định của pháp luật về điện lực, tại Nghị định " +
			"7/NĐ-CP và khoản 4 Điều này được bổ sung hằng năm.\n2. " + fullLine + " xã."},
		Article{"2", heading, fullLine + " xã."}, Article{"3", "Dây", "Dây phải bền."})
}

func TestFootnotesOfAConsolidatedTextLeaveItsArticles(t *testing.T) {
	const opening, note = "Luật Thả diều được sửa đổi, bổ sung bởi:", "1 Khoản này được sửa đổi năm 2031."
	draft, err := FromPDF([]string{opening + "\nĐiều 1. Phạm vi\n" + fullLine + "\n" + fullLine + " Hội\n" + note, "xã."})
	if err != nil {
		t.Fatal(err)
	}
	checkParts(t, draft.Articles,
		Article{Text: opening}, Article{"1", "Phạm vi", fullLine + " " + fullLine + " Hội xã."}, Article{Text: note})
}

func TestUnreadablePDFsAreRefused(t *testing.T) {
	for name, c := range map[string]struct {
		pages []string
		want  error
	}{
		"no pages":        {nil, errScan},
		"scan":            {[]string{"", ""}, errScan},
		"signed scan":     {[]string{"Ký bởi: Ủy ban nhân dân xã"}, errScan},
		"a page's OCR":    {[]string{typedPage, strings.Repeat("Nguoi tha dieu phai giu an toan. ", 9)}, errNoAccents},
		"old font":        {[]string{strings.Repeat("Ph¹m vi ®iÒu chØnh cña luËt nµy. ", 9)}, errOldFont},
		"long":            {[]string{strings.Repeat("a", MaxTextBytes+1)}, errTooLong},
		"blank last page": {[]string{typedPage + "\nNơi nhận:", ""}, nil},
	} {
		if _, err := FromPDF(c.pages); !errors.Is(err, c.want) {
			t.Errorf("%s: got %v, want %v", name, err, c.want)
		}
	}
}

func TestScannedPageIsNamed(t *testing.T) {
	for _, pages := range [][]string{{typedPage, "2", typedPage}, {typedPage, ""}} {
		_, err := FromPDF(pages)
		refusal, ok := errors.AsType[*node.Error](err)
		if !ok || refusal.Code != node.Invalid || !strings.HasPrefix(refusal.Message.EN, "page 2 ") {
			t.Errorf("got %v, want a refusal that names page 2", err)
		}
	}
}

func FuzzFromPDF(f *testing.F) {
	f.Add(decreeHead + "Điều 1. Hiệu lực\n1. Bãi bỏ Luật số 1/2020/QH14.\n" + typedPage + "\f2\nNơi nhận:")
	f.Fuzz(func(t *testing.T, text string) {
		if draft, err := FromPDF(strings.Split(text, "\f")); err == nil && len([]rune(draft.Title)) > maxTitle {
			t.Errorf("the title %q is too long", draft.Title)
		}
	})
}

func TestNumberOnTheNextLineStaysWithItsName(t *testing.T) {
	draft, err := FromPDF([]string{typedPage + "\nĐiều 1. Sửa đổi Luật Thả diều số\n99/2030/QH16\nDây phải bền."})
	if err != nil {
		t.Fatal(err)
	}
	checkParts(t, draft.Articles[1:], Article{"1", "Sửa đổi Luật Thả diều số 99/2030/QH16", "Dây phải bền."})
}

package sheet

import (
	"fmt"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/node/testkit/testbook"
)

func checkRefusal(t *testing.T, name string, content []byte, says ...string) {
	t.Helper()
	got, err := described(content)
	for _, want := range says {
		if node.CodeOf(err) != node.Invalid || !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s: got %q, %v; want a refusal that says %q", name, got, err, want)
		}
	}
}

func TestUTF16IsReadOnlyByItsMark(t *testing.T) {
	for name, text := range map[string]string{
		"ASCII": "a\tb\r\n1\t2\r\n", "Vietnamese": "Họ và tên\tThôn\r\nLò Văn Thử\tNà Một\r\n", "Western": "Lê\tcông an",
		"a blank row first": "\r\nĐỗ\tẤp", "XML": sameTableAsXML, "a web page": sameTableAsHTML,
	} {
		want := testkit.Must(described([]byte(text)))
		for _, order := range []unicode.Endianness{unicode.LittleEndian, unicode.BigEndian} {
			marked := testkit.Must(unicode.UTF16(order, unicode.UseBOM).NewEncoder().Bytes([]byte(text)))
			if got, err := described(marked); got != want || err != nil {
				t.Errorf("%s: got %q, %v; want %q", name, got, err, want)
			}
			checkRefusal(t, name, marked[2:], "UTF-16 without a byte order mark", "CSV UTF-8")
		}
	}
}

func TestTextThatIsWellSpelledInTwoEncodingsIsRefused(t *testing.T) {
	for name, c := range map[string]struct{ text, says string }{
		"Hoà sô or Hồ sơ":    {"Ho\xe0 s\xf4", "Windows-1258, TCVN3, VNI"},
		"gia sóc or gia súc": {"gia s\xf3c", "Windows-1258, TCVN3"},
		"Văn or Vãn":         {"V\xe3n", "Windows-1258, Windows-1252"},
	} {
		checkRefusal(t, name, []byte(c.text+"\r\n"), c.says, ".xlsx")
	}
}

func TestEncodingsThatGiveTheSameTextAreNoTie(t *testing.T) {
	for text, want := range map[string]string{"Nh\xe0 Nam": " 1: Nhà Nam", "30\xb0 \x96 5 m\xb2": " 1: 30° – 5 m²"} {
		if got, err := described([]byte(text + "\r\n")); got != want || err != nil {
			t.Errorf("got %q, %v; want %q", got, err, want)
		}
	}
}

func TestAWorkbookWithTwoPartsOfOneNameIsRefused(t *testing.T) {
	parts := map[string]string{"xl/workbook.xml": "<a/>", `XL\Workbook.xml`: "<a/>"}
	checkRefusal(t, "two main parts", testbook.Zip(parts), "damaged")
}

package slips

import (
	"bytes"
	"crypto/sha256"
	"flag"
	"fmt"
	"image/png"
	"io/fs"
	"os"
	"strings"
	"testing"
	"time"

	qr "github.com/piglig/go-qr"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/testkit"
)

var update = flag.Bool("update", false, "rewrite the golden file")

func slip(form string) Slip {
	return Slip{
		Form: form, Received: time.Date(2026, 12, 23, 9, 0, 0, 0, time.UTC), Printed: time.Date(2026, 12, 23, 9, 1, 0, 0, time.UTC), Code: "BL-261223-1007",
		Office: map[string]string{"name": "ỦY BAN NHÂN DÂN XÃ BẢO LÂM", "place": "Bảo Lâm", "signer": "Hoàng Văn Thử"},
		Values: map[string]string{"name": `Lò Thị <script>alert(1)</script>`, "procedure": "Đăng ký khai sinh", "due": "17:00 ngày 23/12/2026", "reason": "thiếu giấy chứng sinh"},
		Lists:  map[string][]string{"papers": {"Tờ khai đăng ký khai sinh", "Giấy chứng sinh"}, "missing": {"Giấy chứng sinh"}},
	}
}

func TestEverySlipIsFilledIn(t *testing.T) {
	for _, f := range Forms {
		b, err := Render(slip(f.ID))
		if err != nil {
			t.Errorf("%s: %v", f.ID, err)
			continue
		}
		text := string(b)
		for _, want := range []string{f.Title.VI, "BL-261223-1007", "Độc lập - Tự do - Hạnh phúc", "Đăng ký khai sinh", "ngày 23 tháng 12 năm 2026", "Lò Thị &lt;script&gt;", "<svg"} {
			if !strings.Contains(text, want) {
				t.Errorf("%s lacks %q", f.ID, want)
			}
		}
		if strings.Contains(text, "<script>") {
			t.Errorf("%s: what was typed became a script", f.ID)
		}
	}
}

// A scanner at the desk reads the dossier's number from the slip.
func TestTheCodeCanBeScanned(t *testing.T) {
	code, err := qr.EncodeText("BL-261223-1007", qr.Medium)
	testkit.Check(t, err)
	b, err := code.ToPNGBytes(qr.NewQrCodeImgConfig(4, 2))
	testkit.Check(t, err)
	picture, err := png.Decode(bytes.NewReader(b))
	testkit.Check(t, err)
	if got, err := qr.Decode(picture); err != nil || got != "BL-261223-1007" {
		t.Errorf("read %q, %v", got, err)
	}
}

func TestAnOfficesOwnForm(t *testing.T) {
	s := slip("receipt")
	s.Own = `<p>Hẹn {{.V.due}}</p>`
	if b, err := Render(s); err != nil || !strings.Contains(string(b), "<p>Hẹn 17:00 ngày 23/12/2026</p>") {
		t.Errorf("%s, %v", b, err)
	}
	for name, own := range map[string]string{
		"a broken one": "{{.V.due", "one that asks for what there isn't": "{{.Nobody.Knows}}", "one without end": `{{range .L.papers}}` + strings.Repeat("x", 30<<10) + `{{end}}`,
	} {
		s.Own, s.Lists = own, map[string][]string{"papers": make([]string, 20)}
		if _, err := Render(s); node.CodeOf(err) != node.Invalid {
			t.Errorf("%s: %v; want a sentence", name, err)
		}
	}
}

// A slip is printed again as it was, by whatever machine.
func TestAKeptSlipIsPrintedTheSame(t *testing.T) {
	s := slip("receipt")
	s.Printed = s.Printed.In(time.FixedZone("", 7*60*60))
	line, err := Keep(s)
	testkit.Check(t, err)
	again, err := Read(line)
	if err != nil || again.File != "receipt" {
		t.Fatalf("read %+v, %v", again, err)
	}
	first, err := Render(s)
	testkit.Check(t, err)
	if second, err := Render(again); err != nil || !bytes.Equal(first, second) {
		t.Errorf("printed again it is %s, %v", second, err)
	}
	again.File = "receipt-2031-01-01"
	if _, err := Render(again); node.CodeOf(err) != node.Unavailable {
		t.Errorf("on a form of a newer program: %v", err)
	}
	for i := range 400 { // which no compression shortens much
		s.Lists["papers"] = append(s.Lists["papers"], fmt.Sprintf("%x", sha256.Sum256([]byte{byte(i), byte(i >> 8)})))
	}
	if _, err := Keep(s); node.CodeOf(err) != node.TooLarge {
		t.Errorf("one that is too long: %v", err)
	}
}

// Offices have printed on these forms, and print those slips again: a text that differs is a
// file of its own, for what is received from a day on.
func TestFormsNeverChange(t *testing.T) {
	var b strings.Builder
	err := fs.WalkDir(files, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		text, err := files.ReadFile(name)
		fmt.Fprintf(&b, "%s %x\n", name, sha256.Sum256(text))
		return err
	})
	testkit.Check(t, err)
	const golden = "testdata/forms.golden"
	if *update {
		testkit.Check(t, os.WriteFile(golden, []byte(b.String()), 0o644))
	}
	want, err := os.ReadFile(golden)
	if err != nil || b.String() != string(want) {
		t.Errorf("a form has changed, %v; only new lines may come (go test -update)\ngot:\n%s\nwant:\n%s", err, b.String(), want)
	}
}

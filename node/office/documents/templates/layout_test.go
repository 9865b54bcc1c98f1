//go:build ondemand

package templates

import (
	"encoding/xml"
	"flag"
	"fmt"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/office/documents/templates/stock"
	"github.com/vungxa/vungxa/node/testkit"
)

var renderInto = flag.String("render", "", "render the stock templates with LibreOffice into this directory")

// annex has the sizes in points and the styles that annex I of NĐ 30/2020 gives to the parts of a document.
var annex = []struct {
	part, pattern string
	least, most   float64
	style         string // "b" for bold, "i" for italic
	mayLack       string // the templates that have no such part
}{
	{"state's name", `^CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM$`, 12, 13, "b", ""},
	{"motto", `^Độc lập - Tự do - Hạnh phúc$`, 13, 14, "b", ""},
	{"issuer", `^XÃ BẢO LÂM$`, 12, 13, "b", "declaration"},
	{"number", `^Số: `, 13, 13, "", "declaration"},
	{"place and date", `^Bảo Lâm, ngày`, 13, 14, "i", "minutes"},
	{"kind", `^(THÔNG BÁO|GIẤY MỜI|QUYẾT ĐỊNH|TỜ TRÌNH|BÁO CÁO|BIÊN BẢN|TỜ KHAI)$`, 13, 14, "b", "letter reply"},
	{"a letter's subject", `^V/v `, 12, 13, "", "notice invitation decision submission report minutes declaration"},
	{"addressees", `^Kính gửi:`, 13, 14, "", "notice invitation decision minutes"},
	{"grounds", `^Căn cứ `, 13, 14, "i", "letter reply notice invitation report minutes declaration"},
	{"text", `\./\.$|^Tôi cam đoan`, 13, 14, "", ""},
	{"signer's title", `^(CHỦ TỊCH|CHỦ TỌA|NGƯỜI YÊU CẦU)$`, 13, 14, "b", ""},
	{"signer's name", `^(Hoàng Văn Thắng|Nông Thị Hoa)$`, 13, 14, "b", ""},
	{"Nơi nhận", `^Nơi nhận:`, 12, 12, "bi", "declaration"},
	{"recipients", `^- Lưu: VT`, 11, 11, "", "declaration"},
}

// TestStockLayout is run by "make stock-templates". It needs LibreOffice, Poppler, and Times New Roman or Liberation
// Serif 2, which has the same widths.
func TestStockLayout(t *testing.T) {
	if *renderInto == "" {
		t.Fatal("it needs LibreOffice; run make stock-templates")
	}
	o, dir := newOffice(t), *renderInto
	testkit.Check(t, os.MkdirAll(dir, 0o755))
	orders := o.layoutOrders()
	profile := "-env:UserInstallation=file://" + t.TempDir()
	convert := []string{profile, "--headless", "--convert-to", "pdf", "--outdir", dir}
	for _, template := range stock.All {
		file, name := o.file(orders[template.ID]), filepath.Join(dir, template.ID+".docx")
		testkit.Equal(t, "the template", file.Template, template.ID)
		testkit.Check(t, os.WriteFile(name, file.Content, 0o644))
		convert = append(convert, name)
	}
	command(t, "soffice", convert...)
	for _, template := range stock.All {
		t.Run(template.ID, func(t *testing.T) {
			base := filepath.Join(dir, template.ID)
			command(t, "pdftoppm", "-r", "70", "-png", base+".pdf", base)
			pages := readPages(t, base+".pdf")
			checkMargins(t, pages)
			checkType(t, template.ID, pages)
		})
	}
}

func command(t *testing.T, name string, args ...string) []byte {
	t.Helper()
	out, err := exec.CommandContext(t.Context(), name, args...).Output()
	if err != nil {
		t.Fatalf("%s: %v", name, err)
	}
	return out
}

// zoom makes pdftohtml's whole numbers thirds of a point.
const zoom = 3

type pdfPage struct {
	Width  float64 `xml:"width,attr"`
	Height float64 `xml:"height,attr"`
	Fonts  []struct {
		Size   float64 `xml:"size,attr"`
		Family string  `xml:"family,attr"`
		Color  string  `xml:"color,attr"`
	} `xml:"fontspec"`
	Lines []pdfLine `xml:"text"`
}

type pdfLine struct {
	Top    float64 `xml:"top,attr"`
	Left   float64 `xml:"left,attr"`
	Width  float64 `xml:"width,attr"`
	Height float64 `xml:"height,attr"`
	Font   int     `xml:"font,attr"` // counted through all pages
	Markup string  `xml:",innerxml"`
}

var styleTag = regexp.MustCompile(`</?[bi]>`)

func (l pdfLine) text() string { return strings.TrimSpace(styleTag.ReplaceAllString(l.Markup, "")) }

func (l pdfLine) style() (style string) {
	for _, tag := range []string{"b", "i"} {
		if strings.Contains(l.Markup, "<"+tag+">") {
			style += tag
		}
	}
	return style
}

func readPages(t *testing.T, pdf string) []pdfPage {
	var document struct {
		Pages []pdfPage `xml:"page"`
	}
	out := command(t, "pdftohtml", "-xml", "-stdout", "-i", "-zoom", fmt.Sprint(zoom), pdf)
	testkit.Check(t, xml.Unmarshal(out, &document))
	return document.Pages
}

func millimetres(units float64) float64 { return math.Round(units / zoom / 72 * 25.4) }

// checkMargins measures how near the text comes to each edge. Only the second page onward has a number, at the top.
func checkMargins(t *testing.T, pages []pdfPage) {
	top, bottom, left, right := math.Inf(1), math.Inf(1), math.Inf(1), math.Inf(1)
	for i, page := range pages {
		if millimetres(page.Width) != 210 || millimetres(page.Height) != 297 {
			t.Errorf("page %d isn't A4", i+1)
		}
		numbered := false
		for _, line := range page.Lines {
			if line.text() == fmt.Sprint(i+1) && millimetres(line.Top) < 20 {
				numbered = true
			} else if line.text() != "" {
				top, bottom = min(top, line.Top), min(bottom, page.Height-line.Top-line.Height)
				left = min(left, line.Left)
				if !strings.HasSuffix(styleTag.ReplaceAllString(line.Markup, ""), " ") { // A space may hang outside.
					right = min(right, page.Width-line.Left-line.Width)
				} else {
					right = min(right, page.Width-line.Left-line.Width+line.Height/4)
				}
			}
		}
		if numbered != (i > 0) {
			t.Errorf("page %d: numbered is %t", i+1, numbered)
		}
	}
	top, bottom, left, right = millimetres(top), millimetres(bottom), millimetres(left), millimetres(right)
	t.Logf("%d pages; margins in mm: top %g, left %g, right %g; the text ends %g above the bottom", len(pages),
		top, left, right, bottom)
	if top < 20 || top > 25 || left < 30 || left > 35 || right < 15 || right > 20 || bottom < 20 {
		t.Error("the annex wants 20 to 25 at the top and bottom, 30 to 35 on the left, and 15 to 20 on the right")
	}
}

var times = regexp.MustCompile(`TimesNewRoman|LiberationSerif`)

func checkType(t *testing.T, id string, pages []pdfPage) {
	var sizes []float64
	var lines []pdfLine
	for _, page := range pages {
		lines = append(lines, page.Lines...)
		for _, font := range page.Fonts {
			sizes = append(sizes, math.Round(font.Size/zoom))
			if !times.MatchString(font.Family) || font.Color != "#000000" {
				t.Errorf("some text is in %s, %s", font.Family, font.Color)
			}
		}
	}
	var measured []string
	for _, want := range annex {
		pattern := regexp.MustCompile(want.pattern)
		i := slices.IndexFunc(lines, func(line pdfLine) bool { return pattern.MatchString(line.text()) })
		if i < 0 {
			if !strings.Contains(want.mayLack, id) {
				t.Errorf("%s: missing, or broken over two lines", want.part)
			}
			continue
		}
		size, style := sizes[lines[i].Font], lines[i].style()
		measured = append(measured, fmt.Sprintf("%s %g%s", want.part, size, style))
		if size < want.least || size > want.most || style != want.style {
			t.Errorf("%s: %g pt %q, want %g to %g pt %q", want.part, size, style, want.least, want.most, want.style)
		}
	}
	t.Log(strings.Join(measured, ", "))
}

//go:build ondemand

package docx

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// LibreOffice computes fields, headers and numbers as it lays out the pages, which the XML alone doesn't show.
func TestRenderedLettersHaveOnlyTheirOwnRecord(t *testing.T) {
	letters := map[string]string{ // The pages of one letter, with @ for the name.
		"word-inherited-header":   "Kính gửi @ | HEADER: hồ sơ của @ Phụ lục | ",
		"word-ref-field":          "Ông (bà) @ REF: @ | ",
		"word-numbering-by-style": "Quyết định cho @ Điều 1. a Điều 2. b Trang 1/1 | ",
		"word-page-x-of-y":        "Trang 1/1 Kính gửi: @ | ",
		"references":              "@ 1/2 @. | @ 2/2 Điều 1 @ Xem | ",
		"articles":                "Điều 1. @ Điều 2. @ Điều 3. hết | ",
		"name-at-the-end":         "UBND @ @ | ",
		"ends-with-table":         "1/2 @ | 2/2 hết | ",
	}
	dir, all := t.TempDir(), samples(t)
	convert := []string{"-env:UserInstallation=file://" + t.TempDir(), "--headless",
		"--convert-to", "pdf", "--outdir", dir}
	for name := range letters {
		convert = append(convert, filepath.Join(dir, name+".docx"))
		if err := os.WriteFile(convert[len(convert)-1], fillFile(t, all[name], citizens...), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if output, err := exec.Command("soffice", convert...).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, output)
	}
	for name, letter := range letters {
		text, err := exec.Command("pdftotext", "-layout", filepath.Join(dir, name+".pdf"), "-").Output()
		want := ""
		for _, c := range citizens {
			want += strings.ReplaceAll(letter, "@", c.Value("").Text)
		}
		squeeze := strings.NewReplacer("\f", "|", " ", "", "\n", "").Replace
		if err != nil || squeeze(string(text)) != squeeze(want) {
			t.Errorf("%s: got %q (%v), want %q", name, squeeze(string(text)), err, squeeze(want))
		}
	}
}

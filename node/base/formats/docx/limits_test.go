package docx

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/internal/testsize"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/docx/docxtest"
)

// maxAllocated bounds all that is allocated, even if it is freed again, and so the work as well as the memory.
const maxAllocated = 100 << 20

func allocatedBy(do func()) uint64 {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	do()
	runtime.ReadMemStats(&after)
	return after.TotalAlloc - before.TotalAlloc
}

// fillWithinLimits opens and fills a file, and fails if that allocates more than maxAllocated for each copy.
func fillWithinLimits(t *testing.T, content []byte, copies ...Values) (file []byte, err error) {
	t.Helper()
	allocated := allocatedBy(func() {
		var template *Template
		if template, err = Open(content); err == nil {
			file, err = template.Fill(copies...)
		}
	})
	if allocated > maxAllocated*uint64(len(copies)) {
		t.Errorf("a file of %d bytes allocated %d MB", len(content), allocated>>20)
	}
	if err != nil && node.CodeOf(err) != node.Invalid && node.CodeOf(err) != node.TooLarge {
		t.Errorf("the error is no sentence for a clerk: %v", err)
	}
	return file, err
}

// noise is text that compresses badly.
func noise(n int) string {
	text, random := make([]byte, n), rand.New(rand.NewPCG(1, 2))
	for i := range text {
		text[i] = 'a' + byte(random.IntN(26))
	}
	return string(text)
}

func TestSmallFilesThatAskForMuchWorkAreReadOrRefusedWithinTheLimits(t *testing.T) {
	testsize.FullOnly(t)
	many := strings.Repeat
	inRun := func(content string) string { return "<w:p><w:r>" + content + "</w:r></w:p>" }
	begin, end := `<w:fldChar w:fldCharType="begin"/>`, `<w:fldChar w:fldCharType="end"/>`
	wide := "<w:rPr>" + many("<w:b/>", 90_000) + "</w:rPr>"
	for name, c := range map[string]struct {
		body   string
		copies int
		want   error
	}{
		"elements":             {many("<a/>", 190_000), 1, nil},
		"elements and texts":   {many("<a/>x", 300_000), 1, errNodes},
		"attributes":           {"<a" + many(` a=""`, 700_000) + "/>", 1, errNodes},
		"fewer attributes":     {"<a" + many(` a=""`, 190_000) + "/>", 1, nil},
		"comments":             {many("<!---->", 500_000), 1, errNodes},
		"placeholders":         {paragraph(many("{{A}}", 700_000)), 1, errPlaceholders},
		"long text":            {paragraph(many("a", 4_000_000)), 1, nil},
		"opening braces":       {paragraph(many("{{"+many("a", 130), 30_000)), 1, nil},
		"closing braces":       {paragraph(many("}", 4_000_000)), 1, nil},
		"a wide run":           {inRun("<w:t>{{A}}</w:t>" + many("<w:tab/>", 90_000)), 1, nil},
		"a wide format":        {inRun(wide + "<w:t>" + many("{{A}}", 4000) + "</w:t>"), 1, errSteps},
		"nested insertions":    {many("<w:ins>", 110) + many("<a/>", 190_000) + many("</w:ins>", 110), 1, nil},
		"nested rows":          {many("<w:tr>", 110) + many("<a/>", 190_000) + many("</w:tr>", 110), 1, nil},
		"nested fields":        {inRun(many(begin, 40_000) + many(end, 40_000)), 1, errFieldDepth},
		"a list within a list": {paragraph("{{L.x}}{{M.x}}"), 1, errMemory},
		"a long row":           {table(row(many(paragraph("{{L.x}}"), 2000))), 1, errMemory},
		"copies of elements":   {many("<w:p/>", 50_000), 500, errSteps},
		"copies of bookmarks":  {many(bookmark("1", many("A", 500_000), ""), 4), 500, errSteps},
		"copies of fields":     {many(field("PAGE"), 5000), 500, errSteps},
		"copies of text":       {paragraph(many(`"`, 1_000_000)), 500, errWritten},
		"copies of noise":      {paragraph(noise(600_000)), 500, errMemory},
		"copies of sections":   {many("<w:p><w:pPr>"+headed+"</w:pPr></w:p>", 10_000), 500, errSteps},
	} {
		content := docxtest.Zip(t, withParts(c.body, map[string]string{"header": paragraph("{{A}}")}))
		t.Run(name, func(t *testing.T) {
			inner := slices.Repeat([]data{{"M.x": "a"}}, 2000)
			values := data{"A": "a", "L": slices.Repeat([]data{{"L.x": "a", "M": inner}}, 2000)}
			_, err := fillWithinLimits(t, content, slices.Repeat([]Values{values}, c.copies)...)
			if !errors.Is(err, c.want) {
				t.Errorf("got %v, want %v", err, c.want)
			}
		})
	}
}

func TestEachRefusalNamesItsLimit(t *testing.T) {
	parts := with(nil)
	for i := range maxParts {
		parts[fmt.Sprint(i)] = ""
	}
	if _, err := Open(docxtest.Zip(t, parts)); !errors.Is(err, errParts) {
		t.Errorf("too many parts: %v", err)
	}
	for err, limit := range map[error]string{
		ErrTooLarge: "512 KB", errParts: "200", errNodes: "200 ", errPlaceholders: "5000", errDepth: "120 ",
		errFieldDepth: "20 ", errMemory: "48 MB", errSteps: "9 ", errWritten: "96 MB",
	} {
		if text := node.Reason(err); !strings.Contains(text.VI, "tối đa "+limit) || !strings.Contains(text.EN, limit) {
			t.Errorf("%v doesn't name %s", text, limit)
		}
	}
}

// Word repeats the formatting in every paragraph, run and cell.
func TestTheLongestListsFitInTemplatesAsWordWritesThem(t *testing.T) {
	testsize.FullOnly(t)
	format := `<w:rPr>` + font(serifFont) + `<w:sz w:val="26"/><w:szCs w:val="26"/><w:lang w:val="vi-VN"/></w:rPr>`
	line := func(text string) string {
		return `<w:p><w:pPr><w:spacing w:before="60" w:after="60"/><w:jc w:val="both"/>` + format + `</w:pPr><w:r>` +
			format + `<w:t>` + text + `</w:t></w:r></w:p>`
	}
	cell := `<w:tcPr><w:tcW w:w="900" w:type="dxa"/><w:vAlign w:val="center"/></w:tcPr>` + line("{{L.x}}")
	report := open(t, docxtest.Parts(table(row(slices.Repeat([]string{cell}, 12)...))))
	fillFile(t, report, data{"L": slices.Repeat([]data{{"L.x": "Nông Thị Hoa, thôn Nà Mẫu"}}, 2000)})

	letter := open(t, withParts(strings.Repeat(line("Kính gửi {{A}}."), 150)+headed,
		map[string]string{"header": line("{{A}}")}))
	var copies []Values
	for i := range 500 {
		copies = append(copies, citizen(fmt.Sprint("Hộ ", i)))
	}
	fillFile(t, letter, copies...)
}

// FuzzFill holds that any template is refused, or filled into well-formed XML, within the limits. The middle of the
// body is repeated, since the fuzzer's own inputs are too short to cost much.
func FuzzFill(f *testing.F) {
	f.Add("", paragraph("{{", "A}}")+table(row(paragraph("{{L.x}}{{omit}}"))), "", uint16(1), "", "a\nb")
	f.Add(`<w:p><w:pPr><w:numPr><w:numId w:val="1"/></w:numPr><w:sectPr/></w:pPr><w:ins>`, run("{{A}}"),
		`</w:ins></w:p>`+headed, uint16(300), field("NUMPAGES"), "<")
	f.Add(`<w:p><w:pPr><w:pStyle w:val="Con"/></w:pPr>`, bookmark("0", "a", run("{{L.x}}"))+simpleField("REF a", "1"),
		`</w:p>`+textBox+headed, uint16(2), `<v:textpath string="{{A}}"/>`+field("SEQ a"), "\t")
	f.Fuzz(func(t *testing.T, before, middle, after string, times uint16, header, value string) {
		middle = strings.Repeat(middle, min(int(times), maxUnpacked/(len(middle)+1)))
		parts := withParts(before+middle+after, map[string]string{"header": header, "styles": "", "numbering": ""})
		for _, name := range []string{"word/styles.xml", "word/numbering.xml"} {
			parts[name] = articles()[name]
		}
		content := docxtest.Zip(t, parts)
		values := data{"A": value, "L": []data{{"L.x": value}, {}}}
		for _, copies := range [][]Values{{values}, {values, values}} {
			if file, err := fillWithinLimits(t, content, copies...); err == nil {
				for _, part := range docxtest.Unzip(t, file) {
					docxtest.TextOf(t, part)
				}
			}
		}
	})
}

func TestAStoredTemplateIsFilledIfAnEarlierReleaseAcceptedIt(t *testing.T) {
	formatted := `<w:p><w:pPr><w:jc w:val="both"/><w:spacing w:before="60" w:after="60"/></w:pPr><w:r><w:rPr><w:b/>` +
		`<w:rFonts w:ascii="Arial" w:hAnsi="Arial"/><w:sz w:val="28"/><w:szCs w:val="28"/></w:rPr>` +
		`<w:t>Điều</w:t></w:r></w:p>`
	named := docxtest.Paragraph("{{Name}}")
	for refusal, body := range map[error]string{
		errNodes: named + strings.Repeat(formatted, 15_000), errPlaceholders: strings.Repeat(named, maxPlaceholders+1),
	} {
		content := docxtest.Zip(t, docxtest.Parts(body))
		if _, err := Open(content); !errors.Is(err, refusal) {
			t.Errorf("as an upload: got %v, want %v", err, refusal)
		}
		template, err := OpenStored(content)
		if err == nil {
			_, err = template.Fill(data{})
		}
		if err != nil {
			t.Errorf("as a stored template: %v", err)
		}
	}
	tooLong := docxtest.Zip(t, docxtest.Parts(strings.Repeat("<a/>", 300_001)))
	if _, err := OpenStored(tooLong); !errors.Is(err, errNodes) {
		t.Errorf("beyond the earlier limit: got %v", err)
	}
}

func TestAStoredTemplateMayHavePartsWhoseNamesDifferOnlyInEscapes(t *testing.T) {
	parts := docxtest.Parts(docxtest.Paragraph("{{Name}}"))
	parts["customXml/a b.xml"], parts["customXml/a%20b.xml"] = "<a/>", "<b/>"
	content := docxtest.Zip(t, parts)
	if _, err := Open(content); err == nil {
		t.Error("it is accepted as an upload")
	}
	if _, err := OpenStored(content); err != nil {
		t.Errorf("as a stored template: %v", err)
	}
}

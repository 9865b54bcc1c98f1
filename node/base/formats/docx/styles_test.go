package docx

import (
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/base/formats/docx/docxtest"
)

func font(name string) string { return `<w:rFonts w:ascii="` + name + `" w:hAnsi="` + name + `"/>` }

func TestOnlyTheValueLeavesAnOldFont(t *testing.T) {
	body := fill(t, openFile(t, "word-old-font"), citizens[0])[docxtest.Body]
	same(t, "fonts", captures(`w:hAnsi="([^"]*)"`, body), ".VnTime", serifFont)
}

func TestAnOldFontIsFoundWhereverItIsSet(t *testing.T) {
	style := func(id, more, name string) string {
		return `<w:style w:type="paragraph" w:styleId="` + id + `"` + more +
			`<w:rPr>` + font(name) + `</w:rPr></w:style>`
	}
	defaults := `<w:docDefaults><w:rPrDefault><w:rPr>` + font(".VnTime") + `</w:rPr></w:rPrDefault></w:docDefaults>`
	heir := `<w:style w:styleId="B"><w:basedOn w:val="A"/></w:style>`
	circle := style("A", `><w:basedOn w:val="B"/>`, ".VnTime")
	for name, c := range map[string]struct{ styles, paragraph, run, want string }{
		"the run":             {"", "", font("VNI-Helve"), "Arial"},
		"only capitals":       {"", "", font(".VnTimeH"), serifFont + " caps"},
		"the defaults":        {defaults, "", "", serifFont},
		"the default style":   {style("A", ` w:default="1">`, "VNI-Times"), "", "", serifFont},
		"an inherited style":  {heir + style("A", ">", ".VnArial"), `<w:pStyle w:val="B"/>`, "", "Arial"},
		"the run's style":     {style("A", ">", ".VnTime"), "", `<w:rStyle w:val="A"/>`, serifFont},
		"a circle":            {heir + circle, `<w:pStyle w:val="B"/>`, "", serifFont},
		"overridden":          {defaults, "", font("Tahoma"), "Tahoma"},
		"overridden by style": {defaults + style("A", ">", "Tahoma"), `<w:pStyle w:val="A"/>`, "", ""},
	} {
		body := `<w:p><w:pPr>` + c.paragraph + `</w:pPr><w:r><w:rPr>` + c.run + `</w:rPr><w:t>{{A}}</w:t></w:r></w:p>`
		body = fill(t, open(t, withParts(body, map[string]string{"styles": c.styles})), citizens[0])[docxtest.Body]
		got := append(captures(`w:hAnsi="([^"]*)"`, body), captures(`<w:(caps)`, body)...)
		same(t, name, []string{strings.Join(got, " ")}, c.want)
	}
}

func TestAWatermarkLeavesAnOldFont(t *testing.T) {
	body := `<v:textpath style="font-family:&quot;.VnTime&quot;;font-size:1pt" string="{{A}}"/>`
	body = fill(t, open(t, docxtest.Parts(body)), citizens[0])[docxtest.Body]
	same(t, "the style", captures(`style="([^"]*)"`, body), "font-family:&#34;Times New Roman&#34;;font-size:1pt")
}

package templates

import (
	"regexp"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/internal/base/docx/docxtest"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/internal/testkit"
)

// Word reads what follows a comma in a style's name as an alias, and the Open XML SDK refuses it.
var styleWithComma = regexp.MustCompile(`<w:name w:val="[^"]*,[^"]*"`)

func TestOfficeFilesFromStockTemplatesHaveValidStyleNames(t *testing.T) {
	o := newOffice(t)
	keep := func(name string, file []byte) {
		docxtest.Keep(t, name, file)
		if style := styleWithComma.FindString(docxtest.Unzip(t, file)["word/styles.xml"]); style != "" {
			t.Errorf("%s has the style %s", name, style)
		}
	}
	keepFilled := func(name string, order fileOrder) {
		file := o.file(order).Content
		if keep(name, file); strings.Contains(docxtest.Text(t, file), "{{") {
			t.Errorf("%s has a placeholder left", name)
		}
	}
	for id, order := range o.layoutOrders() {
		keepFilled("one-"+id, order)
	}
	o.petition()
	o.meeting()
	o.dossier()
	for _, id := range []string{"outgoing", "dossiers", "petitions", "meetings"} {
		for _, template := range testkit.Must(o.offered(testkit.Must(o.register(id)))) {
			keep("stock-"+id+"-"+template.ID, testkit.Must(o.content(t.Context(), template, false)))
			if id != outgoingRegister {
				keepFilled("many-"+id+"-"+template.ID, ofList(id, template.ID, route.SearchBody{}))
			}
		}
	}
	keepFilled("withdrawn", ofValues("outgoing", draft("CV", "Thử", values{"TrangThai": "withdrawn"})))
	trial := WordTrial{Content: docxtest.File(t, "{{NguoiGui}}")}
	keep("trial", testkit.Must(o.Try(t.Context(), o.caller, "petitions", trial)).Content)
}

package docx

import (
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
)

// The reasons why a Word file isn't safe to pass on.
var (
	ErrMacros = invalid("Tệp này có macro. Hãy lưu lại thành .docx (Word Document) để bỏ macro.",
		"this file has macros; save it as .docx (Word Document) to remove them")
	ErrEmbedded = invalid("Tệp này có nhúng một tệp hoặc đối tượng khác. Hãy xóa đối tượng đó, hoặc thay bằng ảnh.",
		"this file has another file or object embedded; delete it, or replace it with a picture")
	ErrExternal = invalid(
		"Tệp này lấy ảnh hoặc dữ liệu từ tệp khác hay từ mạng. Hãy ngắt các liên kết đó trong Word rồi lưu lại.",
		"this file takes pictures or data from another file or the network; break those links in Word and save it")
)

var noteLinks = node.Text{
	VI: "Mẫu có liên kết tới trang web hoặc thư điện tử. Các liên kết đó được giữ nguyên.",
	EN: "The template has links to web pages or e-mail addresses. They are kept.",
}

// embeddedKinds are the relationships by which a document holds something that another program opens.
var embeddedKinds = []string{"oleobject", "package", "control", "afchunk", "subdocument", "frame", "webextension"}

// textKinds are the relationships to the other parts that are checked and may be changed.
var textKinds = []string{"header", "footer", "footnotes", "endnotes", "settings", "numbering"}

// commentKinds are the relationships to the comments, and to the parts that refer to them or name their authors.
var commentKinds = []string{"comments", "commentsExtended", "commentsIds", "commentsExtensible", "people"}

// harmlessFields are the field codes that read nothing outside the document.
var harmlessFields = strings.Fields(`= AUTHOR CREATEDATE DATE EQ FILENAME FORMCHECKBOX FORMDROPDOWN FORMTEXT
	MERGEFIELD NOTEREF NUMPAGES PAGE PAGEREF PRINTDATE REF SAVEDATE SECTION SECTIONPAGES SEQ SHAPE STYLEREF SYMBOL TIME
	TITLE TOC`)

var (
	clickable     = regexp.MustCompile(`(?i)^(https?://|mailto:)`)
	fieldKeyword  = regexp.MustCompile(`^\s*(=|[^\s\\"]*)[\s"]*`)
	wordNamespace = regexp.MustCompile(`/wordprocessingml/(2006/)?main$`)
)

// checkSafety parses the parts that may hold text or references, and checks them.
func (t *Template) checkSafety() error {
	for _, name := range slices.Sorted(maps.Keys(t.parts)) {
		if own := relationshipsOf(t.main); name != own && strings.EqualFold(name, own) {
			return ErrDamaged // Word would read it, and with it headers that aren't checked below.
		}
		if strings.EqualFold(path.Ext(name), ".rels") {
			if err := t.checkRelationships(name); err != nil {
				return err
			}
		}
	}
	names := []string{t.main}
	for _, rel := range t.relationships(t.main) {
		kind := path.Base(rel.get("Type"))
		if slices.Contains(textKinds, strings.ToLower(kind)) || slices.Contains(commentKinds, kind) {
			names = append(names, resolve(t.main, rel.get("Target")))
		}
	}
	for _, name := range slices.Compact(slices.Sorted(slices.Values(names))) {
		root, err := t.tree(name)
		if err != nil {
			return err
		}
		if !usesUsualPrefix(root) {
			return ErrDamaged
		}
		t.acceptChanges(root)
		if err := t.checkFields(root); err != nil {
			return err
		}
	}
	return nil
}

// usesUsualPrefix reports whether Word's elements all have the prefix "w", by which this package finds them.
func usesUsualPrefix(root *element) bool {
	usual := true
	root.each(func(e *element) {
		for _, attr := range e.attrs {
			if strings.HasPrefix(attr.name, "xmlns") && wordNamespace.MatchString(attr.value) {
				usual = usual && attr.name == "xmlns:w"
			}
		}
	})
	return usual
}

func (t *Template) checkRelationships(name string) error {
	list, err := t.tree(name)
	if err != nil {
		return err
	}
	// Word notes on which of the author's own templates a document was based, and would look for that file.
	list.children = slices.DeleteFunc(list.children, func(rel *element) bool {
		return path.Base(rel.get("Type")) == "attachedTemplate"
	})
	for _, rel := range list.children {
		switch kind, target := strings.ToLower(path.Base(rel.get("Type"))), rel.get("Target"); {
		case kind == "vbaproject":
			return ErrMacros
		case kind == "hyperlink" && clickable.MatchString(target):
			t.note(noteLinks)
		case strings.EqualFold(rel.get("TargetMode"), "External") && !strings.HasPrefix(target, "#"):
			return ErrExternal
		case slices.Contains(embeddedKinds, kind):
			return ErrEmbedded
		}
	}
	return nil
}

// checkFields refuses field codes such as DDE and INCLUDETEXT, however they are split into runs.
func (t *Template) checkFields(root *element) error {
	var codes []string
	var open []*strings.Builder // of the fields that have begun; nil once a field's result has begun
	finish := func() {
		if last := len(open) - 1; last >= 0 && open[last] != nil {
			codes, open[last] = append(codes, open[last].String()), nil
		}
	}
	root.each(func(e *element) {
		switch mark := e.get("w:fldCharType"); {
		case e.name == "w:fldSimple":
			codes = append(codes, e.get("w:instr"))
		case mark == "begin":
			open = append(open, &strings.Builder{})
		case mark == "separate":
			finish()
		case mark == "end" && len(open) > 0:
			finish()
			open = open[:len(open)-1]
		case (e.name == "w:instrText" || e.name == "w:t") && len(open) > 0 && open[len(open)-1] != nil:
			open[len(open)-1].WriteString(e.content())
		}
	})
	if len(open) > 0 {
		return ErrDamaged
	}
	for _, code := range codes {
		if err := t.checkField(code); err != nil {
			return err
		}
	}
	return nil
}

func (t *Template) checkField(code string) error {
	match := fieldKeyword.FindStringSubmatch(code)
	switch keyword, rest := strings.ToUpper(match[1]), code[len(match[0]):]; {
	case slices.Contains(harmlessFields, keyword), keyword == "HYPERLINK" && strings.HasPrefix(rest, `\l`):
	case keyword == "HYPERLINK" && clickable.MatchString(rest):
		t.note(noteLinks)
	default:
		return invalid("Tệp này có trường Word “%.20s”, có thể lấy dữ liệu từ bên ngoài. "+
			"Trong Word, nhấn Alt+F9 để thấy trường đó rồi xóa đi.",
			"this file has the Word field “%.20s”, which may fetch data from outside; "+
				"in Word, press Alt+F9 to see the field, and delete it", keyword)
	}
	return nil
}

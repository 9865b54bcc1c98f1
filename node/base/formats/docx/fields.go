package docx

import (
	"slices"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/formats/upload"
)

// wordField is a place whose text Word computes from a code, such as PAGE. The file also has the last result.
type wordField struct {
	code   string   // with "{" in place of each field within it
	simple *element // if the whole field is one element
	// Otherwise it is spread over runs.
	texts []*element // that hold its own code
	head  []*element // the marks and texts before its result, including those of the fields within its code
	end   *element
}

var fieldKeyword = lazyregexp.New(`^\s*(=|[^\s\\"]*)[\s"]*`)

// split returns the code's first word in capitals, and the rest.
func (f wordField) split() (keyword, rest string) {
	match := fieldKeyword.FindStringSubmatch(f.code)
	return strings.ToUpper(match[1]), f.code[len(match[0]):]
}

// setCode replaces the code, unless another field computes a part of it.
func (f wordField) setCode(code string) {
	switch {
	case code == f.code || strings.Contains(f.code, "{"):
	case f.simple != nil:
		f.simple.set("w:instr", code)
	default:
		for _, text := range f.texts {
			text.set("xml:space", "preserve")
			text.children, code = []*element{{text: code}}, ""
		}
	}
}

// unlink leaves only the last result, as ordinary text.
func (f wordField) unlink() {
	if f.simple != nil {
		f.simple.remove("w:fldData")
		f.simple.unwrap()
		return
	}
	for _, e := range f.head {
		e.erase()
	}
	f.end.erase()
}

// fieldScanner finds fields, however their codes are split into runs.
type fieldScanner struct {
	found []wordField
	open  []*openField
	seen  []*element // the marks and texts of all fields so far
	deep  bool       // they are nested more deeply than maxFieldDepth
}

type openField struct {
	wordField
	text  strings.Builder
	begin int // an index in seen
}

func (s *fieldScanner) visit(e *element) {
	switch mark := e.get("w:fldCharType"); {
	case s.deep:
	case e.name == "w:fldSimple":
		s.addCode("{")
		s.found = append(s.found, wordField{code: e.get("w:instr"), simple: e})
	case mark == "begin":
		s.addCode("{")
		s.open = append(s.open, &openField{begin: len(s.seen)})
		s.seen, s.deep = append(s.seen, e), len(s.open) > maxFieldDepth
	case len(s.open) == 0:
	case mark == "separate":
		s.endCode(e)
	case mark == "end":
		s.endCode(e)
		s.last().end = e
		s.found, s.open = append(s.found, s.last().wordField), s.open[:len(s.open)-1]
	case e.name == "w:instrText" || e.name == "w:t":
		if s.seen = append(s.seen, e); s.addCode(e.content()) {
			s.last().texts = append(s.last().texts, e)
		}
	}
}

func (s *fieldScanner) last() *openField { return s.open[len(s.open)-1] }

// addCode adds to the innermost field's code, and reports whether there is one that hasn't ended.
func (s *fieldScanner) addCode(text string) bool {
	if len(s.open) == 0 || s.last().head != nil {
		return false
	}
	s.last().text.WriteString(text)
	return true
}

func (s *fieldScanner) endCode(mark *element) {
	s.seen = append(s.seen, mark)
	if field := s.last(); field.head == nil {
		field.code, field.head = field.text.String(), s.seen[field.begin:]
	}
}

// The keywords of fields, by what becomes of them. Any other field is replaced by its last result.
var (
	// keptFields read nothing outside the document.
	keptFields = strings.Fields(`= AUTHOR CREATEDATE DATE EQ FILENAME FORMCHECKBOX FORMDROPDOWN FORMTEXT MERGEFIELD
		NOTEREF NUMPAGES PAGE PAGEREF PRINTDATE REF SAVEDATE SECTION SECTIONPAGES SEQ SHAPE STYLEREF SYMBOL TIME
		TITLE TOC`)
	// refusedFields take text from other files or programs, which their author would expect to go on.
	refusedFields = strings.Fields(`DATABASE DDE DDEAUTO INCLUDE INCLUDETEXT LINK`)
)

// checkFields leaves only the fields that read nothing outside the document, and links that a reader has to click.
func (t *Template) checkFields(name string) error {
	var scanner fieldScanner
	switch t.trees[name].each(scanner.visit); {
	case scanner.deep:
		return errFieldDepth
	case len(scanner.open) > 0:
		return upload.ErrDamaged
	}
	for _, field := range scanner.found {
		keyword, rest := field.split()
		switch {
		case slices.Contains(keptFields, keyword), keyword == "HYPERLINK" && strings.HasPrefix(rest, `\l`):
			t.varying[name] = t.varying[name] || keyword != "PAGE"
		case keyword == "HYPERLINK" && clickable.MatchString(rest):
			t.note(noteLinks)
		case slices.Contains(refusedFields, keyword):
			return invalid("Tệp này có trường Word “%s”, có thể lấy dữ liệu từ bên ngoài. "+
				"Trong Word, nhấn Alt+F9 để thấy trường đó rồi xóa đi.",
				"this file has the Word field “%s”, which may fetch data from outside; "+
					"in Word, press Alt+F9 to see the field, and delete it", keyword)
		default:
			t.note(noteLeftovers)
			field.unlink()
		}
	}
	return nil
}

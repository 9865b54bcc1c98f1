// Package extract finds a person's name, identity number, date of birth, address and telephone number, and the
// requested procedure, in the text of a form, a letter or an identity card.
//
// It uses rules rather than a trained model. Forms label their fields, so it looks for those labels (labels.go),
// tolerating OCR errors, and reads what follows them (values.go). Each value is returned as written on the paper, with
// its position.
package extract

import (
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/ml"
	"github.com/vungxa/vungxa/node/ml/procedure"
	"github.com/vungxa/vungxa/node/packs/procedures"
)

// The names of the fields that can be extracted from a document.
const (
	Name      = "name"
	Number    = "number"
	Born      = "born" // as 1990-02-14
	Address   = "address"
	Phone     = "phone"
	Procedure = "procedure" // its code
)

// Fields are the fields in the order of a form.
var Fields = []string{Procedure, Name, Number, Born, Address, Phone}

// MaxText is how many characters of a text are read.
const MaxText = 20_000

// Found is a value, and the characters From..To-1 of Paper.Text where it was read.
type Found struct {
	ml.Suggestion[string]
	From, To int
}

// Paper is a document's text with the fields that were extracted from it.
type Paper struct {
	Text   []rune // in NFC
	Fields map[string]Found
}

// reader has a text twice, character for character: as it is, and in lower case without accents.
type reader struct {
	Paper
	plain string // ASCII, so that its bytes count as the characters of Text
}

// Read finds the fields of a text. Where it names several people, it takes the first, who on
// official forms is the applicant.
func Read(text string) (Paper, error) {
	runes := []rune(norm.NFC.String(text))
	r := newReader(runes[:min(len(runes), MaxText)])
	if r.card() {
		return r.Paper, nil
	}
	r.labelled()
	r.unlabelled()
	r.compare()
	return r.Paper, r.procedure()
}

func newReader(text []rune) *reader {
	plain := make([]byte, len(text))
	for i, c := range text {
		switch folded := fold.Text(string(c)); {
		case c == '\n' || c == '\t': // a tab ends a table's cell
			plain[i] = byte(c)
		case unicode.IsSpace(c):
			plain[i] = ' '
		case c == '…':
			plain[i] = '_' // like a row of dots, it stands for an empty line to write on
		case len(folded) == 1:
			plain[i] = folded[0]
		default:
			plain[i] = '~'
		}
	}
	return &reader{Paper{text, map[string]Found{}}, string(plain)}
}

// take stores an extracted value for a field, unless the field already has one.
func (r *reader) take(field string, v value, score float64, why node.Text) {
	if _, has := r.Fields[field]; !has && v.text != "" {
		r.Fields[field] = Found{ml.Suggestion[string]{Value: v.text, Score: score, Why: why}, v.from, v.to}
	}
}

// card reads an identity card's QR code: number|older number|name|born|sex|address|issued.
func (r *reader) card() bool {
	parts := strings.Split(r.plain, "|")
	if len(parts) < 6 || !wholeNumber.MatchString(parts[0]) {
		return false
	}
	from := 0
	for i, field := range []string{Number, "", Name, Born, "", Address} {
		to := from + len(parts[i])
		if field != "" {
			r.take(field, readers[field](r, from, to), 1, node.Text{VI: "từ mã QR của thẻ căn cước", EN: "from the identity card's QR code"})
		}
		from = to + 1
	}
	return true
}

// labelled reads what follows each label, up to the next.
func (r *reader) labelled() {
	labels := r.labels()
	for i, l := range labels {
		if l.field == Name && r.Fields[Name].Value != "" && r.name(l.to, r.end(labels, i)).text != r.Fields[Name].Value || l.field == another && len(r.Fields) > 0 {
			r.plain = r.plain[:l.from] // the rest is about somebody else
			return
		}
		if read := readers[l.field]; read != nil {
			quote := "“" + string(r.Text[l.from:l.to]) + "”"
			r.take(l.field, read(r, l.to, r.end(labels, i)), l.score, node.Text{VI: "đứng sau " + quote, EN: "it follows " + quote})
		}
	}
}

func (r *reader) end(labels []label, i int) int {
	if i+1 < len(labels) {
		return labels[i+1].from
	}
	return len(r.plain)
}

// unlabelled extracts the values that can be recognised by their format alone.
func (r *reader) unlabelled() {
	byForm := node.Text{VI: "theo dạng của nó", EN: "by its form"}
	if v := r.number(0, len(r.plain)); len(v.text) == 12 {
		r.take(Number, v, 0.7, byForm)
	}
	r.take(Phone, r.phone(0, len(r.plain)), 0.6, byForm)
	if opening.MatchString(r.plain) && len(r.Fields) > 0 {
		if v := r.name(0, len(r.plain)); v.text == string(r.Text[v.from:v.to]) { // a heading has other capitals
			r.take(Name, v, 0.6, byForm)
		}
	}
	for _, at := range titled.FindAllStringSubmatchIndex(r.plain, 6) {
		if v := r.name(at[1], len(r.plain)); v.text != "" && unicode.IsUpper(r.Text[v.from]) && !r.addressed(at[2]) {
			r.take(Name, v, 0.6, byForm)
		}
	}
	if name, has := r.Fields[Name]; has {
		const reach = 60
		if v := r.place(name.To, len(r.plain)); v.from-name.To <= reach {
			r.take(Address, v, 0.5, byForm)
		}
	}
	if number := r.Fields[Number].Value; len(number) == 12 {
		if v := r.date(0, len(r.plain)); v.text != "" && v.text[2:4] == number[4:6] {
			r.take(Born, v, 0.7, node.Text{VI: "năm khớp với số định danh", EN: "its year fits the number"})
		}
	}
}

// compare checks the year of birth against the fifth and sixth digit of a personal number.
func (r *reader) compare() {
	number, born := r.Fields[Number].Value, r.Fields[Born].Value
	if len(number) != 12 || born == "" || number[4:6] == born[2:4] {
		return
	}
	for _, field := range []string{Number, Born} {
		f := r.Fields[field]
		f.Score, f.Why = 0.3, node.Text{VI: "năm sinh không khớp với số định danh; hãy xem lại", EN: "the year of birth doesn't fit the number; look again"}
		r.Fields[field] = f
	}
}

// minProcedure is the score below which a title or request is about no known procedure.
const minProcedure = 0.3

// procedure finds the procedure that a document applies for, from its title and the request that it states.
func (r *reader) procedure() error {
	model, err := procedure.Shipped()
	if err != nil {
		return err
	}
	list, err := procedures.All()
	if err != nil {
		return err
	}
	whole := newReader(r.Text)
	for _, at := range request.FindAllStringSubmatchIndex(whole.plain, 6) {
		v := whole.trimmed(at[2], at[3])
		if len(fold.Words(v.text)) < 2 {
			continue
		}
		said := model.Suggest(v.text, 1)
		if named := list.Find(v.text, nil, 1); len(named) > 0 && isCalled(named[0], v.text, list) {
			said = []ml.Suggestion[string]{{Value: named[0].Code, Score: 0.9, Why: node.Text{VI: "giấy ghi tên thủ tục", EN: "the paper names it"}}}
		}
		stated := strings.HasSuffix(whole.plain[:at[0]], "noi dung ") // one form serves all procedures of residence
		if len(said) > 0 && said[0].Score >= minProcedure && (stated || said[0].Score > r.Fields[Procedure].Score+0.2) {
			r.Fields[Procedure] = Found{said[0], v.from, v.to}
		}
	}
	return nil
}

func isCalled(f procedures.Found, text string, list *procedures.List) bool {
	words := strings.Join(fold.Words(text), " ")
	return slices.ContainsFunc(append([]string{f.Name}, list.Said(f.Code)...), func(name string) bool {
		return strings.TrimPrefix(strings.Join(fold.Words(name), " "), "thu tuc ") == words
	})
}

package sources

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/packs/procedures"
	"github.com/vungxa/vungxa/node/records/schema"
)

// TieText is a text in both languages.
type TieText node.Text

// TieRegister describes a register to the page on which the clerk chooses what a report's cells count.
type TieRegister struct {
	ID     string     `json:"id"`
	Label  TieText    `json:"label"`
	Staged bool       `json:"staged" doc:"Its records are received and finished."`
	Timed  bool       `json:"timed" doc:"Its records have deadlines."`
	Fields []TieField `json:"fields" nullable:"false"`
}

// TieField is a field that a tie can name. A list can show any but those that are matched by words.
type TieField struct {
	Name    string      `json:"name"`
	Label   TieText     `json:"label"`
	Use     string      `json:"use" enum:"choice,date,number,text" doc:"What a tie can do with it."`
	Words   bool        `json:"words,omitempty" doc:"A value matches if it contains a code's words."`
	Open    bool        `json:"open,omitempty" doc:"Other codes than its choices may be given."`
	Choices []TieChoice `json:"choices,omitempty"`
}

// TieChoice is a value of a field, or a figure.
type TieChoice struct {
	Code  string  `json:"code"`
	Label TieText `json:"label"`
}

// What a field can be used for.
const (
	choiceField = "choice"
	dateField   = "date"
	numberField = "number"
	textField   = "text"
)

// useOf returns what a tie can use a field for, or "" for the program's own fields, files, and the fields that
// say that a record is restricted and whom it is about.
func (r *register) useOf(name string) string {
	if name == sector || name == procedure {
		if r.Sectors == nil {
			return ""
		}
		return choiceField
	}
	f, ok := r.collection.Field(name)
	switch secret := r.collection.Secret; {
	case !ok || f.KeptBy != "" || f.Link != nil || f.Type == schema.Files,
		secret != nil && (name == secret.About || name == secret.Flag):
		return ""
	case r.collection.Confidential && name == households.FieldHamlet: // Only a table's rows divide them by hamlet.
		return ""
	case f.Type == schema.Bool || f.List != "" || r.collection.Confidential:
		return choiceField
	case f.Type == schema.Date || f.Type == schema.Datetime:
		return dateField
	case f.Type.IsNumber():
		return numberField
	case f.Answer:
		return ""
	}
	return textField
}

// offers reports whether a tie may name a field for a use, or for any use if that is empty. No name needs no field.
func (r *register) offers(name, use string) bool {
	return name == "" || r.useOf(name) != "" && r.useOf(name) == cmp.Or(use, r.useOf(name))
}

// Registers returns all registers of the pack that officers write, with what can be chosen of them.
func (p *Plan) Registers() ([]TieRegister, error) {
	list, err := procedures.All()
	if err != nil {
		return nil, err
	}
	var all []TieRegister
	for _, c := range slices.Concat(p.pack.Collections, p.pack.SafeCopies) {
		r := p.register(c.ID)
		if r == nil {
			continue
		}
		offered := TieRegister{ID: r.ID, Label: TieText(c.Label), Staged: c.KPI != nil, Fields: []TieField{}}
		if offered.Timed = c.KPI != nil && c.KPI.Due != ""; r.Sectors != nil {
			offered.Fields = r.wordFields(slices.Collect(maps.Values(list.Fields())))
		}
		for _, f := range c.Fields {
			if use := r.useOf(f.Name); use != "" && (r.Sectors == nil || f.Name != c.Working().Field) {
				offered.Fields = append(offered.Fields, p.offer(r, f, use))
			}
		}
		all = append(all, offered)
	}
	return all, nil
}

func (p *Plan) offer(r *register, f *schema.Field, use string) TieField {
	field := TieField{Name: f.Name, Label: TieText(f.Label), Use: use}
	if f.Type == schema.Bool {
		field.Choices = []TieChoice{{"true", TieText(terms["true"])}, {"false", TieText(terms["false"])}}
	}
	if r.collection.Confidential {
		for _, code := range ranges[f.Name] {
			field.Choices = append(field.Choices, TieChoice{code, TieText(p.label(r.collection, f.Name, code))})
		}
	}
	if list := p.pack.CodeLists[f.List]; list != nil {
		for _, item := range list.Items {
			field.Choices = append(field.Choices, TieChoice{item.Code, TieText(item.Label)})
		}
		field.Open, field.Choices = list.Open, append(field.Choices, TieChoice{"", TieText(terms[""])})
	}
	return field
}

// wordFields returns the sector and the procedure's name, with the words that are known for each.
func (r *register) wordFields(sectors []string) []TieField {
	var names []string
	for _, p := range r.Phrases {
		if p.Field == procedure {
			names = append(names, p.Codes...)
		}
	}
	field := func(name string, label TieText, known []string) TieField {
		f := TieField{Name: name, Label: label, Use: choiceField, Words: true, Open: true}
		for i := range known {
			known[i] = strings.ToLower(known[i])
		}
		for _, words := range slices.DeleteFunc(union(known, nil), func(s string) bool { return s == "" }) {
			f.Choices = append(f.Choices, TieChoice{words, TieText{VI: words, EN: words}})
		}
		return f
	}
	return []TieField{
		field(sector, TieText{VI: "Lĩnh vực", EN: "Sector"}, slices.Concat(r.Sectors, sectors)),
		field(procedure, TieText{VI: "Tên thủ tục", EN: "Name of the procedure"}, names),
	}
}

// Figures returns the pack's figures.
func (p *Plan) Figures() (all []TieChoice) {
	for _, figure := range p.pack.Figures {
		all = append(all, TieChoice{figure.ID, TieText(figure.Label)})
	}
	return all
}

// loadRegisters returns every register of the pack. Their vocabulary is that of words.yaml, if it names them, and
// beneath it the pack's own labels. A province ties cells to households and residents too, which only offices count.
func loadRegisters(pack *schema.Pack) ([]*register, []share, error) {
	file, err := readWords()
	if err != nil {
		return nil, nil, err
	}
	all := file.registersOf(pack)
	for _, c := range slices.Concat(pack.Collections, pack.SafeCopies) {
		listed := slices.ContainsFunc(all, func(r *register) bool { return r.ID == c.ID })
		if counted := countedOnly(c); counted != nil {
			all = append(all, &register{ID: c.ID, collection: counted, Phrases: file.People[c.ID]})
		} else if c.Erasable() && c.KeptBy == "" && !c.Confidential && !listed {
			all = append(all, &register{ID: c.ID, Titles: []string{c.Label.VI}, collection: c})
		}
	}
	for _, r := range all {
		r.learn(slices.Concat(r.labelPhrases(pack), file.Proposed, r.Proposed, r.phrasesOf(pack, file)))
	}
	return all, file.Shares, nil
}

// labelPhrases returns the labels of a register's numbers, flags and choices. Those of earlier fields come last, and
// so prevail.
func (r *register) labelPhrases(pack *schema.Pack) (all []phrase) {
	for _, f := range slices.Backward(r.collection.Fields) {
		name, _, _ := strings.Cut(f.Label.VI, " (")
		switch list, use := pack.CodeLists[f.List], r.useOf(f.Name); {
		case f.Answer || use == "" || r.collection.Confidential:
		case use == numberField:
			all = append(all, phrase{Say: []string{name}, Sum: f.Name})
		case f.Type == schema.Bool:
			all = append(all, phrase{Say: []string{name}, Field: f.Name, Codes: []string{"true"}})
		case list != nil:
			all = append(all, phrase{Say: []string{name}})
			for _, item := range list.Items {
				all = append(all, phrase{Say: []string{item.Label.VI}, Field: f.Name, Codes: []string{item.Code}})
			}
		}
	}
	return all
}

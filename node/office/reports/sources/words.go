// Package sources fills in those cells of a report that can be computed from an office's registers and figures.
//
// A cell is filled only by a rule that a person has seen, because a wrong number that looks official is worse than an
// empty cell. [Propose] suggests a [Tie] for each table, row and column from its headings and the vocabulary in
// words.yaml. The province's clerk tries the ties out in a [Trial], and changes or confirms them. [Follow] makes the
// [Plan] by which a commune counts.
package sources

import (
	_ "embed"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/yamlfile"
	"github.com/vungxa/vungxa/node/office/reports/form"
	"github.com/vungxa/vungxa/node/records/schema"
)

// wordsFile is the vocabulary that says what the headings of report templates mean.
//
//go:embed words.yaml
var wordsFile []byte

// Stages of a record in a period, and how it stands to its deadline.
const (
	received = "received"
	carried  = "carried" // open when the period began
	load     = "load"    // received or carried
	done     = "done"
	open     = "open" // when the period ended

	early    = "early"
	punctual = "punctual"
	late     = "late"
)

// Fields that records don't store: they follow from the procedure, and match by words.
const (
	sector    = "sector"
	procedure = "procedure"
)

// Registers and fields that the code knows by name.
const (
	tasks      = "tasks"
	hamlets    = "hamlets"
	hamletName = "Ten"
)

type phrase struct {
	Say           []string `yaml:"say"`
	Stage         string   `yaml:"stage"`
	UnderReceived bool     `yaml:"under_received"` // elsewhere it means something else
	Timing        []string `yaml:"timing"`
	Field         string   `yaml:"field"`
	Codes         []string `yaml:"codes"`
	OrStatus      string   `yaml:"or_status"`
	Sum           string   `yaml:"sum"`
	Within        bool     `yaml:"within"`
	Year          bool     `yaml:"year"`
	Rest          bool     `yaml:"rest"`  // what the other rows don't count
	Names         bool     `yaml:"names"` // it says which register is meant
}

type register struct {
	ID       string   `yaml:"id"`
	Titles   []string `yaml:"titles"` // name it anywhere, also in a table's caption
	Nouns    []string `yaml:"nouns"`  // name it in a cell's own headings
	By       []string `yaml:"by"`
	Punctual []string `yaml:"punctual"`

	// PunctualNote says so on the page of a form.
	PunctualNote node.Text `yaml:"punctual_note"`

	Phrases   []phrase            `yaml:"phrases"`
	Proposed  []phrase            `yaml:"proposed"` // as the vocabulary's, for this register alone
	Sectors   []string            `yaml:"sectors"`
	Elsewhere []string            `yaml:"elsewhere"`
	Columns   map[string][]string `yaml:"columns"`
	Books     map[string][]string `yaml:"books"` // by sector, registers that hold more of its work

	collection *schema.Collection
	known      map[string]phrase
}

// vocabulary is the content of words.yaml.
type vocabulary struct {
	Common    []phrase    `yaml:"common"`
	Proposed  []phrase    `yaml:"proposed"`
	Shares    []share     `yaml:"shares"`
	Registers []*register `yaml:"registers"`
	// People has the phrases of households and residents, which only ties count.
	People map[string][]phrase `yaml:"people"`
}

func readWords() (file vocabulary, err error) {
	_, err = yamlfile.Read("words.yaml", wordsFile, &file)
	return file, err
}

// registersOf returns those of the vocabulary's registers that a pack has.
func (v vocabulary) registersOf(pack *schema.Pack) []*register {
	return slices.DeleteFunc(v.Registers, func(r *register) bool {
		r.collection, _ = pack.Collection(r.ID)
		return r.collection == nil
	})
}

// loadWords returns the registers and the vocabulary that Understand knows.
func loadWords(pack *schema.Pack) ([]*register, []share, error) {
	file, err := readWords()
	all := file.registersOf(pack)
	for _, r := range all {
		r.learn(r.phrasesOf(pack, file))
	}
	return all, file.Shares, err
}

func (r *register) phrasesOf(pack *schema.Pack, v vocabulary) []phrase {
	names := phrase{Say: slices.Concat(r.Titles, r.Nouns), Names: true}
	return slices.Concat(r.codePhrases(pack), v.Common, r.Phrases, []phrase{names})
}

// learn sets a register's vocabulary. Of two phrases with the same words, the later one holds.
func (r *register) learn(phrases []phrase) {
	r.known = map[string]phrase{}
	for _, p := range phrases {
		for _, words := range p.Say {
			r.known[form.Plain(words)] = p
		}
	}
}

func (r *register) codePhrases(pack *schema.Pack) (all []phrase) {
	for _, name := range r.By {
		if f, ok := r.collection.Field(name); ok && pack.CodeLists[f.List] != nil {
			for _, item := range pack.CodeLists[f.List].Items {
				all = append(all, phrase{Say: []string{item.Label.VI}, Field: name, Codes: []string{item.Code}})
			}
		}
	}
	for _, name := range r.Sectors {
		all = append(all, phrase{Say: []string{name}, Field: sector, Codes: []string{name}})
	}
	return all
}

var explanation = lazyregexp.New(`(?i)\((gồm|bao gồm|kể cả|ghi|nếu có|\d{1,2}\b=|\*)[^)]*\)|\(\d{1,2}\)`)

const longestPhrase = 10 // words

// split cuts a heading into known phrases, and reports whether nothing was left over.
func (r *register) split(heading string) (found []phrase, whole bool) {
	words, whole := strings.Fields(form.Plain(explanation.ReplaceAllString(heading, ""))), true
	for len(words) > 0 {
		n := min(len(words), longestPhrase)
		for n > 0 && r.known[strings.Join(words[:n], " ")].Say == nil {
			n--
		}
		if n == 0 {
			words, whole = words[1:], false
			continue
		}
		found, words = append(found, r.known[strings.Join(words[:n], " ")]), words[n:]
	}
	return found, whole
}

// position is where whole words stand in a plain text, or -1.
func position(plain, words string) int {
	return strings.Index(" "+plain+" ", " "+form.Plain(words)+" ")
}

func (r *register) sectorsIn(text string) []string {
	text = form.Plain(text)
	return slices.DeleteFunc(slices.Clone(r.Sectors), func(s string) bool { return position(text, s) < 0 })
}

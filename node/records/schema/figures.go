package schema

import (
	"slices"

	"github.com/vungxa/vungxa/kpi/formula"
	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node"
)

// FigureDefinition is a figure (KPI) as a pack's YAML defines it; see kpi/FORMAT.md. With Value it is computed from
// earlier figures; otherwise it counts records.
type FigureDefinition struct {
	ID    string    `yaml:"id"`
	Of    []string  `yaml:"of"` // it is defined once for each of these collections, or AllRegisters
	Label node.Text `yaml:"label"`
	Note  node.Text `yaml:"note"`
	// Heading is what the overview calls it instead of "Register: label". "{register}" stands for the register.
	Heading node.Text `yaml:"heading"`
	// Public defines it for citizens. Only a figure that has this may be published as open data.
	Public node.Text `yaml:"public"`

	Where string   `yaml:"where"` // a condition that a record must meet to count
	At    string   `yaml:"at"`    // the date field that decides the period
	After string   `yaml:"after"` // without At: the date after which a record counts
	Until string   `yaml:"until"` // without At: the date until which it counts
	Sum   string   `yaml:"sum"`   // a formula to add up instead of counting records
	Mend  []string `yaml:"mend"`  // fields in which a listed record is corrected
	Rare  bool     `yaml:"rare"`  // few records count, so the search index lists them

	Value string `yaml:"value"` // a formula over earlier figures
	Rows  string `yaml:"rows"`  // the figure whose records are listed behind this one

	Unit   string    `yaml:"unit"`
	Better string    `yaml:"better"` // "high", "low", or neither
	Target *float64  `yaml:"target"`
	Bands  []float64 `yaml:"bands"` // the two ends of the middle band
	Max    *float64  `yaml:"max"`   // the most points there are
}

// AllRegisters, as the last item of a figure's Of, also defines the figure as a total over the collections before it.
const AllRegisters = "all"

// FillFigures marks a code list that the program fills with the figures for which higher or lower is better.
const FillFigures = "figures"

// Figure is a FigureDefinition compiled for one collection. Its ID and Label include the collection.
type Figure struct {
	FigureDefinition
	Name node.Text // the label without the collection
	File string    // the pack's file that defines it

	Counted *Counted // nil if it is computed from other figures
	Measure *tally.Measure
	Date    *Field // by which its records are found

	Formula formula.Formula // on the values of Inputs
	Inputs  []*Figure
	// Disjoint says that it adds up counts of different collections.
	Disjoint bool
	Listed   *Figure // the one that Rows names, or itself
}

// FigureSet is a group of figures that are shown together.
type FigureSet struct {
	ID         string        `yaml:"id"`
	Label      node.Text     `yaml:"label"`
	Note       node.Text     `yaml:"note"`
	Source     string        `yaml:"source"`
	Confidence Confidence    `yaml:"confidence"`
	Figures    []string      `yaml:"figures"` // the headline
	Groups     []FigureGroup `yaml:"groups"`
}

// FigureGroup is a table of further figures.
type FigureGroup struct {
	Label   node.Text `yaml:"label"`
	Figures []string  `yaml:"figures"`
}

// Figure finds a figure by its id.
func (p *Pack) Figure(id string) (*Figure, bool) {
	i := slices.IndexFunc(p.Figures, func(f *Figure) bool { return f.ID == id })
	if i < 0 {
		return nil, false
	}
	return p.Figures[i], true
}

// Parts returns the figure and all that it is made of, each once and after its own inputs.
func (f *Figure) Parts() []*Figure { return f.appendParts(nil) }

func (f *Figure) appendParts(parts []*Figure) []*Figure {
	if slices.Contains(parts, f) {
		return parts
	}
	for _, input := range f.Inputs {
		parts = input.appendParts(parts)
	}
	return append(parts, f)
}

// Counts returns those of the figure's Parts that count records directly, rather than being computed from others.
func (f *Figure) Counts() []*Figure {
	return slices.DeleteFunc(f.Parts(), func(part *Figure) bool { return part.Counted == nil })
}

// Band rates a value of the figure as "good", "fair" or "poor". It returns "" if the figure defines no bands.
func (f *Figure) Band(n float64) string {
	switch high := f.Better == "high"; {
	case len(f.Bands) == 0:
		return ""
	case high && n >= f.Bands[1], !high && n <= f.Bands[0]:
		return "good"
	case n >= f.Bands[0] && n <= f.Bands[1]:
		return "fair"
	}
	return "poor"
}

// Clauses returns the figure's non-empty formulas as pairs of YAML key (such as "where" or "sum") and formula text.
func (f *Figure) Clauses() [][2]string {
	all := [][2]string{{"value", f.Value}, {"sum", f.Sum}, {"where", f.Where}, {"at", f.At}, {"after", f.After}, {"until", f.Until}}
	return slices.DeleteFunc(all, func(clause [2]string) bool { return clause[1] == "" })
}

// All returns the ids of the set's headline figures and then of its groups.
func (s FigureSet) All() []string {
	ids := slices.Clone(s.Figures)
	for _, group := range s.Groups {
		ids = append(ids, group.Figures...)
	}
	return ids
}

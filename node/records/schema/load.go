package schema

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"runtime"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/yamlfile"
)

// document is one file of a pack.
type document struct {
	Pack        *head                `yaml:"pack"`
	CodeLists   map[string]*CodeList `yaml:"code_lists"`
	Collections []*Collection        `yaml:"collections"`
	Extensions  []Extension          `yaml:"extensions"`
	Roles       []*Role              `yaml:"roles"`
	Days        []Day                `yaml:"days"`
	Holidays    []Holiday            `yaml:"holidays"`
	Figures     []FigureDefinition   `yaml:"figures"`
	FigureSets  []FigureSet          `yaml:"figure_sets"`
}

type head struct {
	ID        string    `yaml:"id"`
	Version   uint32    `yaml:"version"`
	Label     node.Text `yaml:"label"`
	UTCOffset string    `yaml:"utc_offset"`
	Layout    string    `yaml:"layout"`
	Record    node.Text `yaml:"record"`
}

// source is a parsed file of a pack, with what is needed to report the position of a mistake.
type source struct {
	document
	file    sourceFile
	overlay bool // it comes from an overlay, not from the base pack
}

// maxProblems is how many mistakes one error lists.
const maxProblems = 20

// Load reads the pack in base and adds the collections and code lists of the
// overlays. Files end in .yaml, may lie in folders, and are read in the order
// of their names. Just one, in base, has the key pack. The error names all
// mistakes, up to 20, each with file, line, key and what to do.
func Load(base fs.FS, overlays ...fs.FS) (*Pack, error) {
	files, err := readAll(base, false)
	if err != nil {
		return nil, err
	}
	for _, o := range overlays {
		more, err := readAll(o, true)
		if err != nil {
			return nil, err
		}
		files = append(files, more...)
	}
	p, problems := join(files)
	if len(problems) == 0 {
		problems = extend(p, files)
	}
	if len(problems) == 0 {
		problems = verify(p, files)
	}
	if len(problems) > 0 {
		return nil, loadError(problems)
	}
	p.resolve()
	if problems := compileFigures(p, files); len(problems) > 0 {
		return nil, loadError(problems)
	}
	return p, nil
}

func loadError(problems []*yamlfile.Problem) error {
	var errs []error
	for _, p := range problems[:min(len(problems), maxProblems)] {
		errs = append(errs, p)
	}
	if n := len(problems) - maxProblems; n > 0 {
		errs = append(errs, fmt.Errorf("and %d more", n))
	}
	return fmt.Errorf("the pack can't be used:\n%w", errors.Join(errs...))
}

func readAll(fsys fs.FS, overlay bool) ([]*source, error) {
	var all []*source
	var failures []*error
	var parsing errgroup.Group
	parsing.SetLimit(runtime.GOMAXPROCS(0))
	err := fs.WalkDir(fsys, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || path.Ext(name) != ".yaml" {
			return err
		}
		content, err := fs.ReadFile(fsys, name)
		if err != nil {
			return err
		}
		s, failure := &source{overlay: overlay}, new(error)
		all, failures = append(all, s), append(failures, failure)
		parsing.Go(func() error {
			s.file, *failure = readDocument(name, content, &s.document)
			return *failure
		})
		return nil
	})
	if parsing.Wait() != nil {
		for _, failure := range failures { // The first file's is reported, whichever was parsed first.
			err = cmp.Or(err, *failure)
		}
	}
	if err != nil {
		return nil, fmt.Errorf("read the pack: %w", err)
	}
	return all, nil
}

// join merges the documents into a pack, and reports duplicates.
func join(files []*source) (*Pack, []*yamlfile.Problem) {
	p := &Pack{CodeLists: map[string]*CodeList{}}
	var problems []*yamlfile.Problem
	for _, s := range files {
		if h := s.Pack; h != nil {
			if s.overlay || p.ID != "" {
				problems = append(problems, s.file.Problem("pack", "only the base pack has this key, once; delete it here"))
				continue
			}
			offset, ok := parseOffset(h.UTCOffset)
			if !ok {
				problems = append(problems, s.file.Problem("pack.utc_offset", "want the office's offset from UTC as \"+07:00\", in quotes"))
			}
			p.ID, p.Version, p.Label, p.OffsetMinutes, p.Layout = h.ID, h.Version, h.Label, offset, h.Layout
			p.Record = h.Record
		}
		if s.overlay && s.Roles != nil {
			problems = append(problems, s.file.Problem("roles", "only the base pack has this key; delete it here"))
		}
		p.Roles, p.Days = append(p.Roles, s.Roles...), append(p.Days, s.Days...)
		p.Holidays = append(p.Holidays, s.Holidays...)
		p.Collections = append(p.Collections, s.Collections...)
		for id, l := range s.CodeLists {
			if p.CodeLists[id] != nil {
				problems = append(problems, s.file.Problem("code_lists."+id, "the list exists already; an overlay adds lists and changes none: choose another id"))
			}
			p.CodeLists[id] = l
		}
	}
	return p, problems
}

// parseOffset reads +hh:mm or -hh:mm, at most 14 hours.
func parseOffset(s string) (minutes int, ok bool) {
	t, err := time.Parse("-07:00", s)
	if err != nil {
		return 0, false
	}
	_, seconds := t.Zone()
	return seconds / 60, seconds >= -14*3600 && seconds <= 14*3600
}

// resolve fills in what is derived: defaults, lookups, lists made by the program.
func (p *Pack) resolve() {
	p.completeReleasedRoles()
	for id, l := range p.CodeLists {
		l.ID = id
	}
	for _, l := range p.CodeLists {
		switch l.Fill {
		case FillOpenLists:
			l.Items = p.openLists()
		case FillRegisters:
			for _, c := range p.Collections {
				if c.Work != nil && c.KPI != nil {
					l.Items = append(l.Items, Item{Code: c.ID, Label: c.Label})
				}
			}
		case FillRoles:
			for _, r := range p.RolesAt(false) {
				l.Items = append(l.Items, Item{Code: r.ID, Label: r.Label})
			}
		}
	}
	slices.SortStableFunc(p.Days, func(a, b Day) int { return strings.Compare(a.Day, b.Day) })
	for _, c := range p.Collections {
		c.office = p.Zone()
		c.byName, c.byID = map[string]*Field{}, map[uint32]*Field{}
		for _, f := range c.Fields {
			f.codes = p.CodeLists[f.List]
			f.setDefaults()
			if _, has := p.Collection(f.Needs); f.Needs != "" && !has {
				f.Retired = true
			}
			c.byName[f.Name], c.byID[f.ID] = f, f
		}
		c.resolveAnswers()
		c.resolveChecks()
	}
}

func (p *Pack) openLists() []Item {
	var items []Item
	for id, l := range p.CodeLists {
		if l.Open && l.Records == "" {
			items = append(items, Item{Code: id, Label: l.Label})
		}
	}
	slices.SortFunc(items, func(a, b Item) int { return strings.Compare(a.Code, b.Code) })
	return items
}

func (f *Field) setDefaults() {
	if f.Max == 0 {
		f.Max = map[Type]int{Text: 200, Multiline: 4000, Code: 64, List: 200}[f.Type]
	}
	if f.Kind == "" {
		f.Kind = KindAssign
	}
	if f.Policy == "" && f.Kind == KindAssign {
		f.Policy = PolicyLWW
		if f.Answer {
			f.Policy = PolicyReview
		}
	}
}

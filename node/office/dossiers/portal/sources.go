package portal

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/office/imports/communes"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
)

const keeper = portallists.Keeper

// sources holds the officers' answers on whose rows are the commune's. A record's key is its name.
var sources = fields.Declare[struct {
	fields.Collection
	Title fields.Text `field:"DonVi"`
	Ours  fields.Flag `field:"CuaXa"`
}]("portal_sources", keeper)

// Source is an agency that has rows without a dossier here.
type Source struct {
	Name string // the first part of its codes, and the receiving unit if the list names one
	Rows int
	Ours bool
	// Answered reports whether an officer has said whose it is, now or before.
	Answered bool

	unsaved bool // Ours has to be remembered
	waits   bool // its rows aren't imported, although neither an officer nor its unit's name says that it is another's
}

func (p *Plan) sourceOf(row imports.Row) string {
	return strings.TrimSpace(fmt.Sprintf("%.32s %.60s", agencyOf(row.Key), p.list.units[row.Number]))
}

// ofCommune lists the rows' sources, and returns the rows of the commune's own. Where nobody has answered, a source is
// proposed if its unit is this commune, or if it is alone in the office's first list and names no other commune.
func (p *Plan) ofCommune(rows []imports.Row, answers map[string]bool) ([]imports.Row, error) {
	records, err := sources.List(p.by.Store)
	if err != nil {
		return nil, err
	}
	stored := map[string]bool{}
	for _, r := range records {
		stored[sources.Title.Get(r.Values)] = sources.Ours.Get(r.Values)
	}
	readable := len(rows) // The others have a source too, which says whether the commune's reports lack them.
	for _, row := range p.list.unread() {
		if _, known := p.held.exists[row.Key]; !known && p.list.dayInCode(row.Key) != 0 {
			rows = append(rows, row)
		}
	}
	isSole := len(stored) == 0 && !slices.ContainsFunc(p.list.all, func(row imports.Row) bool {
		return len(rows) > 0 && p.list.dayInCode(row.Key) != 0 && p.sourceOf(row) != p.sourceOf(rows[0])
	})
	index, found := communes.AtOffice(p.by.Commune, p.by.Desk.Pack().Successors), map[string]int{}
	var own []imports.Row
	for i, row := range rows {
		name := p.sourceOf(row)
		if _, seen := found[name]; !seen {
			ours, named := isSole, ""
			if index != nil {
				named = index.Find(p.list.units[row.Number]).Code
				ours = named == p.by.Commune || named == "" && isSole
			}
			for _, said := range []map[string]bool{stored, answers} {
				if answer, given := said[name]; given {
					ours = answer
				}
			}
			last, known := stored[name]
			_, answered := answers[name]
			s := Source{Name: name, Ours: ours, Answered: known || answered, unsaved: ours != last || answered && !known}
			s.waits = !ours && !s.Answered && named == ""
			found[name], p.Sources = len(p.Sources), append(p.Sources, s)
		}
		source := &p.Sources[found[name]]
		if source.Rows++; source.Ours && i < readable {
			own = append(own, row)
		}
	}
	slices.SortFunc(p.Sources, func(a, b Source) int { return cmp.Compare(a.Name, b.Name) })
	p.noteForeignAgencies(stored)
	return own, nil
}

// noteForeignAgencies notes the agencies of which an officer has disowned a source, and none may be the commune's.
func (p *Plan) noteForeignAgencies(stored map[string]bool) {
	mayBeOurs := maps.Clone(stored)
	for _, s := range p.Sources {
		if s.Answered || s.Ours || s.waits {
			mayBeOurs[s.Name] = s.Ours || s.waits
		}
	}
	p.foreignAgencies = map[string]bool{}
	for name, may := range mayBeOurs {
		agency, _, _ := strings.Cut(name, " ")
		isForeign, seen := p.foreignAgencies[agency]
		p.foreignAgencies[agency] = !may && (isForeign || !seen)
	}
}

// isForeign reports whether a row has no dossier here, and isn't known to be the commune's.
func (p *Plan) isForeign(row imports.Row) bool {
	s, found := p.sourceOfNew(row)
	return found && !s.Ours
}

// sourceOfNew returns the source of a row that has no dossier here.
func (p *Plan) sourceOfNew(row imports.Row) (Source, bool) {
	_, known := p.held.exists[row.Key]
	i, found := slices.BinarySearchFunc(p.Sources, p.sourceOf(row), func(s Source, name string) int {
		return cmp.Compare(s.Name, name)
	})
	if known || !found {
		return Source{}, false
	}
	return p.Sources[i], true
}

// newAnswers returns the changes that remember the sources for the next list.
func (p *Plan) newAnswers() (changes []engine.Change) {
	for _, s := range p.Sources {
		if s.unsaved {
			changes = append(changes, sources.Put(s.Name, sources.Title.Set(s.Name), sources.Ours.Set(s.Ours)))
		}
	}
	return changes
}

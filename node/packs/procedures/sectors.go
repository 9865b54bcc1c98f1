package procedures

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Sectors decides under which sector figures, questions and reports count a dossier. It is not safe for concurrent use.
type Sectors struct {
	national map[string]string    // by code
	own      map[[2]string]string // by scope and code
	labels   *schema.CodeList     // an office's fields of work; may be nil
	written  map[string]string    // caches named
	plain    map[string]string    // the national sectors' words, by their names; made on first use
}

// EachSetting calls f with the scope and the values of each record of a collection.
type EachSetting func(collection string, f func(scope string, values map[string]any)) error

// Sectors returns the sectors of the list and of the procedures that offices have added.
func (l *List) Sectors(pack *schema.Pack, each EachSetting) (*Sectors, error) {
	const ownProcedures = "own_procedures"
	s := &Sectors{
		national: l.Fields(), own: map[[2]string]string{}, labels: pack.CodeLists["LinhVuc"],
		written: map[string]string{"": ""},
	}
	if _, ok := pack.Collection(ownProcedures); !ok {
		return s, nil
	}
	since := map[[2]string]string{} // The latest version that names a sector decides.
	return s, each(ownProcedures, func(scope string, values map[string]any) {
		key := [2]string{scope, fields.Text("Ma").Get(values)}
		sector, from := fields.Text("LinhVuc").Get(values), fields.Text("TuNgay").Get(values)
		if sector != "" && from >= since[key] {
			s.own[key], since[key] = sector, from
		}
	})
}

// Of returns a dossier's sector, or "" if it has none. The national list decides. For a procedure that it lacks, the
// office's own procedure does, and then what the dossier says.
func (s *Sectors) Of(scope string, dossier schema.Filing) string {
	if sector := s.national[dossier.Code]; sector != "" {
		return sector
	}
	return s.named(cmp.Or(s.own[[2]string{scope, dossier.Code}], dossier.Sector))
}

// Names returns, in order, the sectors of all procedures and of some dossiers.
func (s *Sectors) Names(dossiers ...schema.Filing) []string {
	names := slices.Collect(maps.Values(s.national))
	for key := range s.own {
		names = append(names, s.Of(key[0], schema.Filing{Code: key[1]}))
	}
	for _, dossier := range dossiers {
		names = append(names, s.Of("", dossier))
	}
	slices.Sort(names)
	return slices.DeleteFunc(slices.Compact(names), func(name string) bool { return name == "" })
}

// named returns the national list's name for a written sector, or else the text itself.
func (s *Sectors) named(written string) string {
	name, known := s.written[written]
	if !known {
		if name = written; s.labels != nil {
			item, _ := s.labels.Item(written)
			name = cmp.Or(item.Label.VI, written)
		}
		name = cmp.Or(s.closest(strings.Join(fold.Words(name), " ")), name)
		s.written[written] = name
	}
	return name
}

// closest returns the one national sector that differs least from some words, and only by words around its name, as in
// "Lĩnh vực đất đai", or by the beginning of its name, as in "(Hoạt động) xây dựng". One syllable tells too little.
func (s *Sectors) closest(words string) (best string) {
	if s.plain == nil {
		s.plain = map[string]string{}
		for _, name := range s.national {
			if _, done := s.plain[name]; !done {
				s.plain[name] = strings.Join(fold.Words(name), " ")
			}
		}
	}
	endsIn := func(long, short string) bool {
		return strings.Contains(short, " ") && strings.HasSuffix(long, " "+short)
	}
	least := -1
	for name, plain := range s.plain {
		begins := strings.Contains(plain, " ") && strings.HasPrefix(words, plain+" ")
		if plain != words && !endsIn(plain, words) && !endsIn(words, plain) && !begins {
			continue
		}
		extra := strings.Count(plain, " ") - strings.Count(words, " ")
		if extra = max(extra, -extra); least < 0 || extra < least {
			best, least = name, extra
		} else if extra == least {
			best = ""
		}
	}
	return best
}

package imports

import (
	"cmp"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// This file finds the values that a list spreads over several columns.

// wholeKind describes a kind of value that lists split over several columns: the parts' headings, and how to join them.
type wholeKind struct {
	parts []*lazyregexp.Regexp // their bare headings, in the order in which they are joined
	join  string
	suits func(*schema.Field) bool
}

func patterns(all ...string) (compiled []*lazyregexp.Regexp) {
	for _, p := range all {
		compiled = append(compiled, lazyregexp.New("^(?:"+p+")$"))
	}
	return compiled
}

func isText(f *schema.Field) bool { return f.Type == schema.Text }

var (
	nameParts = &wholeKind{patterns(
		`ho(?:va)?(?:(?:ten|chu)?(?:dem|lot))?|ho(?:va)?ten|lastname`, `(?:ten|chu)?(?:dem|lot)`,
		`ten|tengoi|firstname`,
	), " ", isText}
	// A date of birth often stands under Nam or under Nữ, by sex. Without accents, Nam is also the year.
	dateParts = &wholeKind{patterns(`gio`, `ngay|ngaythang(?:nam)?`, `thang`, `nam`, `nu`), " ",
		func(f *schema.Field) bool { return isDate(f) || fields.IsYear(f) }}
	addressParts = &wholeKind{patterns(
		`sonha|duong|sonhaduong`, `(?:thon|xom|ban|ap|to|todanpho|tdp|khupho|khom|buon|lang)+`,
		`(?:xa|phuong|thitran)+`,
		`(?:huyen|quan|thixa)+`, `(?:tinh|thanhpho|tp)+`,
	), ", ", isText}

	oneWord   = lazyregexp.New(`^[\pL\pM'’]+$`)
	clockOnly = lazyregexp.New(`(?i)^\d{1,2} ?(?::|h|g|giờ) ?(?:\d\d)?(?::\d\d)?$`)
	tick      = lazyregexp.New(`(?i)^(?:[x×v✓✔√☑☒+1]|có|true)$`)
	noTick    = lazyregexp.New(`(?i)^(?:[0☐–-]|không|false)$`)
)

// place returns the index of the piece of a split value that a column heading names, or -1.
func (k *wholeKind) place(heading string) int {
	return slices.IndexFunc(k.parts, func(p *lazyregexp.Regexp) bool { return p.MatchString(bareName(heading)) })
}

// joinParts proposes one field for neighbouring columns that are parts of one value, such as day, month and year.
func (v *converter) joinParts(l lexicon) {
	paths := v.table.paths
	for _, kind := range []*wholeKind{nameParts, dateParts, addressParts} {
		for first := 0; first < len(paths); first++ {
			group, _ := split(paths[first])
			var places []int
			for _, path := range paths[first:] {
				above, leaf := split(path)
				if place := kind.place(leaf); above == group && place >= 0 && !slices.Contains(places, place) {
					places = append(places, place)
					continue
				}
				break
			}
			if len(places) > 1 {
				v.joinRun(l, kind, group, v.proposed[first:first+len(places)], places)
				first += len(places) - 1
			}
		}
	}
	for i := 1; i < len(v.proposed); i++ {
		v.joinNeighbours(i)
	}
}

func (v *converter) joinRun(l lexicon, kind *wholeKind, group string, run []Proposal, places []int) {
	if kind == nameParts && repeatsGivenName(run) {
		return
	}
	var names []string
	for _, c := range slices.Concat(l.looseClaims(0, group), l.looseClaims(0, "Ngày "+group)) {
		names = append(names, c.wanted)
	}
	for _, p := range run {
		if kind != addressParts {
			names = append(names, p.Field)
		}
	}
	if kind == nameParts {
		names = append(names, nameField(v.Collection))
	}
	for _, name := range names {
		f, ok := v.Collection.Field(name)
		fills := func(p Proposal) bool { return p.Field == name }
		if !ok || !kind.suits(f) || slices.ContainsFunc(v.proposed, fills) && !slices.ContainsFunc(run, fills) {
			continue
		}
		for i := range run {
			run[i].Field, run[i].By, run[i].place, run[i].whole = name, ByName, places[i], kind
		}
		return
	}
}

// repeatsGivenName reports whether adjacent columns hold the whole name and, for sorting, the given name again.
func repeatsGivenName(run []Proposal) bool {
	whole, given := run[0].Samples, run[len(run)-1].Samples
	return len(whole) > 0 && len(given) > 0 && strings.HasSuffix(bareName(run[0].Heading), "ten") &&
		strings.HasSuffix(whole[0].Text, " "+given[0].Text)
}

// joinNeighbours proposes the same field for column i and the one before it if they stand under one merged heading, if
// column i has no heading and ends a name, or if one of the two has the hour of the other's day.
func (v *converter) joinNeighbours(i int) {
	left, right := &v.proposed[i-1], &v.proposed[i]
	f, filled := v.Collection.Field(cmp.Or(left.Field, right.Field))
	if !filled || left.Field != "" && right.Field != "" {
		return
	}
	isHour := func(p *Proposal) bool { return p.Field == "" && mostly(p.Samples, clockOnly.MatchString) }
	isAnswer := func(c sheet.Cell) bool { return tick.MatchString(c.Text) || strings.EqualFold(c.Text, "nữ") }
	endsName := f.Person && right.Heading == right.Letter && mostly(right.Samples, oneWord.MatchString) &&
		!slices.ContainsFunc(right.Samples, isAnswer)
	switch {
	case f.Type.IsNumber() && !fields.IsYear(f): // two numbers side by side would read as one: 120 135
	case left.Field != "" && len(right.Samples) > 0 && (v.table.isMergedWithLeft(i) || endsName):
		right.Field, right.By, right.place = f.Name, left.By, left.place
	case f.Type == schema.Datetime && isHour(right) && !v.isHourOfNext(i):
		right.Field, right.By = f.Name, ByContent
	case f.Type == schema.Datetime && isHour(left):
		left.Field, left.By = f.Name, ByContent
	}
}

// isHourOfNext reports whether a heading such as "Giờ trả" belongs to the "Ngày trả" after it.
func (v *converter) isHourOfNext(i int) bool {
	of, _ := strings.CutPrefix(bareName(v.proposed[i].Heading), "gio")
	return of != "" && i+1 < len(v.proposed) && strings.Contains(bareName(v.proposed[i+1].Heading), of)
}

// findTicks finds the columns that are headed by the items of a list and ticked, as in "Khiếu nại | Tố cáo".
func (v *converter) findTicks() {
	for _, f := range Fields(v.Collection) {
		if f.Type != schema.Code || f.Answer {
			continue
		}
		var found []int
		c, ticks := v.newCell(f), 0
		for i, path := range v.table.paths {
			p := &v.proposed[i]
			_, leaf := split(path)
			isTicked := !slices.ContainsFunc(p.Samples, func(s sheet.Cell) bool {
				return !tick.MatchString(s.Text) && !noTick.MatchString(s.Text)
			})
			_, known := c.meaning(leaf)
			if known && isTicked && !isDigits(leaf) && (p.Field == "" || len(p.Samples) > 0) {
				found, ticks = append(found, i), ticks+len(p.Samples)
			} else if p.Field == f.Name && !isTicked {
				found = nil
				break
			}
		}
		if ticks == 0 || len(found) == 0 || len(found) == 1 && f.Name != v.Collection.StatusField {
			continue
		}
		for _, i := range found {
			p := &v.proposed[i]
			_, p.ticks = split(v.table.paths[i])
			p.Field, p.By = f.Name, ByName
		}
	}
}

// ticked replaces a tick such as "x" by its column's heading, if findTicks found the column. Other cells are unchanged.
func (v *converter) ticked(column int, c sheet.Cell) sheet.Cell {
	switch {
	case column >= len(v.proposed) || v.proposed[column].ticks == "":
	case tick.MatchString(c.Text):
		c.Text, c.Kind = v.proposed[column].ticks, sheet.Text
	case noTick.MatchString(c.Text):
		c.Text = ""
	}
	return c
}

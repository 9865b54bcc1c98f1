package sources

import (
	"cmp"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/office/reports/form"
)

// This file has the reading of headings that proposals share with the guesses for older requests.

func (s *Source) keptElsewhere() bool {
	return slices.ContainsFunc(s.where, func(c condition) bool {
		return !c.not && slices.ContainsFunc(c.codes, func(code string) bool {
			return slices.Contains(s.register.Elsewhere, code)
		})
	})
}

var generalTitle = lazyregexp.New(`^$|\b(hanh chinh|kinh te xa hoi|dieu hanh|giao ban|chinh quyen|` +
	`chuyen doi so|tu phap|ho tich|giai quyet ho so|` +
	`(bao cao|nhanh|cong tac|so lieu) (hang )?(ngay|tuan|thang|quy|nam))\b`)

// listsTopics reports whether a heading has the register as one of its topics: "Tiếp công dân, xử lý đơn thư".
func listsTopics(heading string, r *register) bool {
	return slices.ContainsFunc(strings.Split(strings.ReplaceAll(strings.ToLower(heading), " và ", ","), ","),
		func(topic string) bool {
			phrases, whole := r.split(topic)
			return whole && slices.ContainsFunc(phrases, func(p phrase) bool { return p.Names })
		})
}

var padding = strings.NewReplacer(
	"giai quyet dung", "dung", "xu ly dung", "dung", "hoan thanh dung", "dung", "ti le", "ty le",
	"ket qua", "", "thuc hien", "", "so lieu", "", "so luong", "", "gia tri", "",
	"trong ky", "", "ky nay", "", "nop ", "", "%", "")

// gist is a name's words in any order: "Tỷ lệ hồ sơ giải quyết đúng hạn" is "Hồ sơ: tỷ lệ đúng hạn".
func gist(name string) string {
	words := strings.Fields(padding.Replace(form.Plain(name)))
	slices.Sort(words)
	return strings.Join(slices.Compact(words), " ")
}

// titled returns the register that a title mentions first, or nil.
func (p *Plan) titled(title string) (found *register) {
	title = form.Plain(title)
	first := len(title)
	for _, r := range p.registers {
		for _, name := range r.Titles {
			if at := position(title, name); at >= 0 && at < first {
				first, found = at, r
			}
		}
	}
	return found
}

func bySector(t *form.Table) bool { return strings.Contains(t.RowsAre, "linh vuc") }

// add narrows the records that a source counts by one heading's phrases, and reports whether they make sense together.
// Codes within a heading are alternatives.
func (s *Source) add(phrases []phrase) bool {
	first, stage := len(s.where), ""
	var timing []string
	for _, p := range phrases {
		twoStages := stage == received && p.Stage == done // "tiếp nhận và giải quyết"
		if p.UnderReceived && s.stage != received && s.stage != load || twoStages {
			return false
		}
		if p.Within && s.stage == load && len(phrases) == 1 {
			s.stage = received
		}
		stage, s.sum, timing = cmp.Or(p.Stage, stage), cmp.Or(p.Sum, s.sum), append(timing, p.Timing...)
		s.year, s.within, s.rest, s.named = s.year || p.Year, s.within || p.Within, s.rest || p.Rest, s.named || p.Names
		if i := slices.IndexFunc(s.where[first:], func(c condition) bool { return c.field == p.Field }); i >= 0 {
			s.where[first+i].codes = union(s.where[first+i].codes, p.Codes)
		} else if p.Field != "" {
			s.where = append(s.where, condition{field: p.Field, codes: p.Codes, orStatus: p.OrStatus})
		}
	}
	if s.stage = cmp.Or(stage, s.stage); timing != nil {
		s.timing = timing
	}
	return true
}

func union(a, b []string) []string {
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(a, b))))
}

func (s *Source) exclude(c condition) {
	if i := slices.IndexFunc(s.where, func(own condition) bool { return own.not && own.field == c.field }); i >= 0 {
		s.where[i].codes = union(s.where[i].codes, c.codes)
	} else {
		s.where = append(s.where, condition{field: c.field, codes: c.codes, not: true})
	}
}

// keepApartFrom adjusts s so that it adds up with o, the source of a neighbouring cell; the names are those cells'. "On
// time" leaves out "early" and "passed on" if those have cells of their own, and a total over "carried over" includes
// it.
func (s *Source) keepApartFrom(o *Source, name, otherName string) {
	if s.register == nil || s.register != o.register {
		return
	}
	isTotal := strings.Contains(form.Plain(name), "tong")
	if s.stage == received && o.stage == carried && !s.within && isTotal && len(s.where) == len(o.where) {
		s.stage = load
	}
	if s.stage != o.stage || s.timing == nil {
		return
	}
	s.besideEarly = s.besideEarly || slices.Equal(o.timing, []string{early})
	isPart := strings.Contains(form.Plain(otherName), "trong do")
	for _, c := range o.where {
		if o.timing == nil && c.field == s.register.collection.StatusField && !c.not && !isPart {
			s.exclude(c)
		}
	}
}

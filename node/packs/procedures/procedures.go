// Package procedures knows what citizens ask a commune for: each administrative procedure with its term, fee and
// papers. Each names its source. What the source leaves open, such as a term, stays open here.
//
// The files in the directory data are:
//
//	most-used.json    16 procedures, worked out one by one: which papers in which case; the pack has their questions
//	social.json       10 more of that kind, for social assistance, people with merit and pupils
//	others.jsonl.gz   the national portal's pages of 20 July 2026
//	economy.jsonl.gz  the same for taxes, customs, cooperatives and shipping
//	more.jsonl        public lists of October and November 2026, transcribed by a model; most have only a name
//	replaced.json     old codes and their successors; all but the first are inferred from the subject
//	everyday.json     what people call the procedures that they often ask for (model-written)
//	english.json      English for the first two files and the slips' titles (model-written); the page reads it too
//
// The portal's tables were scraped as running text. Rows that came out as fragments have been left out, and their
// procedures are marked with [Procedure.PapersIncomplete]. A test keeps fragments out of the files. The two large
// files are compressed with `gzip -9n`, to keep the program small.
//
// An office can add or correct a procedure, and its version comes first: see [Own]. A rule can replace one: see
// [InForce].
package procedures

import (
	"bytes"
	"cmp"
	"compress/gzip"
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"

	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Procedure is an administrative procedure that citizens can apply for, with its term, fees and papers as of one day.
type Procedure struct {
	Code      string            `json:"code"`
	Name      string            `json:"name"`
	Short     string            `json:"short,omitempty"`
	Field     string            `json:"field"`
	Who       []string          `json:"who,omitempty"` // who may apply
	Term      *Term             `json:"term,omitempty"`
	Fees      []Fee             `json:"fee,omitempty"`
	Cases     []Case            `json:"cases,omitempty"`
	Asks      []Ask             `json:"asks,omitempty"`
	Result    string            `json:"result,omitempty"`
	Help      string            `json:"help,omitempty"`
	SeenWith  []string          `json:"seen_with,omitempty"` // codes that often come together with it
	Source    map[string]string `json:"source"`              // of a part, or of all: "default"
	Certainty map[string]string `json:"certainty,omitempty"`
	Replaced  *Replacement      `json:"replaced_by,omitempty"`
	Own       bool              `json:"-"` // the office has its own version
	Province  bool              `json:"-"` // the province has a rule for it, and the office doesn't override it
	MostUsed  bool              `json:"-"`

	// PapersIncomplete reports that the source lists more papers than Cases has, which couldn't be read. If Cases is
	// empty, the papers are unknown altogether.
	PapersIncomplete bool `json:"papers_incomplete,omitempty"`
}

// Term is a procedure's usual processing time, with the alternatives for special cases.
type Term struct {
	Amount int           `json:"amount"`
	Unit   deadline.Unit `json:"unit"`
	CutOff string        `json:"cut_off,omitempty"` // "15:00"; "" if none
	If     []Condition   `json:"if,omitempty"`
	Note   string        `json:"note,omitempty"` // what the term includes, or from when it counts
}

// Condition is an alternative processing time, and the case in which it applies.
type Condition struct {
	When   string        `json:"when"`
	Amount int           `json:"amount"`
	Unit   deadline.Unit `json:"unit"`
}

// Due converts the term for package deadline.
func (t Term) Due() (deadline.Term, error) {
	d := deadline.Term{Amount: t.Amount, Unit: t.Unit}
	if t.CutOff == "" {
		return d, nil
	}
	cut, err := deadline.ParseClock(t.CutOff)
	d.CutOff = cut
	return d, err
}

// Fee is a procedure's fee in one case. Amount is nil if the province sets it. Text is the portal's wording, where that
// isn't a number.
type Fee struct {
	When   string `json:"when,omitempty"`
	Amount *int64 `json:"amount_vnd"`
	Text   string `json:"text,omitempty"`

	PerCopy   bool `json:"per_copy,omitempty"`
	Exemption bool `json:"exemption,omitempty"` // it holds only if an officer finds that the citizen is exempt
	// If WithinDays is set, the fee holds only for so many days after the date in the dossier's field Since.
	WithinDays int    `json:"within_days,omitempty"`
	Since      string `json:"since,omitempty"`
}

// Case lists the papers that a procedure requires in one kind of case.
type Case struct {
	Name   string  `json:"case"`
	Papers []Paper `json:"papers"`
}

// Paper is a document that an applicant hands in, only shows, or fills in at the counter.
type Paper struct {
	Name    string `json:"name"`
	Kind    string `json:"kind,omitempty"` // form, hand_in, show; "" where the portal doesn't say
	Copies  int    `json:"copies,omitempty"`
	Note    string `json:"note,omitempty"`
	IfKnown bool   `json:"known_if_online,omitempty"` // needn't be brought where a connected register has it

	Optional bool `json:"optional,omitempty"` // needed only in the case that Note describes
}

// Ask is a question that the officer must ask an applicant for a procedure.
type Ask struct {
	Name     string `json:"name"`
	Label    string `json:"label"`
	Type     string `json:"type"` // text, date, code, number
	Required bool   `json:"required"`
}

// Replacement is a procedure that takes this one's place from a day on.
type Replacement struct {
	Code string `json:"code"`
	From string `json:"from"` // "" if the day isn't known
}

// mostUsed holds the most used procedures, with the papers for each case.
//
//go:embed data/most-used.json
var mostUsed []byte

// social holds more procedures in the format of mostUsed: for social assistance, people with merit and pupils.
//
//go:embed data/social.json
var social []byte

// more holds procedures that were transcribed from public lists. Most have only a name.
//
//go:embed data/more.jsonl
var more []byte

// replaced holds the codes of replaced procedures, with their successors.
//
//go:embed data/replaced.json
var replaced []byte

// others holds the procedures from the national portal's pages, as gzipped JSON lines.
//
//go:embed data/others.jsonl.gz
var others []byte

// economy holds more procedures in the format of others: those for taxes, customs, cooperatives and shipping.
//
//go:embed data/economy.jsonl.gz
var economy []byte

// everyday holds the everyday names that people use for procedures instead of the official ones, by code.
//
//go:embed data/everyday.json
var everyday []byte

// english holds translations by their Vietnamese text.
//
//go:embed data/english.json
var english []byte

// entry holds what a search needs of a procedure. The rest is parsed from line on demand.
type entry struct {
	code, name, short, field string
	words, englishWords      []string
	said                     [][]string // what people call it; the procedures that are asked for most have some
	line                     []byte     // of others
	whole                    *Procedure // of the most used, and of successors
}

// List holds all built-in procedures, the most used first.
type List struct {
	entries    []entry
	successors map[string]Replacement // by the old code
	byCode     map[string]int
	said       map[string][]string
	english    map[string]string
}

// All returns the built-in list of procedures, which is parsed at the first call.
var All = sync.OnceValues(load)

func load() (*List, error) {
	l := &List{byCode: map[string]int{}}
	if err := json.Unmarshal(everyday, &l.said); err != nil {
		return nil, fmt.Errorf("read what people call procedures: %w", err)
	}
	if err := json.Unmarshal(english, &l.english); err != nil {
		return nil, fmt.Errorf("read the procedures' English names: %w", err)
	}
	if err := json.Unmarshal(replaced, &l.successors); err != nil {
		return nil, fmt.Errorf("read the replaced procedures: %w", err)
	}
	pack, err := packs.Commune()
	if err != nil {
		return nil, err
	}
	for _, file := range [][]byte{mostUsed, social} {
		var top []*Procedure
		if err := json.Unmarshal(file, &top); err != nil {
			return nil, fmt.Errorf("read the most used procedures: %w", err)
		}
		for _, p := range top {
			p.MostUsed, p.Asks = true, asksOf(pack, p.Code)
			l.add(entry{code: p.Code, name: p.Name, short: p.Short, field: p.Field, whole: p})
		}
	}
	otherLines, otherErr := gunzip(others)
	economyLines, economyErr := gunzip(economy)
	if err := errors.Join(otherErr, economyErr); err != nil {
		return nil, fmt.Errorf("unpack the procedures: %w", err)
	}
	for _, file := range [][]byte{otherLines, more, economyLines} {
		for line := range bytes.Lines(file) {
			var head struct{ Code, Name, Short, Field string }
			if err := json.Unmarshal(line, &head); err != nil {
				return nil, fmt.Errorf("read procedure %d: %w", len(l.entries), err)
			}
			l.add(entry{code: head.Code, name: head.Name, short: head.Short, field: head.Field, line: line})
		}
	}
	return l, nil
}

func gunzip(packed []byte) ([]byte, error) {
	content, err := gzip.NewReader(bytes.NewReader(packed))
	if err != nil {
		return nil, err
	}
	return io.ReadAll(content)
}

// textTypes gives the [Ask.Type] of the answers that are stored as text but entered as a code or a number.
var textTypes = map[string]string{
	"GiayBaoTu": "code", "QuyenSo": "code", "SoGiayCu": "code", "SoSoDo": "code", "SoThua": "code",
	"SoToBanDo": "code", "TaiKhoan": "code", "CachTruong": "number", "DienTich": "number", "SoChungThuc": "number",
}

// asksOf returns what the pack's dossiers ask for a procedure.
func asksOf(pack *schema.Pack, code string) (asks []Ask) {
	dossiers, _ := pack.Collection("dossiers")
	for _, q := range dossiers.Answers.Procedures[code].Questions {
		ask := Ask{Name: q.ID, Label: q.Label, Type: cmp.Or(textTypes[q.Field], "text"), Required: q.Required}
		switch f, _ := dossiers.Field(q.Field); {
		case f.Type == schema.Date:
			ask.Type = "date"
		case f.Type == schema.Integer:
			ask.Type = "number"
		case strings.HasSuffix(q.ID, "_id"):
			ask.Type = "code"
		}
		asks = append(asks, ask)
	}
	return asks
}

func (l *List) add(e entry) {
	e.words = fold.Words(e.code + " " + e.short + " " + e.name + " " + e.field)
	e.englishWords = fold.Words(l.english[e.name])
	for _, phrase := range l.said[e.code] {
		e.said = append(e.said, fold.Words(phrase))
	}
	if i, listed := l.byCode[e.code]; listed {
		l.entries[i] = e
		return
	}
	l.byCode[e.code] = len(l.entries)
	l.entries = append(l.entries, e)
}

// Each yields the procedures of the list in its order, except those that have been replaced.
func (l *List) Each(yield func(Found) bool) {
	for _, e := range l.entries {
		if l.Current(e.code) == e.code && !yield(e.found()) {
			return
		}
	}
}

// Said returns what people call a procedure, if it is one that they often ask for.
func (l *List) Said(code string) []string { return l.said[code] }

// English returns a procedure's name in English, or as it is if there is no translation.
func (l *List) English(name string) string { return cmp.Or(l.english[name], name) }

// Current returns the code of the procedure that has replaced the given one, or else the given code.
func (l *List) Current(code string) string { return cmp.Or(l.successors[code].Code, code) }

// Former returns the codes of the procedures that the given one has replaced, in ascending order.
func (l *List) Former(code string) (codes []string) {
	for old, next := range l.successors {
		if next.Code == code {
			codes = append(codes, old)
		}
	}
	slices.Sort(codes)
	return codes
}

// Get returns a procedure by its code. Stored dossiers keep their codes, so a replaced procedure is returned too, with
// Replaced set. If only its code is known, it has its successor's name and field.
func (l *List) Get(code string) (*Procedure, bool, error) {
	i, ok := l.byCode[code]
	if !ok {
		next, has := l.successors[code]
		if !has {
			return nil, false, nil
		}
		e := &l.entries[l.byCode[next.Code]]
		source := map[string]string{"default": "Suy ra từ thủ tục cùng nội dung mang mã " + next.Code}
		return &Procedure{Code: code, Name: e.name, Field: e.field, Source: source, Replaced: &next}, true, nil
	}
	p, err := l.entries[i].read()
	if next, has := l.successors[code]; has && err == nil {
		p = new(*p)
		p.Replaced = &next
	}
	return p, err == nil, err
}

// portal is the JSON form of a procedure in the embedded files that were taken from the national portal.
type portal struct {
	Code, Name, Field, Fee, Result, Source string
	Short                                  string
	Term                                   *Term
	Papers                                 []struct{ Name, Case string }
	PapersIncomplete                       bool `json:"papers_incomplete"`
}

func (e *entry) read() (*Procedure, error) {
	if e.whole != nil {
		return e.whole, nil
	}
	var raw portal
	if err := json.Unmarshal(e.line, &raw); err != nil {
		return nil, fmt.Errorf("read procedure %s: %w", e.code, err)
	}
	p := &Procedure{
		Code: raw.Code, Name: raw.Name, Short: raw.Short, Field: raw.Field, Term: raw.Term, Result: raw.Result,
		Source: map[string]string{"default": raw.Source}, PapersIncomplete: raw.PapersIncomplete,
	}
	pack, err := packs.Commune()
	if err != nil {
		return nil, err
	}
	p.Asks = asksOf(pack, p.Code)
	if raw.Fee != "" {
		p.Fees = []Fee{{Text: raw.Fee}}
	}
	for _, paper := range raw.Papers {
		i := slices.IndexFunc(p.Cases, func(c Case) bool { return c.Name == paper.Case })
		if i < 0 {
			i, p.Cases = len(p.Cases), append(p.Cases, Case{Name: paper.Case})
		}
		p.Cases[i].Papers = append(p.Cases[i].Papers, Paper{Name: paper.Name, Optional: isOptional(paper.Name)})
	}
	return p, nil
}

// isOptional reports whether the portal's name for a paper ends in "if there is one". At the end of a list, those words
// may be about its last item alone, so such a paper stays required.
func isOptional(name string) bool {
	name, ifAny := strings.CutSuffix(name, "(nếu có)")
	return ifAny && !strings.ContainsAny(name, ",;") && !strings.Contains(name, " và ")
}

// Found is a procedure as a search shows it.
type Found struct {
	Code, Name, Short, Field string
	MostUsed, Own, Province  bool
	Replaces                 string // the old code by which it was found, if it was
}

func (e *entry) found() Found {
	return Found{Code: e.code, Name: e.name, Short: e.short, Field: e.field, MostUsed: e.isMostUsed()}
}

func (e *entry) isMostUsed() bool { return e.whole != nil && e.whole.MostUsed }

// Find returns at most limit procedures whose name or everyday name has all words of a text, ignoring accents and
// taking the last word as a prefix. The office's own come first, then exact everyday names, then the most used, then
// those whose name has the words earliest. An old code finds its successor. A replaced procedure itself is found only
// while the office or the province has its own version of it.
func (l *List) Find(text string, own []Own, limit int) []Found {
	words := fold.Words(text)
	code := strings.TrimSpace(text)
	successor := l.successors[code].Code
	type scored struct {
		Found
		score int
	}
	var all []scored
	said := map[string]Own{}
	for _, o := range own {
		said[o.Code] = o
		if score, ok := match(words, fold.Words(o.Code+" "+o.Name+" "+o.Field)); ok && !o.Ended && !l.named(o) {
			all = append(all, scored{Found{Code: o.Code, Name: o.Name, Field: o.Field, Own: !o.Province, Province: o.Province}, score})
		}
	}
	for i := range l.entries {
		e := &l.entries[i]
		o, has := said[e.code]
		if has && (o.Ended || !l.named(o)) || !has && l.Current(e.code) != e.code {
			continue
		}
		f := e.found()
		f.Own, f.Province = has && !o.Province, o.Province
		if e.code == successor {
			f.Replaces = code
			all = append(all, scored{f, -1})
		} else if score, ok := e.match(words); ok {
			all = append(all, scored{f, score})
		}
	}
	slices.SortStableFunc(all, func(a, b scored) int { return a.score - b.score })
	out := make([]Found, 0, min(limit, len(all)))
	for _, s := range all[:min(limit, len(all))] {
		out = append(out, s.Found)
	}
	return out
}

// named reports whether o keeps a built-in procedure's name, so that searches find it as before.
func (l *List) named(o Own) bool {
	i, ships := l.byCode[o.Code]
	return ships && (o.Name == "" || o.Name == l.entries[i].name)
}

// match reports whether a procedure matches the words, with a score. Lower is better.
func (e *entry) match(words []string) (score int, ok bool) {
	score, ok = match(words, e.words)
	switch {
	case len(e.said) == 0:
		score += 2000
	case !e.isMostUsed():
		score += 1000
	}
	for _, phrase := range e.said {
		at, has := match(words, phrase)
		switch {
		case len(words) >= len(phrase):
			at -= 100 // an exact everyday name
		case !e.isMostUsed():
			at += 50
		}
		at += 10 * (len(phrase) - len(words)) // what was left out may mean something else
		if has && (!ok || at < score) {
			score, ok = at, true
		}
	}
	if at, has := match(words, e.englishWords); has && !ok {
		return 10000 + at, true // A Vietnamese syllable often begins an English word, so these come last.
	}
	return score, ok
}

// match reports whether every word occurs in the searched words, with a score for how late. Lower is better.
func match(words, in []string) (score int, ok bool) {
	for i, w := range words {
		last := i == len(words)-1
		at := slices.IndexFunc(in, func(s string) bool { return s == w || last && strings.HasPrefix(s, w) })
		if at < 0 {
			return 0, false
		}
		score += at
	}
	return score, true
}

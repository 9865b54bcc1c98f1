// Package questions interprets a question in Vietnamese, such as "hồ sơ khai sinh quá hạn tháng này của thôn Nà Mẫu",
// as a query for a filtered list or for a figure.
//
// It matches phrases rather than using a trained model. The phrases are the names of the office's own registers, lists
// and figures, and fixed words for states (phrases.txt) and periods (periods.go). The longest match wins. If a question
// is ambiguous, or has words that an interpretation doesn't account for (account.go), the score is low and the page
// asks the user.
//
// A leader's question is parsed in the same way, with more words (vocabulary.txt). It may also compare, name a commune,
// lead to a page, or be refused (leader.go, pages.go). She can change its reading as filters (filters.go).
package questions

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/ml"
	"github.com/vungxa/vungxa/node/ml/tokenize"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Office is the context in which questions are interpreted: an office's pack, time and procedures.
type Office struct {
	Pack *schema.Pack
	Now  time.Time
	// Procedure returns the code and name of the procedure that some words name, or "".
	Procedure func(words string) (code, name string)
	// Sectors has the names of the procedures' sectors.
	Sectors []string
	// Leader is nil at the counter, where the same words more often describe what a citizen needs.
	Leader *Leader
	// Usual is the period of a question that names none. If it is zero, that is this month.
	Usual tally.Range
}

func (o Office) usual() tally.Range { return cmp.Or(o.Usual, o.today().Month()) }

func (o Office) usualWords() node.Text {
	if o.usual() == o.today().Month() {
		return text("tháng này", "this month")
	}
	return periodWords(o.usual())
}

func (o Office) today() tally.Day { return tally.DayOf(o.Now.In(o.Pack.Zone())) }

// Reading is one interpretation of a question: a filtered list of a Collection, a Figure, a Page or a Refusal.
type Reading struct {
	Collection    string
	Equal         map[string]any // by field
	Open, Overdue bool
	Mine          bool
	Text          string // words to search for
	Dated         string // the field that has to lie in Period
	Period        *tally.Range

	Figure   string
	By, Key  string // the dimension by which it is split, and the only value of it that counts
	Commune  string // the code of the only commune that counts or, at the centre, of the province
	Compares bool   // the answer is a comparison, and not one number

	Page    string
	Refusal string // why there is no answer
	Partial bool   // some words weren't understood, so no count may be shown

	Unused        []string // the phrases that it doesn't account for
	ProcedureName string   // of the procedure whose code is in Equal or Key
}

// Sure is the score of a question's only reading, if every word of it was understood.
const Sure = 0.9

const (
	maxWords    = 40
	maxReadings = 5
)

// Read returns the interpretations of a question, each explained in its Why. It returns none for a text that isn't a
// question, such as a name.
func (o Office) Read(text string) []ml.Suggestion[Reading] {
	if poor := o.readPoverty(text); len(poor) > 0 {
		return poor
	}
	if o.Leader != nil {
		return withoutGuessesAtRule(text, o.readForLeader(text))
	}
	return withoutGuessesAtRule(text, o.readAtCounter(text))
}

func (o Office) readAtCounter(text string) (all []ml.Suggestion[Reading]) {
	q := o.parse(tokenize.Split(text, maxWords), question{})
	q.settle(o.today())
	if q.period == nil && q.state == resolved && !q.wantsFigure() {
		q.period = new(o.usual())
	}
	if !q.isQuestion() {
		return nil
	}
	if all = o.readAsAny(q); len(all) > 0 && all[0].Value.Partial {
		q.asFigure = true // No list can be filtered by sector.
		if figures := o.readAsAny(q); len(figures) > 0 && !figures[0].Value.Partial {
			return figures
		}
	}
	return all
}

// readAsAny returns the best readings over all registers that the question may be about.
func (o Office) readAsAny(q question) (all []ml.Suggestion[Reading]) {
	if strings.Contains(q.figure, ".") { // It belongs to no register.
		return best(o.readAs(nil, q))
	}
	if q.register == "" && q.figure != "satisfaction" && slices.ContainsFunc(q.mentions, mention.isSector) {
		q.register = dossiers // A topic of petitions may have the same name.
	}
	for _, c := range o.Pack.Collections {
		if c.Place == "" && c.KPI != nil && (q.register == c.ID || q.register == "" && (c.KPI.Due != "" || q.figure != "")) {
			all = append(all, o.readAs(c, q)...)
		}
	}
	if q.register != "" || !q.wantsFigure() {
		return best(all)
	}
	// Without a register, a figure is of all together. But leaders' rates, sectors and procedures are those of dossiers.
	var usual *schema.Collection
	if q.by == bySector || o.Leader != nil && !q.has("work") && (q.figure != "" || q.by == "kind") {
		usual, _ = o.Pack.Collection(dossiers)
	}
	likeliest := o.readAs(usual, q)
	isBetter := func(s ml.Suggestion[Reading]) bool { return s.Score > likeliest[0].Score }
	if len(likeliest) == 0 || slices.ContainsFunc(all, isBetter) {
		return best(all)
	}
	return best(likeliest)
}

// best keeps the readings with the highest score. If there are several, none of them is sure.
func best(all []ml.Suggestion[Reading]) []ml.Suggestion[Reading] {
	top := slices.MaxFunc(append(all, ml.Suggestion[Reading]{}), func(a, b ml.Suggestion[Reading]) int { return cmp.Compare(a.Score, b.Score) })
	all = slices.DeleteFunc(all, func(s ml.Suggestion[Reading]) bool { return s.Score < top.Score })
	for i := range all {
		if len(all) > 1 {
			all[i].Score = min(all[i].Score, 0.5)
		}
	}
	return all[:min(len(all), maxReadings)]
}

// draft is an interpretation of a question while it is being built.
type draft struct {
	Reading
	says     []node.Text
	used     []string // the phrases that became its filters
	subjects []string // what it is about, beyond what its Reading shows
}

func (d draft) saying(vi, en string) draft {
	d.says = append(slices.Clip(d.says), node.Text{VI: vi, EN: en})
	return d
}

func (d draft) using(typed string) draft {
	d.used = append(slices.Clip(d.used), typed)
	return d
}

func (d draft) about(subjects ...string) draft {
	d.subjects = slices.Concat(d.subjects, subjects)
	return d
}

// readAs reads a question as about one register, or with nil about all together.
func (o Office) readAs(c *schema.Collection, q question) (all []ml.Suggestion[Reading]) {
	first, ok := o.begin(c, q)
	if !ok {
		return nil
	}
	drafts := []draft{first}
	for _, m := range q.mentions {
		var next []draft
		for _, d := range drafts {
			next = append(next, d.narrowed(o.Pack, c, m)...)
		}
		drafts = next[:min(len(next), maxReadings)]
	}
	for _, d := range drafts {
		for _, rest := range q.rest {
			d = o.withRest(c, d, rest)
		}
		d = o.within(o.during(d, c, q), q)
		all = append(all, d.finished(o.unused(d, q)))
	}
	return all
}

// withRest adds a question's unrecognised words to a draft, as the name of a procedure or else as text to search for.
func (o Office) withRest(c *schema.Collection, d draft, rest string) draft {
	if c != nil && c.Clock != nil && o.Procedure != nil {
		if code, name := o.Procedure(rest); code != "" {
			if with, fits := d.with(c, c.Clock.Procedure, code); fits {
				with.ProcedureName = name
				return with.using(rest).saying("thủ tục: "+name, "procedure: "+name)
			}
		}
	}
	if d.Figure != "" {
		return d
	}
	d.Text = strings.TrimSpace(d.Text + " " + rest)
	return d.using(rest)
}

func (d draft) finished(unused []string) ml.Suggestion[Reading] {
	score := Sure
	d.Unused, d.Partial = unused, d.Text != "" || len(unused) > 0
	if d.Text != "" {
		d, score = d.saying("có chữ “"+d.Text+"”", "with the words “"+d.Text+"”"), 0.45
	}
	if left := strings.Join(unused, ", "); left != "" {
		d, score = d.saying("không xét “"+left+"”", "ignoring “"+left+"”"), 0.3/float64(len(unused))
	}
	var vi, en []string
	for _, said := range d.says {
		vi, en = append(vi, said.VI), append(en, said.EN)
	}
	return ml.Suggestion[Reading]{Value: d.Reading, Score: ml.Round(score), Why: node.Text{VI: strings.Join(vi, " · "), EN: strings.Join(en, " · ")}}
}

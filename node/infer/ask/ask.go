// Package ask interprets a question in Vietnamese, such as "hồ sơ khai sinh quá hạn tháng này của thôn Nà Mẫu", as a
// query for a filtered list or for a figure.
//
// It matches phrases rather than using a trained model. The phrases are the names of the office's own registers, lists
// and figures, and fixed words for states (phrases.go) and periods (periods.go). The longest match wins. If a question
// is ambiguous or has unmatched words, each interpretation gets a low score and the page asks the user.
package ask

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/infer"
	"github.com/vungxa/vungxa/node/infer/words"
	"github.com/vungxa/vungxa/node/schema"
)

// Office is the context in which questions are interpreted: an office's pack, time and procedures.
type Office struct {
	Pack *schema.Pack
	Now  time.Time
	// Procedure returns the code and name of the procedure that some words name, or "".
	Procedure func(words string) (code, name string)
}

// Reading is one interpretation of a question: a filtered list of a collection, or a figure if Figure is set.
type Reading struct {
	Collection    string
	Equal         map[string]any // by field
	Open, Overdue bool
	Mine          bool
	Text          string // words to search for
	Dated         string // the field that has to lie in Period
	Period        *tally.Range

	Figure  string
	By, Key string // the dimension by which it is split, and the only value of it that counts
}

// Sure is the score of a question's only reading, if every word of it was understood.
const Sure = 0.9

const (
	maxWords    = 40
	maxReadings = 5
)

// Read returns the interpretations of a question, each explained in its Why. It returns none for a text that isn't a
// question, such as a name.
func (o Office) Read(text string) (all []infer.Suggestion[Reading]) {
	q := o.parse(words.Split(text, maxWords))
	if !q.isQuestion() {
		return nil
	}
	for _, c := range o.Pack.Collections {
		if c.Place == "" && c.KPI != nil && (q.register == c.ID || q.register == "" && (c.KPI.Due != "" || q.figure != "")) {
			all = append(all, o.readAs(c, q)...)
		}
	}
	if q.register == "" && q.wantsFigure() { // of all registers together, if there is such a figure
		if together := o.readAs(nil, q); len(together) > 0 {
			all = together
		}
	}
	// Only the readings with the best score are kept.
	best := slices.MaxFunc(append(all, infer.Suggestion[Reading]{}), func(a, b infer.Suggestion[Reading]) int { return cmp.Compare(a.Score, b.Score) })
	all = slices.DeleteFunc(all, func(s infer.Suggestion[Reading]) bool { return s.Score < best.Score })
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
	says []node.Text
	left []string // words that it makes no use of
}

func (d draft) saying(vi, en string) draft {
	d.says = append(slices.Clip(d.says), node.Text{VI: vi, EN: en})
	return d
}

func (d draft) leaving(typed string) draft {
	d.left = append(slices.Clip(d.left), typed)
	return d
}

// readAs reads a question as about one register, or with nil about all together.
func (o Office) readAs(c *schema.Collection, q question) (all []infer.Suggestion[Reading]) {
	first, ok := o.begin(c, q)
	if !ok {
		return nil
	}
	first.left = slices.Concat(first.left, q.ignored)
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
		all = append(all, d.during(c, q).finished())
	}
	return all
}

// withRest adds a question's unrecognised words to a draft, as the name of a procedure or else as text to search for.
func (o Office) withRest(c *schema.Collection, d draft, rest string) draft {
	if c != nil && c.Clock != nil && o.Procedure != nil {
		if code, name := o.Procedure(rest); code != "" {
			if with, fits := d.with(c, c.Clock.Procedure, code); fits {
				return with.saying("thủ tục: "+name, "procedure: "+name)
			}
		}
	}
	if d.Figure != "" {
		return d.leaving(rest)
	}
	d.Text = strings.TrimSpace(d.Text + " " + rest)
	return d
}

func (d draft) finished() infer.Suggestion[Reading] {
	score := Sure
	if d.Text != "" {
		d, score = d.saying("có chữ “"+d.Text+"”", "with the words “"+d.Text+"”"), 0.45
	}
	if left := strings.Join(d.left, ", "); left != "" {
		d, score = d.saying("không xét “"+left+"”", "ignoring “"+left+"”"), 0.3/float64(len(d.left))
	}
	var vi, en []string
	for _, said := range d.says {
		vi, en = append(vi, said.VI), append(en, said.EN)
	}
	return infer.Suggestion[Reading]{Value: d.Reading, Score: infer.Round(score), Why: node.Text{VI: strings.Join(vi, " · "), EN: strings.Join(en, " · ")}}
}

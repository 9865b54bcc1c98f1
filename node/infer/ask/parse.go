package ask

import (
	"slices"
	"strings"

	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/infer/words"
)

// mention is a phrase that names an item of a list.
type mention struct {
	typed    string
	meanings []meaning
}

// question is a text taken apart.
type question struct {
	register, state, figure, by string
	mine                        string // the words that say so
	asking                      bool
	long                        bool // the state was said in several words, which no name or request has by accident
	period                      *tally.Range
	mentions                    []mention
	rest                        []string // runs of words that aren't in the book
}

// isQuestion reports whether enough was understood that the words aren't a name or a request.
func (q question) isQuestion() bool {
	conditions := len(q.mentions)
	for _, said := range []bool{q.state != "", q.by != "", q.mine != "", q.period != nil} {
		if said {
			conditions++
		}
	}
	switch {
	case q.figure != "":
		return true
	case q.register != "":
		return conditions > 0 || q.asking || len(q.rest) == 1
	case len(q.rest) > 0:
		return len(q.rest) == 1 && (q.long || q.by != "" || q.asking && q.period != nil)
	}
	return conditions >= 2 || conditions == 1 && (q.asking || q.long)
}

const maxPhrase = 8

func (o Office) parse(all []words.Word) (q question) {
	book, today := o.book(), tally.DayOf(o.Now.In(o.Pack.Zone()))
	unknown := 0 // where the run of unknown words began
	for at := 0; at < len(all); {
		n, meanings := longest(book, all[at:])
		period, length := readPeriod(all[at:], today)
		switch {
		case length > 0 && length >= n && q.period == nil:
			q.period, n = &period, length
		case n == 0 || n == 1 && at > unknown && meanings[0].list != "state" && at+1 < len(all) && isUnknown(book, all[at+1:], today), !q.take(meanings, words.Typed(all[at:at+n])):
			at += max(n, 1) // a small word between unknown ones belongs to them
			continue
		}
		q.noteRest(all[unknown:at])
		at += n
		unknown = at
	}
	q.noteRest(all[unknown:])
	if q.period == nil && (q.state == dueThen || q.state == soon) {
		q.period = &tally.Range{From: today, To: today + map[string]tally.Day{soon: 3}[q.state]}
	}
	if q.state == soon {
		q.state = dueThen
	}
	if q.period == nil && q.state == resolved && !q.wantsFigure() {
		q.period = new(today.Month())
	}
	return q
}

func isUnknown(book map[string][]meaning, all []words.Word, today tally.Day) bool {
	n, _ := longest(book, all)
	_, length := readPeriod(all, today)
	return n+length == 0
}

func longest(book map[string][]meaning, all []words.Word) (n int, meanings []meaning) {
	for n := min(maxPhrase, len(all)); n > 0; n-- {
		if meanings := book[words.Plain(all[:n])]; meanings != nil {
			return n, meanings
		}
	}
	return 0, nil
}

func (q *question) noteRest(run []words.Word) {
	if len(run) > 0 {
		q.rest = append(q.rest, words.Typed(run))
	}
}

// take notes a phrase. It refuses a second register or figure, whose words then count as unknown.
func (q *question) take(meanings []meaning, typed string) bool {
	value, _ := meanings[0].value.(string)
	switch kind := meanings[0].list; kind {
	case "filler":
	case "asking":
		q.asking = true
	case "mine":
		q.mine = typed
	case "state":
		q.state = together(q.state, value)
		q.long = q.long || value != received && strings.Contains(typed, " ")
	case "register", "figure", "by":
		part := map[string]*string{"register": &q.register, "figure": &q.figure, "by": &q.by}[kind]
		if *part != "" {
			return *part == value
		}
		*part = value
	default:
		q.mentions = append(q.mentions, mention{typed, meanings})
	}
	return true
}

// together is what two states in one question mean: "đã xong" and "trễ" is "xong trễ".
func together(a, b string) string {
	if min(a, b) == overdue && max(a, b) == resolved {
		return doneLate
	}
	byWeight := []string{"", received, open, resolved, dueThen, soon, overdue, inTime, doneLate}
	return byWeight[max(slices.Index(byWeight, a), slices.Index(byWeight, b))]
}

package ask

import (
	"cmp"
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

func (m mention) isSector() bool {
	return slices.ContainsFunc(m.meanings, func(one meaning) bool { return one.list == bySector })
}

// namedPeriod is a period in a question.
type namedPeriod struct {
	tally.Range
	typed    string
	baseline bool // it follows a word such as "than"
}

// question is a parsed question.
type question struct {
	register, state, figure, by string
	mine                        string // the words that say so
	share                       string // likewise, for "tỷ lệ" apart from what it is of
	asking                      bool
	expiry                      bool // it says "hết hạn", as citizens do of their papers
	long                        bool // the state was said in several words, which no name or request has by accident
	period                      *tally.Range
	mentions                    []mention
	ignored                     []string // phrases that no list or figure can express
	rest                        []string // runs of words that aren't in the book
	periods                     []namedPeriod
	states, cues                map[string]string // the words that said each
	typed                       map[string]string // the words that named the register, the figure and the split
	asFigure                    bool              // a list won't do

	// Only a leader's question has these.
	pages, topics, asides []string // see vocabulary.txt
	units                 []string // the codes of communes or provinces
	sideBySide            bool     // it compares those units
	names                 []string // words that were capitalised
	withOverdue           bool     // a share on time has to count overdue open work
	noTopics              bool     // topics count as unknown words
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
		return conditions > 0 || q.asking || len(q.rest) == 1 || len(q.ignored) > 0
	case q.expiry && !q.asking && len(q.rest)+len(q.mentions) > 0:
		return false
	case len(q.rest) > 0:
		return len(q.rest) == 1 && (q.long || q.by != "" || q.asking && q.period != nil)
	}
	return conditions >= 2 || conditions == 1 && (q.asking || q.long)
}

const maxPhrase = 8

// parse adds what some words say to q.
func (o Office) parse(all []words.Word, q question) question {
	book, today := o.book(), o.today()
	q.states, q.cues, q.typed = map[string]string{}, map[string]string{}, map[string]string{}
	unknown := 0 // where the run of unknown words began
	for at := 0; at < len(all); {
		n, meanings := phraseAt(book, all[at:])
		period, length := readPeriod(all[at:], today)
		switch {
		case length > 0 && length >= n:
			q.period, n = cmp.Or(q.period, &period), length
			baseline := at > 0 && slices.Contains([]string{"voi", "hon", "so", "bang", "vs"}, all[at-1].Plain)
			q.periods = append(q.periods, namedPeriod{period, words.Typed(all[at : at+n]), baseline})
		case n == 1 && slices.Contains(q.names, all[at].Typed) && slices.Contains([]string{"filler", "cue"}, meanings[0].list),
			n > 0 && at > unknown && (mention{meanings: meanings}).isSector() && o.namesProcedure(words.Typed(all[unknown:at+n])):
			at += n // It is part of a person's or a procedure's name.
			continue
		case n == 0 || n == 1 && at > unknown && meanings[0].list != "state" && at+1 < len(all) && isUnknown(book, all[at+1:], today), !q.take(meanings, words.Typed(all[at:at+n])):
			at += max(n, 1) // a small word between unknown ones belongs to them
			continue
		}
		q.noteRest(all[unknown:at])
		at += n
		unknown = at
	}
	q.noteRest(all[unknown:])
	return q
}

// settle resolves the ambiguities that depend on the whole question.
func (q *question) settle(today tally.Day) {
	if q.state == expires && q.period == nil {
		q.state = overdue
	}
	if q.state == overdue {
		q.mentions = slices.DeleteFunc(q.mentions, q.takeFinalStatus)
	}
	if q.share != "" && q.figure == "" {
		if slices.Contains([]string{inTime, doneLate, overdue}, q.state) {
			q.figure = "on_time"
		} else {
			q.ignored = append(q.ignored, q.share)
		}
	}
	if ahead, due := map[string]tally.Day{dueThen: 0, expires: 0, soon: 3, running: 365}[q.state]; due {
		q.state, q.period = dueThen, cmp.Or(q.period, &tally.Range{From: today, To: today + ahead})
	}
}

// takeFinalStatus reports whether a phrase names a status that no overdue dossier can have, and notes what it means.
func (q *question) takeFinalStatus(m mention) bool {
	for _, item := range m.meanings {
		if item.list != "TrangThaiHoSo" {
			continue
		}
		switch item.value {
		case "10": // handed over
			q.state = doneLate
		case "9": // "Not handed over yet" is true of all overdue work.
			if !strings.HasPrefix(plain(m.typed), "chua tra") {
				q.ignored = append(q.ignored, m.typed)
			}
		case "3", "7", "8":
			q.ignored = append(q.ignored, m.typed)
		default:
			return false
		}
		return true
	}
	return false
}

// phraseAt is the longest phrase with which some words begin. "Không" or "chưa" turns the next
// into its opposite; at the end, it only makes a question.
func phraseAt(book map[string][]meaning, all []words.Word) (n int, meanings []meaning) {
	n, meanings = longest(book, all)
	if following, _ := longest(book, all[n:]); n > 1 && following == 0 {
		if overlapping, _ := longest(book, all[n-1:]); overlapping > 1 { // Its last word begins the next phrase.
			n, meanings = longest(book, all[:n-1])
		}
	}
	if n == 0 || meanings[0].list != "not" {
		return n, meanings
	}
	if n == len(all) {
		return n, []meaning{{list: "filler"}}
	}
	more, denied := longest(book, all[n:])
	if more == 0 {
		return 0, nil
	}
	if next := denied[0]; next.list == "page" || next.list == "topic" ||
		slices.Contains([]any{"particle", "change", "why", "quality", "general", "report"}, next.value) {
		return n + more, denied // The same page answers the question and its opposite.
	}
	if state, _ := denied[0].value.(string); denied[0].list == "state" && opposites[state] != "" {
		return n + more, []meaning{{list: "state", value: opposites[state]}}
	}
	return n + more, meanings
}

func isUnknown(book map[string][]meaning, all []words.Word, today tally.Day) bool {
	n, _ := longest(book, all)
	_, length := readPeriod(all, today)
	return n+length == 0
}

func longest(book map[string][]meaning, all []words.Word) (n int, meanings []meaning) {
	for n := min(maxPhrase, len(all)); n > 0; n-- {
		if n == 1 && book[spelling(all[0])] != nil {
			return 1, book[spelling(all[0])]
		}
		if meanings := book[words.Plain(all[:n])]; meanings != nil && (n > 1 || !onlyResembles(all[0])) {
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
	case "unknown":
		return false
	case "cue":
		q.cues[value] = typed
	case "aside":
		q.asides = append(q.asides, typed)
	case "page", "topic", "unit":
		if kind == "topic" && q.noTopics {
			return false
		}
		named := map[string]*[]string{"page": &q.pages, "topic": &q.topics, "unit": &q.units}[kind]
		for _, m := range meanings {
			if id, _ := m.value.(string); !slices.Contains(*named, id) {
				*named = append(*named, id)
			}
		}
	case "asking":
		q.asking = true
	case "mine":
		q.mine, q.long = typed, q.long || strings.Count(typed, " ") > 1
	case "share":
		q.share = typed
	case "not":
		q.ignored = append(q.ignored, typed)
	case "state":
		q.state, q.states[value] = together(q.state, value), typed
		q.long = q.long || value != received && strings.Contains(typed, " ")
		q.expiry = q.expiry || strings.HasSuffix(plain(typed), "het han") || plain(typed) == "con han"
	case "register", "figure", "by":
		part := map[string]*string{"register": &q.register, "figure": &q.figure, "by": &q.by}[kind]
		if *part != "" {
			return *part == value
		}
		*part, q.typed[kind] = value, typed
	default:
		q.mentions = append(q.mentions, mention{typed, meanings})
	}
	return true
}

// together combines two states in one question: "đã xong" and "trễ" make "xong trễ".
func together(a, b string) string {
	if min(a, b) == overdue && max(a, b) == resolved {
		return doneLate
	}
	if min(a, b) == resolved && max(a, b) == running {
		return inTime
	}
	byWeight := []string{"", received, open, resolved, running, expires, dueThen, soon, overdue, inTime, doneLate}
	return byWeight[max(slices.Index(byWeight, a), slices.Index(byWeight, b))]
}

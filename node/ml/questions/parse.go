package questions

import (
	"cmp"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/ml/tokenize"
)

// mention is a phrase that names an item of a list.
type mention struct {
	typed    string
	meanings []meaning
}

func (m mention) isSector() bool {
	return slices.ContainsFunc(m.meanings, func(one meaning) bool { return one.list == bySector })
}

// isStatus reports whether it says how a record stands today, whenever that was received.
func (m mention) isStatus() bool {
	return strings.HasPrefix(m.meanings[0].list, "TrangThai") || m.meanings[0].value == true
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
	phrases                     []phrase // all of its words
	used                        []string // phrases that were turned into its figure, state or split
	rest                        []string // runs of words that aren't in the book
	periods                     []namedPeriod
	states, cues                map[string]string // the words that said each
	typed                       map[string]string // the words that named the register, the figure and the split
	asFigure                    bool              // a list won't do

	// Only a leader's question has these.
	pages, topics []string // see vocabulary.txt
	units         []string // the codes of communes or provinces
	sideBySide    bool     // it compares those units
	names         []string // words that were capitalised
	noTopics      bool     // topics have only their other meanings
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
		return conditions > 0 || q.asking || len(q.rest) == 1 || q.share != "" ||
			slices.ContainsFunc(q.phrases, func(p phrase) bool { return p.negated })
	case q.expiry && !q.asking && len(q.rest)+len(q.mentions) > 0:
		return false
	case len(q.rest) > 0:
		return len(q.rest) == 1 && (q.long || q.by != "" || q.asking && q.period != nil)
	}
	return conditions >= 2 || conditions == 1 && (q.asking || q.long)
}

const maxPhrase = 8

// parse divides some words into phrases, and adds what they say to q.
func (o Office) parse(all []tokenize.Word, q question) question {
	b, today := o.book(all), o.today()
	q.states, q.cues, q.typed = map[string]string{}, map[string]string{}, map[string]string{}
	unknown := 0 // where the run of unknown words began
	for at := 0; at < len(all); {
		n, p := b.phraseAt(all[at:])
		p.typed = tokenize.Typed(all[at : at+n])
		period, length := readPeriod(all[at:], today)
		inRun := at > unknown
		switch {
		case length > 0 && length >= n:
			q.period, n, p = cmp.Or(q.period, &period), length, phrase{typed: tokenize.Typed(all[at : at+length])}
			baseline := !inRun && at > 0 && q.phrases[len(q.phrases)-1].typed == q.cues["than"]
			q.periods = append(q.periods, namedPeriod{period, p.typed, baseline})
		case n == 0,
			// It is part of a person's or a procedure's name.
			n == 1 && slices.Contains(q.names, p.typed) && p.is("filler", "cue", "with"),
			inRun && (mention{meanings: p.meanings}).isSector() && o.namesProcedure(tokenize.Typed(all[unknown:at+n])),
			// A small word between unknown ones belongs to them.
			n == 1 && inRun && !p.is("state") && at+1 < len(all) && b.isUnknown(all[at+1:], today),
			!p.negated && !q.take(p.meanings, p.typed):
			at += max(n, 1)
			continue
		}
		q.noteRest(all[unknown:at])
		q.phrases = append(q.phrases, p)
		at += n
		unknown = at
	}
	q.noteRest(all[unknown:])
	return q
}

// is reports whether a phrase is read as one of some kinds.
func (p phrase) is(kinds ...string) bool {
	return len(p.meanings) > 0 && slices.Contains(kinds, p.meanings[0].list)
}

// settle resolves the ambiguities that depend on the whole question.
func (q *question) settle(today tally.Day) {
	if q.state == expires && q.period == nil {
		q.state = overdue
	}
	if q.state == overdue {
		q.mentions = slices.DeleteFunc(q.mentions, q.takeFinalStatus)
	}
	if q.share != "" && q.figure == "" && slices.Contains([]string{inTime, doneLate, overdue}, q.state) {
		q.figure = "on_time"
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
			q.state, q.used = doneLate, append(q.used, m.typed)
		case "9": // "Not handed over yet" is true of all overdue work.
			if strings.HasPrefix(plain(m.typed), "chua tra") {
				q.used = append(q.used, m.typed)
			}
		case "3", "7", "8":
		default:
			return false
		}
		return true
	}
	return false
}

// phraseAt is the longest phrase with which some words begin. "Không" or "chưa" turns the next
// into its opposite; at the end, it only makes a question.
func (b book) phraseAt(all []tokenize.Word) (n int, p phrase) {
	n, p.meanings = b.longest(all)
	if n > 1 { // Its last words may rather begin the next phrase.
		following, _ := b.longest(all[n:])
		overlapping, _ := b.longest(all[n-1:])
		if shorter, meanings := b.longest(all[:n-1]); overlapping > 1 && (following == 0 || p.is("unknown")) ||
			shorter == n-1 && overlapping > 1+following {
			n, p.meanings = shorter, meanings
		}
	}
	if !p.is("not") {
		return n, p
	}
	more, denied := b.longest(all[n:])
	if n == len(all) || more > 0 && denied[0].value == "particle" {
		if all[0].Plain == "chua" {
			return n, phrase{meanings: []meaning{{list: "cue", value: "yet"}}}
		}
		return n, phrase{meanings: []meaning{{list: "filler"}}}
	}
	if more == 0 {
		return 0, phrase{}
	}
	p.meanings = denied
	switch value, _ := denied[0].value.(string); {
	case p.is("state", "cue") && opposites[value] != "":
		p.meanings = []meaning{{list: "state", value: opposites[value]}}
	case p.is("page", "topic"), slices.Contains([]string{"change", "why", "quality", "general", "report"}, value):
		// The same page answers the question and its opposite.
	default:
		p.negated = true
	}
	return n + more, p
}

func (b book) isUnknown(all []tokenize.Word, today tally.Day) bool {
	n, _ := b.longest(all)
	_, length := readPeriod(all, today)
	return n+length == 0
}

func (q *question) noteRest(run []tokenize.Word) {
	if len(run) > 0 {
		q.rest = append(q.rest, tokenize.Typed(run))
		q.phrases = append(q.phrases, phrase{typed: tokenize.Typed(run)})
	}
}

// take notes a phrase. It refuses a second register or figure, whose words then count as unknown.
func (q *question) take(meanings []meaning, typed string) bool {
	value, _ := meanings[0].value.(string)
	switch kind := meanings[0].list; kind {
	case "filler", "with":
	case "unknown":
		return false
	case "cue":
		q.cues[value] = typed
		if wider := map[string]string{"than": "change", "urgent": "news"}[value]; wider != "" {
			q.cues[wider] = typed
		}
	case "page", "topic", "unit":
		bound := meanings[len(meanings)-1].list == "with"
		if q.noTopics && (kind == "topic" || kind == "page" && bound) {
			return bound
		}
		named := map[string]*[]string{"page": &q.pages, "topic": &q.topics, "unit": &q.units}[kind]
		for _, m := range meanings {
			if id, _ := m.value.(string); m.list == kind && !slices.Contains(*named, id) {
				*named = append(*named, id)
			}
		}
	case "asking":
		q.asking = true
	case "mine":
		q.mine, q.long = typed, q.long || strings.Count(typed, " ") > 1
	case "share":
		q.share = typed
	case "state":
		q.state, q.states[value] = together(q.state, value), typed
		q.long = q.long || value != received && strings.Contains(typed, " ")
		q.expiry = q.expiry || strings.HasSuffix(plain(typed), "het han") || plain(typed) == "con han"
	case "register", "figure", "by":
		part := map[string]*string{"register": &q.register, "figure": &q.figure, "by": &q.by}[kind]
		if *part != "" {
			return *part == value || kind == "by"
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

package questions

import (
	"slices"
	"strings"
)

// Every word of a question belongs to one phrase, and a phrase counts as unused unless the finished reading accounts
// for it. So a rule that overlooks a phrase makes the reading unsure, and not wrong.

// phrase is a stretch of a question.
type phrase struct {
	typed    string
	meanings []meaning // none for unknown words
	negated  bool
}

// answers lists the states, cues, splits, registers and pages that a question may name if its reading has a subject.
// A reading also answers its subjects themselves; see [Office.subjects].
var answers = map[string]string{
	"any":  "count general what work yet province country report",
	"list": "handling",

	"figure":   "change than why",
	"compared": "most where rank quality",
	"why":      "where rank",
	"change":   "where quality",
	"unit":     "commune",

	dossiers:    "procedure",
	"petitions": "news",
	"letters":   "news",
	"tasks":     "given",
	"CanBo":     "given",
	"BoPhan":    "given",

	open:     "remaining duration most quality news",
	overdue:  "open expires remaining duration most quality news",
	dueThen:  "open soon running expires remaining news",
	resolved: "quality",
	doneLate: "overdue resolved remaining quality",
	inTime:   "resolved running quality",

	"on_time":          onTimeAnswers,
	"punctual":         onTimeAnswers,
	"days":             "duration average resolved quality remaining",
	"online":           "received quality",
	"online_share":     "received " + shareAnswers,
	"supplement_share": shareAnswers,
	"scanned_share":    "qd766.scanned " + shareAnswers,
	"satisfaction":     "points " + shareAnswers,
	"qd766":            "points dossiers quality average rank",
	"qd766.paid":       "share",
	"quality.score":    "points " + shareAnswers,

	"page":         "why quality news remaining",
	"/overview":    "where received " + trendAnswers,
	"/ranking":     "points dossiers procedure handling than", // It compares units, and not periods.
	"/qd766":       "qd766.measured points change than most where average share",
	"/quality":     "quality.score points change than most where share dossiers",
	"/morning":     "urgent handling most mine",
	"/approvals":   "dossiers documents tasks open handling mine urgent",
	"/reminders":   "due soon expires open handling mine",
	"/meetings":    "received",
	"/conclusions": "/meetings tasks given mine " + progressAnswers,
	"/reports":     "due soon expires " + progressAnswers + unitAnswers,
	"/directives":  "tasks given mine change than share " + progressAnswers + unitAnswers,
	"/disasters":   "/reports /households /asks by-hamlet received" + unitAnswers,
	"/scores":      "points by-officer most rank resolved open average",
	"/rules":       "received",
	"/roadmap":     "/offices share than " + progressAnswers + unitAnswers,
	"/hardest":     "by-commune commune",
	"/regions":     "/hardest /roadmap by-commune commune on_time in_time share " + trendAnswers,
	"/asks":        "open handling" + unitAnswers,
	"/offices":     "duration" + unitAnswers,
	"/silent":      "/offices duration overdue" + unitAnswers,
	"/coverage":    "/offices /silent duration overdue" + unitAnswers,
	"/households":  "by-hamlet most where",
	"/benefits":    "/households by-hamlet by-officer most where received",
	"/unserved":    "/benefits /households by-officer received" + unitAnswers,
}

const (
	trendAnswers    = "dossiers procedure handling change than"
	shareAnswers    = "share quality average remaining rank"
	onTimeAnswers   = "on_time in_time late overdue running resolved news " + shareAnswers
	progressAnswers = "received open overdue resolved late in_time handling"
	unitAnswers     = " by-commune by-province by-unit by-place commune most where rank"
)

// subjects returns what a reading is about: its page, register, measure, state and split, and where it was asked.
func (o Office) subjects(d draft, q question) []string {
	all := slices.Concat([]string{"any"}, d.subjects)
	add := func(applies bool, more ...string) {
		if applies {
			all = append(all, more...)
		}
	}
	register, measure, _ := strings.Cut(d.Figure, ".")
	add(d.Page != "", "page", "/"+d.Page)
	add(d.Figure != "", "figure", d.Figure, register, measure)
	add(d.Collection != "", "list", d.Collection, q.state)
	add(d.Mine, "mine")
	add(d.Figure != "" && measure != received, "handling")
	// A complaint's officer is who handles it, and neither who sent it nor whom it is about.
	complaints := measure == received && (register == "petitions" || register == "letters")
	add(d.By != "" && (d.By != "officer" || !complaints), "by-"+d.By)
	add(d.By != "" && d.Key == "", "compared")
	add(d.By != "" && q.by == bySector, "by-sector") // Other registers have kinds in place of sectors.
	add(d.By == "department" && d.Key == "", "by-unit")
	add(d.By == "hamlet" && d.Key == "", "by-place")
	add(d.Figure != "" && q.has("why"), "why")
	add(d.Figure != "" && q.has("change"), "change")
	// What is open was received, but not necessarily in the period that is shown.
	add(d.Page == "" && (q.state == open || q.state == overdue) && q.period == nil, received)
	add(d.Collection != "" && q.state == open, received)
	if l := o.Leader; l != nil {
		add(l.Level > Commune, "above")
		add(l.Level == Centre, "centre")
		add(l.Level == Commune || l.Level == Province && len(q.units) > 0, "unit")
	}
	return all
}

// unused returns the phrases of a question that a reading doesn't account for.
func (o Office) unused(d draft, q question) (left []string) {
	subjects, answered := o.subjects(d, q), map[string]bool{}
	for _, subject := range subjects {
		for name := range strings.FieldsSeq(subject + " " + answers[subject]) {
			answered[name] = true
		}
	}
	fits := func(m meaning) bool {
		value, _ := m.value.(string)
		switch m.list {
		case "filler", "asking":
			return true
		case "with":
			return slices.Contains(subjects, value)
		case "register", "figure", "state", "cue":
			return answered[value]
		case "mine", "share":
			return answered[m.list]
		case "by":
			return answered["by-"+value]
		case "page", "topic":
			return answered["/"+value]
		case "unit":
			return d.Commune == value || slices.Contains(subjects, "side-by-side")
		}
		return false
	}
	// A page that lists all rows answers both a question and its opposite.
	listsAll := d.Page != "" && !slices.Contains(pagesOfFigures, d.Page)
	for _, p := range q.phrases {
		applied := slices.Contains(q.used, p.typed) && !listsAll || slices.Contains(d.used, p.typed)
		if !applied && (p.negated && !listsAll || !slices.ContainsFunc(p.meanings, fits)) {
			left = append(left, p.typed)
		}
	}
	return left
}

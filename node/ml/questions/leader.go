package questions

import (
	"cmp"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/ml"
	"github.com/vungxa/vungxa/node/ml/tokenize"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Level is the level of government at which a question is asked.
type Level int

// The levels, from the lowest.
const (
	Commune Level = iota
	Province
	Centre
)

// Leader describes somebody who asks how the work is going, rather than for a citizen or a procedure.
type Leader struct {
	Level  Level
	Rights []schema.Right
	Home   string            // the name of her own commune or province
	Units  map[string]string // the names of a province's communes or the centre's provinces, by code
}

func (l *Leader) may(right schema.Right) bool { return slices.Contains(l.Rights, right) }

const (
	bySector = "sector"
	dossiers = "dossiers"
)

// readForLeader answers with a refusal, a page, or else a figure or a list.
func (o Office) readForLeader(text string) []ml.Suggestion[Reading] {
	text = norm.NFC.String(text)
	all, names := tokenize.Split(writeOut(text), 2*maxWords), properNames(text)
	q := o.parse(all, question{names: names})
	first := o.answer(q)
	if len(q.topics)+len(q.pages) == 0 || q.isGeneral() || isSure(first) {
		return first
	}
	if second := o.answer(o.parse(all, question{names: names, noTopics: true})); q.register != "" || isSure(second) {
		return second
	}
	return first
}

func isSure(all []ml.Suggestion[Reading]) bool { return len(all) > 0 && all[0].Score >= Sure }

func (o Office) answer(q question) []ml.Suggestion[Reading] {
	q.compare(o.today())
	q.chooseFigure(o.today())
	q.settle(o.today())
	reason := o.reasonToRefuse(q)
	o.chooseSplit(&q)
	if ids := o.pagesFor(q); len(ids) > 0 {
		// One word is no reason to refuse, if a page accounts for it along with all the others.
		byOneWord := reason == "outside" || reason == "future" && (q.period == nil || q.period.From <= o.today())
		found := o.readAsPages(ids, q)
		if ids[0] == "ranking" {
			found = unlessVague(q, found)
		}
		if reason == "" || byOneWord && isSure(found) {
			return found
		}
	}
	if reason != "" {
		return refuse(reason)
	}
	if q.isGeneral() && q.has("procedure") && q.has("count") && q.period != nil {
		q.register = dossiers
	}
	if q.isGeneral() && !q.has("work", "quality", "rank", "handling") && (q.by == "" || !q.has("most", "change")) {
		if len(q.rest) != 1 || !q.has("count", "change", "most") || !o.namesProcedure(q.rest[0]) {
			return nil
		}
	}
	return unlessVague(q, o.readAsWork(q))
}

// unlessVague lets no reading be sure if the question doesn't say that it is about the office's work. "Có bao nhiêu
// trường học?" uses every word as a count of petitions, and "Xã nào lớn nhất?" as a ranking.
func unlessVague(q question, all []ml.Suggestion[Reading]) []ml.Suggestion[Reading] {
	isTopic := func(m mention) bool { return m.isSector() || m.meanings[0].list == "LinhVucPhanAnh" }
	switch {
	case q.register != "" || q.figure != "" || q.has("work", "procedure", "handling"):
		return all
	case slices.ContainsFunc(q.mentions, isTopic):
		if (q.state != "" || q.sideBySide && q.has("quality")) && slices.ContainsFunc(q.mentions, mention.isSector) {
			return all
		}
	case q.state != "" || len(q.rest) > 0 || q.by == "kind" || q.by == bySector,
		q.has("quality", "rank", "news", "general", "change", "points"),
		slices.ContainsFunc(q.mentions, func(m mention) bool { return m.split() == "" }):
		return all
	}
	for i := range all {
		all[i].Score = min(all[i].Score, 0.5)
	}
	return all
}

func (o Office) namesProcedure(text string) bool {
	if o.Procedure == nil {
		return false
	}
	code, _ := o.Procedure(text)
	return code != ""
}

// has reports whether the question has any of some cues, which vocabulary.txt lists.
func (q question) has(cues ...string) bool {
	return slices.ContainsFunc(cues, func(cue string) bool { return q.cues[cue] != "" })
}

// isGeneral reports whether the question names nothing that is counted.
func (q question) isGeneral() bool {
	return q.register == "" && q.figure == "" && q.state == "" && len(q.mentions) == 0
}

// compare chooses the period to show. A figure's page compares that with the one before it, and with no other.
func (q *question) compare(today tally.Day) {
	if len(q.periods) == 0 {
		return
	}
	latest := slices.MaxFunc(q.periods, func(a, b namedPeriod) int { return cmp.Compare(a.From, b.From) })
	shown := latest.Range
	if len(q.periods) == 1 && latest.baseline {
		if shown = shown.Shift(1); shown.To < today || shown.From > today {
			shown = today.Month()
		}
	}
	q.period = &shown
	for _, p := range q.periods {
		if p.Range == shown.Shift(-1) {
			q.cues["change"] = p.typed
		}
	}
}

// itemFigures are the count and the share, if any, of the dossiers that have an item of a list.
var itemFigures = map[[2]any][2]string{
	{"KenhThucHien", "2"}:  {"online", "online_share"},
	{"TrangThaiHoSo", "5"}: {"", "supplement_share"},
	{"TrangThaiHoSo", "3"}: {"refused", ""},
	{"TrangThaiHoSo", "7"}: {"withdrawn", ""},
}

// chooseFigure finds the figure that a question implies without naming it.
func (q *question) chooseFigure(today tally.Day) {
	// "Đang làm tốt" and "hoàn thành kém" ask how well the work is done, and not how much of it.
	if said := q.states[q.state]; q.has("quality") && !q.has("count") &&
		(q.state == resolved || q.state == open && strings.HasPrefix(plain(said), "dang ")) {
		q.state, q.cues["handling"], q.used = "", said, append(q.used, said)
	}
	neutral := q.state == "" || q.state == received || q.state == resolved
	if neutral && (q.register == "" || q.register == dossiers) {
		q.mentions = slices.DeleteFunc(q.mentions, q.takeAsFigure)
	}
	switch {
	case q.figure == "satisfaction" && q.register == dossiers: // Only petitions are rated.
		q.register = ""
	case q.figure != "":
	case q.has("yet") && !q.has("count", "quality", "general") && q.share == "" &&
		(q.state == resolved || q.state == "" && q.has("handling")): // "Is it done yet?" asks what is open.
		q.state, q.used = open, append(q.used, q.states[resolved])
	case neutral && q.has("duration") && (!q.isGeneral() || q.by != "" || q.has("handling", "average")):
		q.figure = "days"
	case q.state == inTime && (!q.has("count") || q.states[overdue] != ""), q.state == running && q.share != "":
		q.figure, q.state = "on_time", inTime
	case q.state == overdue && q.period != nil && q.period.To < today && !strings.Contains(plain(q.states[overdue]), "qua"):
		q.state = doneLate
	}
	if q.figure == "qd766.scanned" && q.share != "" && !q.has("points") {
		q.figure = "dossiers.scanned_share"
	}
	// Neither "tăng bao nhiêu phần trăm" nor "đạt mục tiêu 95 %" asks for a share of something.
	if q.has("change") && q.has("count") && neutral && q.figure == "" && plain(q.share) == "phan tram" ||
		q.has("quality") && q.isGeneral() {
		q.share, q.used = "", append(q.used, q.share)
	}
}

// takeAsFigure replaces an item by the figure that counts it, and reports whether there is one.
func (q *question) takeAsFigure(m mention) bool {
	for _, item := range m.meanings {
		ids := itemFigures[[2]any{item.list, item.value}]
		id := ids[0]
		if q.share != "" || q.has("quality", "general") || id == "" && (q.by != "" || q.has("why", "change")) {
			id = ids[1]
		}
		if id != "" && (q.figure == "" || q.figure == id) {
			q.figure, q.used = id, append(q.used, m.typed)
			return true
		}
	}
	return false
}

// chooseSplit decides what "which unit" and "where" mean at the leader's level.
func (o Office) chooseSplit(q *question) {
	above := o.Leader.Level > Commune && len(q.units) != 1
	if q.by == "" && q.has("most", "rank") && len(q.mentions) == 0 { // as in "thôn có nhiều hồ sơ nhất"
		q.by = q.splitInPassing()
	}
	if q.by == "" && q.has("where") && !q.has("why", "change") {
		q.by = "unit"
		if q.register == "petitions" {
			q.by = "place"
		}
	}
	// "Thủ tục đất đai nào trễ nhất" and "dân phản ánh gì" ask for a kind in words that stand apart.
	if q.by == "" && (q.has("procedure") && q.has("most") ||
		q.has("what") && q.register == "petitions" && q.state == "" && len(q.mentions) == 0 && !q.has("why")) {
		q.by = "kind"
	}
	switch {
	case q.by == "commune" || q.by == "province", above && (q.by == "unit" || q.by == "place"):
		q.by, q.sideBySide = "", true
	case q.by == "unit":
		q.by = "department"
	case q.by == "place":
		q.by = "hamlet"
	case q.by == "" && o.Leader.Level > Commune:
		q.sideBySide = q.has("rank") && !q.has("why") || above && q.has("commune") ||
			above && q.has("most") && !q.has("duration") || !above && q.has("change") && q.has("province", "country")
	}
	if len(q.mentions) == 2 && q.by == "" && q.has("change") { // Two of a kind are compared in the split that has both.
		if a, b := q.mentions[0], q.mentions[1]; a.split() != "" && a.split() == b.split() {
			q.by, q.mentions, q.used = a.split(), nil, append(q.used, a.typed, b.typed)
		}
	}
	if q.sideBySide = q.sideBySide || len(q.units) > 1; q.sideBySide {
		q.units = nil
	}
}

// splitInPassing returns the split that a bare word such as "cán bộ" stands for, or "".
func (q question) splitInPassing() string {
	for _, p := range q.phrases {
		if p.is("with") {
			value, _ := p.meanings[0].value.(string)
			if by, found := strings.CutPrefix(value, "by-"); found {
				return by
			}
		}
	}
	return ""
}

// split returns the split that has a row for what a phrase names, or "".
func (m mention) split() string {
	for by, list := range splitLists {
		if m.meanings[0].list == list {
			return by
		}
	}
	if m.isSector() {
		return bySector
	}
	return ""
}

// reasonNotToSplit returns why the leader can't have a figure split in some way, or "".
func (l *Leader) reasonNotToSplit(by string, inOneUnit bool) string {
	switch {
	case l.Level == Centre && by != "":
		return "summed"
	case !l.may(schema.Read) && by == "officer":
		return "rights"
	case l.Level == Province && !inOneUnit && splitLists[by] != "":
		return "commune" // Those of one name in different communes would be added up.
	}
	return ""
}

// readAsWork prefers a figure, whose page also has the records. It takes a list if only that uses every word.
func (o Office) readAsWork(q question) []ml.Suggestion[Reading] {
	l := o.Leader
	if q.register == "" && q.has("work") && q.has("given") {
		q.register = "tasks"
	}
	switch reason := l.reasonNotToSplit(q.by, len(q.units) > 0); {
	case reason != "":
		return refuse(reason)
	case l.Level == Centre && len(q.mentions) > 0:
		return refuse("summed")
	case !l.may(schema.Read) && q.state == dueThen:
		return refuse("rights")
	case q.figure != "" || q.state != "":
	case q.has("remaining"):
		q.state = open
	case q.has("quality", "rank") && !q.has("count") && q.register != "copies",
		q.has("handling") && q.has("general"),
		q.register == "" && q.has("general", "change") && len(q.rest) == 0 && !q.has("most", "count"):
		q.figure = "on_time"
	case q.has("handling"):
		q.state = resolved
	case q.register == "tasks" && q.has("general"), q.has("work") && q.register == "" && q.period == nil:
		q.state = open
	}
	q.qualifyFigure()
	var lists []ml.Suggestion[Reading]
	if l.may(schema.Read) && l.Level != Centre && !q.wantsFigure() && !q.sideBySide && len(q.units) == 0 &&
		!q.has("why", "change") {
		asList := q
		countsReceived := (q.state == "" || q.state == received) && q.has("count")
		if q.period == nil && (q.state == resolved || countsReceived) &&
			!slices.ContainsFunc(q.mentions, mention.isStatus) {
			asList.period = new(o.usual())
		}
		lists = o.readAsAny(asList)
	}
	q.asFigure = true
	figures := o.readAsAny(q)
	switch {
	case len(lists) == 0:
		return figures
	case lists[0].Value.Text != "" && len(figures) > 0:
		return append(figures, lists[0])
	case len(figures) == 0 || lists[0].Score > figures[0].Score,
		len(q.rest) > 0 && lists[0].Score >= Sure: // Only a list includes a procedure's former codes.
		return lists
	}
	return figures
}

// qualifyFigure notes where a figure would answer less than was asked.
func (q *question) qualifyFigure() {
	if q.figure == "fees" && q.register == "" { // Each register has a figure of its own fees, and none has all.
		q.phrases = append(q.phrases, phrase{typed: "lệ phí của các sổ khác"})
	}
}

// sideBySide are the subjects of a reading that compares communes or provinces.
var sideBySide = []string{"side-by-side", "compared", "by-unit", "by-place"}

// within adds a question's commune or province, and its comparison, to a figure or a page.
func (o Office) within(d draft, q question) draft {
	switch {
	case len(q.units) == 1:
		d.Commune = q.units[0]
		d = d.saying(o.Leader.Units[d.Commune], o.Leader.Units[d.Commune])
	case q.sideBySide && o.Leader.Level == Centre:
		d = d.about(sideBySide...).about("by-province").saying("theo tỉnh", "by province")
	case q.sideBySide:
		d = d.about(sideBySide...).about("by-commune", "commune").saying("theo xã", "by commune")
	}
	if q.has("why") && d.Figure != "" {
		if o.Leader.Level == Province && d.Commune != "" && d.By == "" && strings.HasPrefix(d.Figure, dossiers) {
			d.By = bySector // A province's page doesn't choose a commune's split by itself.
		}
		d = d.saying("thay đổi nằm ở đâu", "where it changed")
	} else if q.has("change") && !q.sideBySide && q.by == "" {
		d = d.saying("so với kỳ trước", "against the period before")
	}
	d.Compares = q.sideBySide || q.by != "" || q.has("why", "change", "most", "duration")
	return d
}

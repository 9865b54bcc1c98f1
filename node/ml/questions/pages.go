package questions

import (
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/ml"
	"github.com/vungxa/vungxa/node/records/schema"
)

// page is a page that answers questions, at some levels and for those who have a right.
type page struct {
	vi, en          string
	lowest, highest Level
	right           schema.Right
	instead         string // the page that answers everybody else
}

var pages = map[string]page{
	"overview":    {"Tổng quan", "Overview", Commune, Centre, schema.Figures, ""},
	"qd766":       {"Điểm 766 ước tính", "Estimated Decision 766 score", Commune, Centre, schema.Figures, ""},
	"quality":     {"Chất lượng dữ liệu", "Data quality", Commune, Centre, schema.Figures, ""},
	"ranking":     {"Xếp hạng", "Ranking", Province, Centre, schema.Figures, ""},
	"morning":     {"Hôm nay", "Today", Commune, Commune, schema.Read, "overview"},
	"approvals":   {"Hôm nay: việc chờ duyệt", "Today: approvals", Commune, Commune, schema.Read, ""},
	"reminders":   {"Nhắc việc", "Reminders", Commune, Commune, schema.Read, ""},
	"meetings":    {"Cuộc họp", "Meetings", Commune, Commune, schema.Read, ""},
	"conclusions": {"Kết luận họp", "Conclusions of meetings", Commune, Commune, schema.Read, ""},
	"reports":     {"Báo cáo", "Reports", Commune, Centre, schema.Read, ""},
	"disasters":   {"Thiệt hại do thiên tai", "Damage by disasters", Commune, Centre, schema.Read, ""},
	"hardest":     {"Các xã khu vực III", "Communes of region III", Province, Province, schema.Manage, "regions"},
	"regions":     {"Lộ trình: khu vực III", "Roadmap: region III", Centre, Centre, schema.Figures, ""},
	"directives":  {"Chỉ đạo và kết quả", "Directives and their effects", Commune, Centre, schema.Figures, ""},
	"scores":      {"Chấm điểm cán bộ", "Officers' scores", Commune, Province, schema.Read, ""},
	"rules":       {"Quy định", "Rules", Commune, Centre, schema.Read, ""},
	"roadmap":     {"Lộ trình", "Roadmap", Commune, Centre, schema.Figures, ""},
	"asks":        {"Yêu cầu hỗ trợ", "Requests for help", Province, Province, schema.Manage, ""},
	"offices":     {"Tình trạng máy, kết nối", "Machines and connections", Province, Centre, schema.Manage, "coverage"},
	"silent":      {"Nơi mất liên lạc", "Silent offices", Province, Centre, schema.Manage, "coverage"},
	"coverage":    {"Tổng quan: số liệu còn thiếu", "Overview: missing data", Commune, Centre, schema.Figures, ""},
	"households":  {"Hộ dân", "Households", Commune, Commune, schema.Read, ""},
	"benefits":    {"Hộ dân: trợ cấp", "Households: benefits", Commune, Commune, schema.SeeResidents, "unserved"},
	"unserved":    {"Tổng quan: trợ cấp chưa hưởng", "Overview: benefits owed", Commune, Province, schema.Figures, ""},
}

var (
	pagesOfFigures = []string{"overview", "ranking", "qd766", "quality"}   // can show one unit and one period
	pagesOfUnits   = []string{"offices", "silent", "coverage", "unserved"} // can show one unit
)

// rowLabels says what the rows of a page without filters are labelled with.
var rowLabels = map[string]string{
	"reports": "period unit", "directives": "period unit register figure sector",
	"disasters": "period unit hamlet number", "roadmap": "unit",
	"asks": "unit", "meetings": "period", "conclusions": "period", "scores": "period unit officer",
	"households": "hamlet", "benefits": "hamlet", "silent": "number",
}

// provinceRights replaces the rights of pages that are different ones at a province.
var provinceRights = map[string]schema.Right{"roadmap": schema.Manage, "scores": schema.Figures}

// setsOfFigures are the pages that show the parts of a score.
var setsOfFigures = map[string]string{"qd766.measured": "qd766", "quality.score": "quality"}

var refusals = map[string]node.Text{
	"future": {VI: "Máy không dự báo, chỉ có số liệu đến hôm nay.",
		EN: "The program makes no forecasts. It has figures up to today."},
	"outside": {VI: "Máy này không có số liệu về việc đó.", EN: "This machine has no figures on that."},
	"judgement": {VI: "Máy chỉ tra số liệu, không khuyên, không soạn bài và không nhận xét con người.",
		EN: "The program only looks up figures. It gives no advice, writes no texts and judges nobody."},
	"others": {VI: "Máy này không có số liệu của nơi khác để so sánh. Cấp trên mới có.",
		EN: "This machine has no figures of other places. Only the level above has them."},
	"summed": {VI: "Trung ương chỉ có tổng của từng tỉnh, không chia nhỏ hơn được.",
		EN: "The centre has only each province's sums, and can't split them further."},
	"commune": {VI: "Thôn, bộ phận và cán bộ chỉ xem được trong từng xã. Hãy thêm tên xã vào câu hỏi.",
		EN: "Hamlets, departments and officers are shown for one commune at a time. Add its name to the question."},
	"rights": {VI: "Tài khoản của bạn không có quyền xem nội dung này.", EN: "Your account has no right to see that."},
}

func refuse(reason string) []ml.Suggestion[Reading] {
	return []ml.Suggestion[Reading]{{Value: Reading{Refusal: reason}, Why: refusals[reason]}}
}

// reasonToRefuse returns why this node can't know the answer, or "".
func (o Office) reasonToRefuse(q question) string {
	named := slices.Concat(q.pages, q.topics)
	hasPage := q.has("report") || slices.ContainsFunc(q.pages, func(id string) bool { return pages[id].vi != "" })
	switch level := o.Leader.Level; {
	case slices.Contains(named, "outside") && !hasPage:
		return "outside"
	case slices.Contains(named, "judgement"):
		return "judgement"
	case q.state != dueThen && !hasPage &&
		(slices.Contains(named, "future") || q.period != nil && q.period.From > o.today()):
		return "future"
	case level == Commune && (q.by == "commune" || q.has("province") ||
		q.has("rank") && q.by == "" && q.splitInPassing() == "" && !hasPage),
		level < Centre && (q.by == "province" || q.has("country")):
		return "others"
	case level == Centre && q.by == "commune" && len(named) == 0:
		return "summed"
	}
	return ""
}

// pagesFor returns the pages that a question asks for, or none if it asks for a figure or a list.
func (o Office) pagesFor(q question) []string {
	named := slices.Concat(q.pages, q.topics)
	uncounted := q.register == "" && q.figure == ""
	switch {
	case len(q.pages) > 0:
	case uncounted && q.has("report") && q.share == "" && !q.has("work", "rank") && len(named) == 0:
		return []string{"reports"}
	case slices.Contains(q.topics, "benefits"):
		return []string{"benefits"}
	}
	if named = slices.DeleteFunc(slices.Clone(named), func(id string) bool { return pages[id].vi == "" }); len(named) > 0 {
		return named
	}
	whole := q.by == "" && len(q.mentions) == 0
	switch {
	case setsOfFigures[q.figure] != "" && whole && !q.sideBySide:
		return []string{setsOfFigures[q.figure]}
	case q.isGeneral() && q.has("points") && (q.by == "officer" || q.splitInPassing() == "officer"),
		q.has("points") && uncounted && len(q.mentions) == 1 && q.mentions[0].meanings[0].list == "CanBo":
		return []string{"scores"}
	case !whole || q.figure != "":
	case q.state == dueThen && uncounted && len(q.rest) == 0 && o.Leader.Level == Commune &&
		q.period.From <= o.today() && q.period.To >= o.today() && (len(q.periods) == 0 || q.states[soon] != ""):
		return []string{"reminders"}
	case q.state == received && q.has("handling") && (uncounted || q.register == dossiers) && !q.sideBySide:
		return []string{"overview"}
	case q.state != "":
	case uncounted && q.has("why") && q.has("rank", "quality"):
	case uncounted && q.sideBySide && (len(q.rest) == 0 || q.has("quality", "rank", "news")):
		return []string{"ranking"}
	case uncounted && q.has("news") && len(q.units) == 0:
		return []string{"morning"}
	case uncounted && q.has("points"):
		return []string{"qd766"}
	case len(q.rest) > 0 && o.namesProcedure(q.rest[0]):
	case uncounted && (q.has("general", "quality", "change") || len(q.units) == 1 && !q.has("count")),
		q.register == dossiers && q.has("general") && !q.sideBySide && !q.has("change", "count", "why", "quality"):
		return []string{"overview"}
	}
	return nil
}

// readAsPages returns the pages that account for most of a question. It refuses only if the leader can open none.
func (o Office) readAsPages(ids []string, q question) (all []ml.Suggestion[Reading]) {
	var refusal string
	var seen []string
	for _, id := range ids {
		if id, refusal = o.Leader.reachable(id); refusal != "" || slices.Contains(seen, id) {
			continue
		}
		seen = append(seen, id)
		d := draft{Reading: Reading{Page: id}}.saying(pages[id].vi, pages[id].en)
		switch {
		case slices.Contains(pagesOfFigures, id):
			d = o.during(o.within(d, q), nil, q)
		case slices.Contains(pagesOfUnits, id):
			d = o.withRows(o.within(d, question{units: q.units}), q)
		default:
			d = o.withRows(d, q)
		}
		all = append(all, d.finished(o.unused(d, q)))
	}
	if len(all) == 0 {
		return refuse(refusal)
	}
	return best(all)
}

// withRows says which rows to look for on a page that shows all of them, as they are today.
func (o Office) withRows(d draft, q question) draft {
	lookFor := func(label, typed string) {
		if slices.Contains(strings.Fields(rowLabels[d.Page]), label) {
			d = d.using(typed).saying("xem phần “"+typed+"”", "look for “"+typed+"”")
		}
	}
	for _, p := range q.periods {
		if p.From <= o.today() && o.today() <= p.To {
			d = d.using(p.typed)
		}
		lookFor("period", p.typed)
	}
	for _, m := range q.mentions {
		lookFor(m.split(), m.typed)
	}
	for _, rest := range q.rest {
		if number(rest) > 0 {
			lookFor("number", rest)
		}
	}
	named := false // "chỉ đạo về hồ sơ" is a directive, but "hồ sơ cần chỉ đạo" isn't
	for _, p := range q.phrases {
		if named = named || p.is("page"); !p.negated && (p.is("unit") || named && p.is("register", "figure")) {
			lookFor(p.meanings[0].list, p.typed)
		}
	}
	return d
}

// reachable returns a page or its substitute if the leader can open it, and otherwise the reason to refuse.
func (l *Leader) reachable(id string) (_, refusal string) {
	p := pages[id]
	if right, differs := provinceRights[id]; differs && l.Level == Province {
		p.right = right
	} else if id == "directives" && l.Level > Commune {
		p.right = schema.Read
	}
	exists := p.lowest <= l.Level && l.Level <= p.highest
	switch {
	case exists && l.may(p.right):
		return id, ""
	case p.instead != "":
		return l.reachable(p.instead)
	case exists:
		return "", "rights"
	}
	return "", "outside"
}

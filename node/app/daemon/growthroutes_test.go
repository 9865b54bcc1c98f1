//go:build integration

package daemon_test

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node/office/documents/templates/stock"
)

// readsEverything has the jobs whose reads may grow with the years, and why. Each must stop when its caller leaves.
var readsEverything = map[string]string{
	"GET duplicates":             "It compares the applicants of all years with each other.",
	"GET machines/{id}/holdings": "It counts all the people whose data a lost machine held.",
	"POST erasures/search":       missesNothing,

	"GET collections/{c}/records/{id}/person/holdings": missesNothing,
	"POST collections/{c}/records/{id}/person/extract": missesNothing,
}

const missesNothing = "It must find all of a person's data, also in deleted records, whose values no index has."

// stillGrows has the functions whose reads aren't counted, and what they read. All else that their routes read counts.
var stillGrows = map[string]string{
	// These have a limit, which the aged offices are too small to reach.
	"search.walk":      "At most 64 keys for each match, until a page is full.",
	"reception.search": "One page of each register's matches.",
	"reception.Find":   "One page of each register's matches.",
	"suggest.each":     "The newest records, from which suggestions are learned.",

	"search.readOn < search.candidatesWith":  "The keys of the open records, and eight of a tag for each.",
	"search.withRow < search.candidatesWith": "A tag of each open record.",

	// These read a few items for each year.
	"engine.booksAt":     "Each closing, once after a start.",
	"books.touchedSince": "A key for each closed book, once after a start.",
	"books.yearsOf":      "The first entry of each year that a book's page offers.",

	// These break the rule. docs/benchmarks.md lists them too.
	"search.inSlots": "Up to 16 bytes for each record, to list the matches of a word or a filter.",

	"search.having < search.candidatesWith": "A key for each restricted or own record, to count a list of all years.",
	"reception.Calendar < suggest.Model":    "The days off, to learn from the newest records, which may be of any age.",

	"receptionapi.dayOff": "The days off, since an open dossier of any age may have to be counted again.",
	"engine.ExposedIn":    "Restricted records that are readable, and at first the others and the deleted.",

	// These break it once after a start.
	"engine.RestrictionGaps": "Restricted and deleted records. A gap depends on other records and on the keys held.",
	"pdftext.follow":         "The incoming documents. Only this machine knows which texts it has or must drop.",

	"benefits.search < benefits.current < benefits.read": "Dossiers about pensions and deaths. One of any age counts.",
}

// neverAnswered has the reading routes that the aged offices can't answer, and why.
var neverAnswered = map[string]string{
	"office: GET province/joined":         otherNode,
	"office: GET province/documents/{id}": otherNode,
	"province: GET office/update":         otherNode,
	"province: GET reports/{id}/rows":     otherNode,
	"province: GET erasures":              otherNode,
	"province: POST erasures/plan":        otherNode,
	"province: POST erasures/search":      otherNode,

	"province: GET collections/{c}/records/{id}/person/holdings": otherNode,
	"province: POST collections/{c}/records/{id}/person/extract": otherNode,

	"GET province/from-centre/template": noCentre,
	"GET reports/{id}/total":            noCentre,
	"GET definitions/{id}/behind":       notRunning,
	"GET definitions/{id}/handouts":     notRunning,

	"province: GET collections/{c}/records/{id}/files/{hash}":            notRunning,
	"province: GET collections/{c}/records/{id}/files/{hash}/signatures": notRunning,
}

const (
	otherNode  = "Its handler refuses this kind of node. The other kind is measured."
	notRunning = "It needs a file or a new register, which only a running node takes up."
	noCentre   = "It needs a request from the centre, which this province hasn't joined."
)

// growthInputs has the queries, or for a POST the bodies, of the routes for which an empty one isn't enough.
// A split by hamlet, department or officer reads the period's records, and no page offers it for a whole province.
var growthInputs = map[string][]string{
	"GET access":                {"", "codes=true"},
	"GET cash":                  {"from=2049-06-01&to=2049-06-23"},
	"GET changes":               {"limit=20"},
	"GET directives":            {"limit=5"},
	"GET duplicates/comparison": {"a=letters/<letters>&b=dossiers/<dossiers>"},
	"GET figures/{id}":          {"", "commune=01290", "by=sector", "by=kind"},
	"GET overview/communes":     {"figures=dossiers.received,dossiers.on_time,petitions.open"},
	"GET overview/directives":   {"limit=5"},
	"GET reminders":             {"", "everyone=true"},
	"GET reports/{id}/rows":     {"cell=E9"},
	"GET today":                 {"", "whose=concerning", "heap=overdue"},

	"POST collections/{c}/export":  {`{"format": "csv", "search": {"open": true}}`},
	"POST collections/{c}/preview": {`{"values": {}}`},
	"POST collections/{c}/printed": {`{"from": "2049-06-01", "to": "2049-06-23"}`},
	"POST collections/{c}/search": {
		`{"limit": 10}`, `{"limit": 10, "open": true}`, `{"limit": 10, "text": "thon"}`, `{"ids": ["<dossiers>"]}`,
	},
	"POST collections/{c}/word":         {`{"search": {"open": true}}`},
	"POST collections/{c}/word/preview": {`{"search": {"open": true}}`},

	"POST collections/{c}/similar": {`{"values": {"NoiDung": "Đường hỏng ở thôn Thượng"}}`},

	"POST collections/{c}/records/{id}/person/extract": {`{"records": ["dossiers/<dossiers>"]}`},

	"POST due":                  {`{"procedure": "1.001193"}`},
	"POST erasures/plan":        {`{"records": ["dossiers/<dossiers>"]}`},
	"POST erasures/search":      {`{"text": "Hoàng Văn Páo"}`},
	"POST find":                 {`{"q": "khai sinh", "limit": 5}`},
	"POST law/search":           {`{"question": "thời hạn đăng ký khai sinh"}`},
	"POST open-data/preview":    {`{"licence": "CC-BY-4.0", ` + publishedFigures},
	"POST people/search":        {`{"q": "Hoàng Văn Páo"}`},
	"POST posters/figures":      {`{` + publishedFigures},
	"POST procedures/search":    {`{"q": "khai sinh"}`},
	"POST questions":            {`{"q": "bao nhiêu hồ sơ quá hạn"}`},
	"POST residents/search":     {`{"text": "Thị"}`},
	"POST suggestions/accents":  {`{"text": "duong hong"}`},
	"POST suggestions/late":     {`{"records": [{"collection": "dossiers", "id": "<dossiers>"}]}`},
	"POST suggestions/petition": {`{"values": {"NoiDung": "Đường hỏng ở thôn Thượng"}}`},
}

const publishedFigures = `"figures": ["dossiers.received"], "threshold": 5, "from": "2049-04", "to": "2049-05"}`

// growthParameters has the values of a path's parameter, by its name or by that and the word before it.
var growthParameters = map[string][]string{
	"{year}": {"2048", "2049"}, "{period}": {"2049-05"}, "{officer}": {"dia-chinh"}, "{commune}": {"01290"},
	"{hash}": {"<hash>"}, "{code}": {"1.001193"}, "{record}": {"<letters>"}, "{register}": {"dossiers"},

	"reports/{id}":    {"<report>", "<disaster>", "<own>"},
	"directives/{id}": {"<directive>"}, "procedures/{id}": {"1.001193"},
	"documents/{id}": {"<documents>", "<sent>"}, "incoming/{id}": {"<documents>"}, "outgoing/{id}": {"<outgoing>"},
	"machines/{id}": {"<machine>"}, "asks/{id}": {"<ask>"}, "days/{id}": {"<day>"},
	"definitions/{id}": {"tinh_sua_nha"}, "files/{digest}": {"<digest>"}, "templates/{template}": {stock.Declaration},
	"texts/{id}": {"<law>"}, "hamlet-forms/{id}": {"<form>"}, "handouts/{id}": {"<handout>"},
	"hamlet-questions/{id}": {"<question>"},
}

// Without -growth.full, these stand for all registers and figures.
var (
	usualRegisters = []string{"dossiers", "documents", "copies", "tasks"}
	usualFigures   = []string{"dossiers.received", "dossiers.on_time", "dossiers.open", "dossiers.fees", "tasks.overdue"}
)

// growthRequest is a request to a reading route. A word in angle brackets stands for one of an office's names.
type growthRequest struct {
	route, input, path, body string
	spansProvince            bool
}

func (r growthRequest) String() string { return strings.TrimSpace(r.path + " " + r.body) }

func (r growthRequest) isJob() bool { return readsEverything[r.route] != "" }

var nameInBrackets = regexp.MustCompile(`<\w+>`)

func (o *agedOffice) fillIn(text string) string {
	return nameInBrackets.ReplaceAllStringFunc(text, func(name string) string { return o.names[name[1:len(name)-1]] })
}

// requests returns some for each route of the golden table that reads. The jobs that read everything come last, so that
// they fill no cache for the others.
func (o *agedOffice) requests(n *stillNode) (all []growthRequest) {
	only := regexp.MustCompile(*growthOnly)
	var jobs []growthRequest
	for _, row := range goldenOperations(o.t, n.kind) {
		route, isGet := row["method"]+" "+row["path"], row["method"] == "GET"
		inputs := growthInputs[route]
		reads := isGet || inputs != nil || row.has("rights", "read") || row.has("rights", "figures")
		// The stream of events never ends. It says only that something was saved.
		if !reads || !row.has("served on", n.kind) || !row.has("credentials", "session") || route == "GET events" ||
			!only.MatchString(route) {
			continue
		}
		if inputs == nil {
			inputs = []string{""}
		}
		for _, input := range inputs {
			for _, path := range o.paths(row["path"]) {
				spans := row.has("rights", "figures") && !strings.Contains(input, "commune=")
				r := growthRequest{route, input, path, cmp.Or(input, "{}"), spans}
				if isGet {
					r.path, r.body = path+"?"+input, ""
				}
				if r.isJob() {
					jobs = append(jobs, r)
				} else {
					all = append(all, r)
				}
			}
		}
	}
	return slices.Concat(all, jobs)
}

var wordAndParameter = regexp.MustCompile(`[\w-]*/(\{\w+\})`)

// paths fills in a route's parameters with each register, figure and listed value.
func (o *agedOffice) paths(template string) (all []string) {
	found := wordAndParameter.FindStringSubmatch(template)
	if found == nil {
		return []string{template}
	}
	values := slices.Concat(growthParameters[found[0]], growthParameters[found[1]])
	switch pack := o.office.Pack(); found[0] {
	case "collections/{c}":
		for _, c := range pack.Collections {
			if o.names[c.ID] != "" && (*growthFull || slices.Contains(usualRegisters, c.ID)) {
				values = append(values, c.ID)
			}
		}
	case "records/{id}":
		values = []string{"<" + strings.Split(template, "/")[1] + ">"}
	case "figures/{id}":
		for _, figure := range pack.Figures {
			if *growthFull || slices.Contains(usualFigures, figure.ID) {
				values = append(values, figure.ID)
			}
		}
	case "sets/{id}":
		for _, set := range pack.FigureSets {
			values = append(values, set.ID)
		}
	}
	if len(values) == 0 {
		values = []string{"unknown"}
	}
	for _, value := range values {
		all = append(all, o.paths(strings.Replace(template, found[1], value, 1))...)
	}
	return all
}

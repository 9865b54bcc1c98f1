package pairs

import (
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

func TestJudgeComparesAMergeWithEveryOrder(t *testing.T) {
	signed, returned := view{"status": "signed"}, view{"status": "returned"}
	noted, both := view{"note": "x"}, view{"status": "signed", "note": "x"}
	independent := []outcome{{view: both}, {view: both}}
	lastWins := []outcome{{view: signed}, {view: returned}}
	exclusive := []outcome{{view: signed, refusal: "refused"}, {view: returned, refusal: "refused"}}
	repeated := []outcome{{view: signed, refusal: "refused"}, {view: signed, refusal: "refused"}}
	oneWay := []outcome{{view: signed, refusal: "refused"}, {view: both}}
	for name, c := range map[string]struct {
		second, merged view // The first side has signed.
		asks           bool
		orders         []outcome
		want           string
	}{
		"independent actions merge":      {noted, both, false, independent, ""},
		"one of them is lost":            {noted, signed, false, independent, dropped},
		"they raise a question":          {noted, both, true, independent, needless},
		"either order may stand":         {returned, returned, false, lastWins, ""},
		"orders that differ may ask":     {returned, returned, true, lastWins, ""},
		"exclusive steps ask":            {returned, signed, true, exclusive, ""},
		"one of them wins silently":      {returned, signed, false, exclusive, unasked},
		"both did the same":              {signed, signed, false, repeated, ""},
		"the only possible order stands": {noted, both, false, oneWay, ""},
		"the order that refuses stands":  {noted, signed, false, oneWay, dropped},
	} {
		m, got := merge{start: view{}, sides: [2]view{signed, c.second}, view: c.merged}, ""
		if c.asks {
			m.questions = []string{"steps"}
		}
		if f := judge(m, c.orders); f != nil {
			got = f.kind
		}
		testkit.Equal(t, name, got, c.want)
	}
}

func TestAWritingRouteNeedsAnActionOrAnExcuse(t *testing.T) {
	routes := newRouteUse(t, []byte(`{"paths": {"/api/v0/things/{id}": {
		"get": {"operationId": "read"}, "put": {"operationId": "used"}, "patch": {"operationId": "excused"},
		"post": {"operationId": "both"}, "delete": {"operationId": "forgotten"}},
		"/api/v0/province": {"put": {"operationId": "ordered", "x-policy": {"nodes": ["province"]}}}}}`))
	routes.note("PUT", "things/1")
	routes.note("POST", "things/1?dry=false")
	testkit.Equal(t, "problems", routes.problems(map[string]string{"A reason.": "excused both gone"}), []string{
		"both needs no excuse", "forgotten needs an action in package pairs, or an excuse in its routes.go",
		"gone needs no excuse",
	})
}

func TestRestoringTwiceDropsNothingWhenOneSideThenEdits(t *testing.T) {
	edited, restored := view{"record.text": "new"}, view{"record.text": "old"}
	m := merge{start: view{"record.deleted": "true"}, sides: [2]view{edited, restored}, view: edited}
	orders := []outcome{{view: edited, refusal: "it isn't deleted"}}
	testkit.Equal(t, "the edit stands", judge(m, orders) == nil, true)
	m.view = restored
	testkit.Equal(t, "the edit is lost", judge(m, orders).kind, unasked)
}

func TestJudgeRejectsAQuestionAboutStepsThatOneOrderKeeps(t *testing.T) {
	started, finished := view{"status": "4", "holder": "x"}, view{"status": "9"}
	m := merge{start: view{}, sides: [2]view{started, finished}, questions: []string{"steps"}}
	m.passing = []string{"status"}
	orders := []outcome{{view: view{"status": "9", "holder": "x"}}, {view: finished, refusal: "it is finished"}}
	testkit.Equal(t, "one order keeps both", judge(m, orders).kind, needless)
	testkit.Equal(t, "no order does", judge(m, orders[1:]) == nil, true)
	m.sides[0] = finished
	testkit.Equal(t, "both did the same", judge(m, orders[1:]).kind, needless)
	m.contradicts = true
	testkit.Equal(t, "a listed contradiction", judge(m, orders) == nil, true)
}

func TestJudgeComparesWhatTheCitizenReads(t *testing.T) {
	done := view{"status": "10"}
	m := merge{start: view{}, sides: [2]view{done, done}, view: done, outside: view{citizenState: "in progress"}}
	orders := []outcome{{view: done, outside: view{citizenState: "handed over"}}}
	testkit.Equal(t, "the verdict", judge(m, orders).kind, diverged)
}

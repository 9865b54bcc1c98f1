package pairs

import (
	"testing"

	"github.com/vungxa/vungxa/node/internal/testkit"
)

func TestJudgeComparesAMergeWithEveryOrder(t *testing.T) {
	signed, returned := view{"status": "signed"}, view{"status": "returned"}
	noted, both := view{"note": "x"}, view{"status": "signed", "note": "x"}
	independent := []outcome{{view: both}, {view: both}}
	lastWins := []outcome{{view: signed}, {view: returned}}
	exclusive := []outcome{{signed, "refused"}, {returned, "refused"}}
	repeated := []outcome{{signed, "refused"}, {signed, "refused"}}
	oneWay := []outcome{{signed, "refused"}, {view: both}}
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
	orders := []outcome{{edited, "it isn't deleted"}}
	testkit.Equal(t, "the edit stands", judge(m, orders) == nil, true)
	m.view = restored
	testkit.Equal(t, "the edit is lost", judge(m, orders).kind, unasked)
}

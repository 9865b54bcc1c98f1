package reports

import (
	"fmt"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/office/reports/stock"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestSelectionsFindPredecessorsOfAnyAgeAndDisastersOnAnyForm(t *testing.T) {
	l := newLand(t, 1, 1, 1)
	p, template := l.province, testkit.Must(stock.Monthly(2026, time.June))
	scopes := []crdt.Scope{"c/00001", "c/00002", "c/00003"}
	request := func(day string, disaster bool) string {
		return testkit.Must(p.Request(t.Context(), "Lan", Order{
			Title: day, Template: template, From: day, To: day, Due: l.ago(-72), Communes: scopes, Disaster: disaster,
		}))
	}
	var earlier []string
	for i, day := range []string{"2026-05-14", "2025-12-14", "2021-06-14"} {
		earlier = append(earlier, request(day, false))
		for _, machines := range l.communes[:i+1] {
			testkit.Must(machines[0].node.Save(t.Context(), answers.NewSave("Hoa", Answer(earlier[i], 1, nil))))
		}
	}
	r := testkit.Must(p.find(request("2026-06-14", false)))
	l.settle()
	for i, scope := range scopes {
		read := testkit.Must(p.predecessors(r, scope))
		testkit.Equal(t, fmt.Sprint("reports read for ", scope), len(read), i+1)
		testkit.Equal(t, "its predecessor", r.predecessor(read, scope).id, earlier[i])
	}

	want := []string{request("2026-07-01", true), l.communes[0][0].begin("", l.ago(1))}
	l.settle()
	var got []string
	for _, r := range testkit.Must(p.disasters()) {
		got = append(got, r.id)
	}
	testkit.Equal(t, "disasters", got, want)
}

package api

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/testkit"
)

// queueOrder names the dossiers of submitDossiers in the order of a queue.
var queueOrder = []string{"Months Late", "Weeks Late", "Yesterday", "Today", "Tomorrow", "Next Month"}

// submitDossiers has the worker submit dossiers for signing, the oldest last.
func submitDossiers(o *office) {
	clerk, worker := o.signIn("clerk"), o.signIn("worker")
	at := func(d time.Duration) string { return o.Now().Add(d).UTC().Format(time.RFC3339) }
	for i, due := range slices.Backward([]time.Duration{-136 * day, -20 * day, -day, time.Hour, day, 30 * day}) {
		r := clerk.put("dossiers", fieldValues{
			"MaTTHC": "1.001193", "ChuHoSo": queueOrder[i], "TrangThaiHoSo": "4",
			"NgayTiepNhan": at(-150 * day), "NgayHenTra": at(due),
		})
		clerk.press(r, "assign", fieldValues{"GiaoCho": "worker"}).is(200)
		worker.press(r, "submit", nil).is(200)
		o.pass(time.Second)
	}
}

func TestQueueHasOverdueWorkTogetherAtEveryLimit(t *testing.T) {
	o := staffed(t)
	submitDossiers(o)
	worker := o.signIn("worker")
	petitions, _ := testkit.Pack(t).Collection("petitions")
	worker.put("petitions", fieldValues{"NoiDung": "Sạt lở", "NguoiGui": "Urgent", petitions.Working().Urgent: true})
	lists := map[string][]string{"": append([]string{"Urgent"}, queueOrder...), "&heap=mine": queueOrder}
	for query, all := range lists {
		for limit := 1; limit <= len(all)+1; limit++ {
			answer := worker.ask("GET", fmt.Sprint("/api/v0/today?limit=", limit, query), nil).is(200)
			var got []string
			for _, task := range items(answer, "tasks") {
				got = append(got, task["who"].(string))
			}
			want := all[:min(limit, len(all))]
			if !slices.Equal(got, want) || answer.json["total"] != float64(len(all)) {
				t.Errorf("%q lists %q of %v; want %q of %d", query, got, answer.json["total"], want, len(all))
			}
		}
	}
}

func TestQueueOfApprovalsFollowsDeadlinesAndWhoDecides(t *testing.T) {
	o := staffed(t)
	submitDossiers(o)
	for _, c := range []struct {
		officer, query string
		rows, total    int
	}{
		{"chairman", "mine=true&limit=1", 1, 6},
		{"chairman", "mine=true&limit=9", 6, 6},
		{"worker", "mine=true", 0, 0},
		{"clerk", "mine=true", 0, 0},
		{"clerk", "limit=2", 2, 6},
	} {
		var answer struct {
			Rows  []struct{ Task struct{ Who string } }
			Total int
			More  bool
		}
		o.signIn(c.officer).ask("GET", "/api/v0/overview/approvals?"+c.query, nil).is(200).read(&answer)
		var got []string
		for _, row := range answer.Rows {
			got = append(got, row.Task.Who)
		}
		if !slices.Equal(got, queueOrder[:c.rows]) || answer.Total != c.total || answer.More != (c.rows < c.total) {
			t.Errorf("%+v: got %+v", c, answer)
		}
	}
}

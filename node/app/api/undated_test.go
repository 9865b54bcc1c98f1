package api

import (
	"os"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/testkit"
)

func TestImportedTasksWithoutADateAreOpenAndOverdue(t *testing.T) {
	o := staffed(t)
	o.pass(27 * 24 * time.Hour) // One of the four tasks is overdue by now.
	b := o.signIn("chairman")
	b.imported("tasks", string(testkit.Must(os.ReadFile("testdata/tasks-without-a-date.xlsx"))))

	for filter, want := range map[string]int{"open": 4, "overdue": 1} {
		found := b.ask("POST", "/api/v0/collections/tasks/search", fieldValues{filter: true}).is(200)
		testkit.Equal(t, filter+" in the list", found.json["total"], want)
	}
	o.counts("2026-12", "tasks.open=4 tasks.overdue=1 all.overdue=1 tasks.received=0 tasks.incomplete=4")
}

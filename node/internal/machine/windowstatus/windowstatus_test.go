package windowstatus

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/due"
)

func TestAMainMachineReportsEachChangeOfOfficeHours(t *testing.T) {
	hours := []due.Span{{From: 7*60 + 30, To: 11 * 60}, {From: 13*60 + 30, To: 17 * 60}}
	calendar := &due.Calendar{
		Zone: due.Vietnam, Days: map[string]bool{"2026-09-02": false},
		Weeks: []due.Week{{Open: map[time.Weekday][]due.Span{time.Tuesday: hours, time.Wednesday: hours}}},
	}
	yes := func() bool { return true }
	r := Reporter{IsMain: yes, Protected: yes}
	for _, step := range []struct {
		name      string
		day, hour int
		failure   error
		want      string // empty if nothing is written
	}{
		{"night", 1, 5, nil, "false"},
		{"morning", 1, 7, nil, "true"},
		{"lunch", 1, 12, nil, ""},
		{"evening", 1, 19, nil, "false"},
		{"National Day", 2, 9, nil, ""},
		{"no calendar", 2, 10, errors.New("damaged"), "true"},
	} {
		var got strings.Builder
		r.Window = &got
		r.Now = func() time.Time { return time.Date(2026, 9, step.day, step.hour, 15, 0, 0, due.Vietnam).UTC() }
		r.Calendar = func() (*due.Calendar, error) { return calendar, step.failure }
		want := step.want
		if want != "" {
			want = fmt.Sprintf(`{"office":{"main":true,"protected":true,"office_hours":%s,"unsent":false}}`+"\n", want)
		}
		if err := r.report(t.Context()); !errors.Is(err, step.failure) || got.String() != want {
			t.Errorf("%s: got %q and %v, want %q", step.name, got.String(), err, want)
		}
	}
}

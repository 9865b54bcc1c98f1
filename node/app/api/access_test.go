package api

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/danielgtaylor/huma/v2"

	"github.com/vungxa/vungxa/node/feature/access"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/schema"
)

// accessEvents collects what an office hands to the access log.
type accessEvents struct {
	mu     sync.Mutex
	events []access.Event
}

func loggedOffice(t *testing.T) (*office, *accessEvents) {
	log := &accessEvents{}
	return newOffice(t, func(cfg *options) {
		cfg.Access = func(event access.Event) {
			log.mu.Lock()
			defer log.mu.Unlock()
			log.events = append(log.events, event)
		}
	}), log
}

// take returns the events so far, and forgets them. The answers of these tests are short enough to leave the server
// only after their events are noted.
func (l *accessEvents) take() (events []access.Event) {
	l.mu.Lock()
	defer l.mu.Unlock()
	events, l.events = l.events, nil
	return events
}

func TestEveryRouteLogsItsRefusalsAndItsReads(t *testing.T) {
	o, log := loggedOffice(t)
	o.must(o.auth.Follow(o.staff("tinh-xem")))
	viewer := o.signIn("thu")
	fill := strings.NewReplacer("{c}", "petitions", "{", "", "}", "")
	for path, item := range o.doc.Paths {
		for _, op := range []*huma.Operation{item.Get, item.Post, item.Put, item.Patch, item.Delete} {
			if op == nil {
				continue
			}
			policy := op.Extensions[policyKey].(describedPolicy)
			if len(policy.Rights) == 0 || policy.Rights[0] == route.Anyone || policy.Rights[0] == schema.Figures {
				continue
			}
			right := policy.Rights[0]
			log.take()
			viewer.ask(op.Method, fill.Replace(path), nil).is(403)
			if got := log.take(); len(got) != 1 || got[0].Kind != access.Refused || got[0].Officer != "thu" ||
				got[0].Reason != string(right) || got[0].Operation != op.OperationID {
				t.Errorf("the refusal of %s is logged as %+v", op.OperationID, got)
			}
			if right != schema.Read {
				continue
			}
			if policy.AccessLog == "impersonal" && strings.Contains(path, "{id}") {
				t.Errorf("%s reads something by its id, and isn't logged", op.OperationID)
			}
			isFile := op.Responses["200"] != nil && op.Responses["200"].Content["application/json"] == nil
			if isFile && policy.AccessLog != access.Export && policy.AccessLog != access.Download {
				t.Errorf("%s hands out a file; set Access in its policy", op.OperationID)
			}
		}
	}
}

func TestTheAccessLogHasNoSearchTextAndNoCitizensData(t *testing.T) {
	o, log := loggedOffice(t)
	o.stranger().ask("POST", "/api/v0/session", fieldValues{"officer": "lan", "password": "secret-1"}).is(401)
	o.stranger().ask("POST", "/api/v0/session", fieldValues{"officer": "secret-2", "password": "x"}).is(401)
	b := o.signIn("lan")
	complaint := b.put("petitions", fieldValues{"NoiDung": "secret-3", "NguoiGui": "secret-4", "HanChe": true})
	b.ask("GET", complaint.path(), nil).is(200)
	b.ask("GET", "/api/v0/collections/secret-5/records/secret-6", nil).is(404)
	b.ask("POST", "/api/v0/find", fieldValues{"q": "secret"}).is(200)
	b.ask("POST", "/api/v0/collections/petitions/search", fieldValues{"text": "secret"}).is(200)
	b.ask("GET", "/api/v0/procedures/1.001193", nil).is(200)
	b.exported("petitions", "csv", fieldValues{"text": "secret"})

	events := log.take()
	var got []string
	for _, e := range events {
		got = append(got, strings.Join(strings.Fields(fmt.Sprint(e.Kind, " ", e.Officer, " ", e.Operation, " ",
			map[bool]string{true: "restricted"}[e.Restricted && e.Record == complaint.ID])), " "))
	}
	got = slices.DeleteFunc(got, func(line string) bool { return strings.Contains(line, "create") })
	want := []string{
		"sign-in-failed lan sign-in", "sign-in-failed sign-in", "sign-in lan sign-in", "open lan record restricted",
		"search lan find-by-body", "listed lan find-by-body restricted",
		"search lan search", "listed lan search restricted",
		"export lan export-list", "listed lan export-list restricted",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
	if text := fmt.Sprint(events); strings.Contains(text, "secret") {
		t.Errorf("the log holds what was typed: %s", text)
	}
}

func TestDigestsAreNotServedAsRecords(t *testing.T) {
	newOffice(t).signIn("lan").ask("POST", "/api/v0/collections/access/search", fieldValues{}).is(403)
}

func TestAFeatureLogsARestrictedRecordThatItReadsItself(t *testing.T) {
	request := &trail{operation: "score-sheet", right: schema.Read}
	request.officer.ID = "lan"
	LogRestricted(context.WithValue(t.Context(), trailKey{}, request), "score_steps", [16]byte{1})
	events := request.events(200, nil)
	if last := events[len(events)-1]; !last.Restricted || last.Collection != "score_steps" || last.Officer != "lan" {
		t.Errorf("it is logged as %+v", events)
	}
}

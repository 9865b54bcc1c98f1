//go:build linux && integration

package systemtest

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/server/alarms"
	"github.com/vungxa/vungxa/node/server/alarms/emergencies"
	"github.com/vungxa/vungxa/node/testkit"
)

// storm is a province with a webhook, and an office that has begun a disaster report.
type storm struct {
	*cluster
	path string

	mu    sync.Mutex // guards heard
	heard []string
}

func newStorm(t *testing.T) *storm { return withWebhook(newCluster(t, 1, t.TempDir)).begin() }

func withWebhook(c *cluster) *storm {
	s, t := &storm{cluster: c}, c.T
	hook := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var body struct{ Alarms []alarms.Alarm }
		if err := json.NewDecoder(r.Body).Decode(&body); err != nil {
			t.Error(err)
		}
		s.mu.Lock()
		defer s.mu.Unlock()
		for _, alarm := range body.Alarms {
			if alarm.Kind == "disaster" {
				s.heard = append(s.heard, alarm.English)
			}
		}
	}))
	t.Cleanup(hook.Close)
	channels := alarms.Channels{Security: "starttls", Webhook: hook.URL}
	s.must(s.members[0].page.ask("PUT", "/province/alarms", channels, nil))
	return s
}

func (s *storm) begin() *storm {
	var begun struct{ ID string }
	s.must(s.offices[0].page.ask("POST", "/reports/disaster", values{"began": time.Now()}, &begun))
	s.path = "/reports/" + begun.ID
	return s
}

func (s *storm) report(cells values) {
	var page reports.ReportPage
	s.must(s.offices[0].page.ask("PATCH", s.path, values{"cells": cells}, &page))
	s.must(s.offices[0].page.ask("POST", s.path+"/send", values{"version": page.Version}, nil))
}

func (s *storm) timesHeard(summary string) int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return strings.Count(strings.Join(s.heard, "\n"), ": "+summary)
}

// alerts waits until the webhook has a summary and all members show it. The empty one stands for no emergency.
func (s *storm) alerts(summary string) (seen emergencies.SeenEmergency) {
	s.Helper()
	for _, m := range s.members {
		eventually(s.T, "the emergencies of "+m.name, func() error {
			var open emergencies.OpenEmergencies
			got, err := "", m.page.ask("GET", "/province/emergencies", nil, &open)
			for _, e := range open.Emergencies {
				got += e.Summary.EN
				seen = emergencies.SeenEmergency{Report: e.Report, Commune: e.Commune, Answers: e.Answers}
			}
			if n := s.timesHeard(summary); got != summary || n == 0 {
				err = errors.Join(err, fmt.Errorf("got %q after %d alarms, want %q", got, n, summary))
			}
			return err
		})
	}
	return seen
}

func (s *storm) acknowledge(at *place, seen emergencies.SeenEmergency) {
	s.must(at.page.ask("POST", "/province/emergencies/acknowledge", seen, nil))
	s.alerts("")
}

func (s *storm) officeSeesAcknowledgement() {
	eventually(s.T, "the acknowledgement at the office", func() error {
		var page reports.ReportPage
		err := s.offices[0].page.ask("GET", s.path, nil, &page)
		if a := page.Acknowledgement; a == nil || a.By != "Lò Thị Mẫu" {
			err = errors.Join(err, fmt.Errorf("got %+v", a))
		}
		return err
	})
}

func (s *storm) restart(p *place, program string) {
	p.kill()
	p.program = program
	s.must(p.run())
}

func TestAnEmergencyAlertsThreeMembersOverRestarts(t *testing.T) {
	t.Parallel()
	s := newStorm(t)
	s.grow()
	s.report(values{"D9": "2"})
	s.alerts("2 missing")
	s.served("after the alarm")
	for _, m := range s.members {
		m.kill()
	}
	for _, m := range s.members {
		s.must(m.run())
	}
	s.whole()
	s.acknowledge(s.but(s.leader())[0], s.alerts("2 missing"))
	s.officeSeesAcknowledgement()

	leader := s.leader()
	leader.kill()
	s.members = s.but(leader)
	s.alerts("")
	s.report(values{"D8": "1", "D9": "1"})
	s.alerts("1 dead, 1 missing")
	testkit.Equal(t, "alarms about the first report", s.timesHeard("2 missing"), 1)
}

func TestTheCentreGetsAnAlarmWithoutARequest(t *testing.T) {
	t.Parallel()
	newStorm(t).tellCentre()
}

// tellCentre follows an office's casualties to the centre's webhook, also after the province has merged its disaster.
func (s *storm) tellCentre() {
	centre, province := withWebhook(newCentre(s.T)), s.members[0]
	s.joinCentre(centre.cluster, province)
	s.report(values{"D9": "2"})
	s.acknowledge(province, s.alerts("2 missing"))
	s.must(province.page.ask("PUT", s.path+"/centre", values{"on": true}, nil))
	centre.acknowledge(centre.members[0], centre.alerts("0 dead, 2 missing"))

	var flood struct{ ID string }
	began := time.Now().Add(-time.Hour)
	s.must(province.page.ask("POST", "/reports/disaster", values{"began": began, "kind": "flood"}, &flood))
	merge := reports.Filing{Action: "merge", Others: []string{strings.TrimPrefix(s.path, "/reports/")}}
	s.must(province.page.ask("POST", "/reports/"+flood.ID+"/filing", merge, nil))
	eventually(s.T, "the request at the office", func() error {
		return s.offices[0].page.ask("GET", "/reports/"+flood.ID, nil, nil)
	})
	s.report(values{"D8": "1", "D9": "1"})
	testkit.Equal(s.T, "the centre's disaster", centre.alerts("1 dead, 1 missing").Report, flood.ID)
	var moved reports.Report
	move := reports.Filing{Action: "move", Commune: centre.alerts("1 dead, 1 missing").Commune}
	s.must(centre.members[0].page.ask("POST", "/reports/"+flood.ID+"/filing", move, &moved))
	testkit.Equal(s.T, "after the centre's move", centre.alerts("1 dead, 1 missing").Report, moved.ID)
}

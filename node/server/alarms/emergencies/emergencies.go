// Package emergencies alerts a province or the centre to dead or missing people, and a province to requests for help.
//
// Package reports derives them from the communes' disaster reports and the province's acknowledgements, so all members
// have the same ones. This package serves them to the page, and the cluster's leader sends them as alarms. It also
// sends an alarm for a danger or a casualty that comes from a hamlet's phone.
package emergencies

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/people/hamletforms"
	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/server/alarms"
)

const (
	alarmKind   = "disaster"
	hamletGroup = "hamlets"
	// retryEvery is the wait before a failed delivery is retried, or new recipients are told.
	retryEvery = time.Minute
)

// sources are the collections that emergencies follow from.
var sources = reports.Collections()

// Service lists a province's emergencies, and raises their alarms.
type Service struct {
	Reports   *reports.Desk
	Revisions memo.Revisions
	Alarms    *alarms.Sender
	// Hamlets returns the dangers that hamlets have sent. It is nil on a server that takes no forms from them.
	Hamlets func() ([]hamletforms.HamletDanger, error)

	mu   sync.Mutex // guards open
	open memo.Cache[uint64, OpenEmergencies]
}

// Part returns what emergencies add to a province's server. They have a loop of their own, because the other alarms
// must wait after a start until the offices have reconnected.
func (s *Service) Part() part.Part {
	loops := []loop.Loop{{
		Name: "emergencies.alarms", Run: s.raise, LeaderOnly: true, Watch: sources, Every: retryEvery, InStep: true,
		Backoff: loop.Backoff{Max: retryEvery},
	}}
	if s.Hamlets != nil {
		loops = append(loops, loop.Loop{
			Name: "emergencies.hamlets", Run: s.raiseHamlets, LeaderOnly: true, Watch: []string{hamletforms.Collection},
			Every: retryEvery, InStep: true, Backoff: loop.Backoff{Max: retryEvery},
		})
	}
	return part.Part{Name: "emergencies", Loops: loops}
}

func (s *Service) list(ctx context.Context) (OpenEmergencies, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	open, err := s.open.Get(memo.Revision(s.Revisions, sources...), func() (OpenEmergencies, error) {
		waiting, err := s.Reports.Emergencies(ctx)
		if err != nil {
			return OpenEmergencies{}, err
		}
		casualties, err := s.Reports.Casualties(ctx, waiting)
		return OpenEmergencies{waiting, casualties}, err
	})
	open.Emergencies = slices.Clone(open.Emergencies)
	return open, err
}

func (s *Service) raise(ctx context.Context) error {
	open, err := s.list(ctx)
	if err != nil {
		return err
	}
	var all []alarms.Alarm
	for _, e := range open.Emergencies {
		alarm := alarms.Alarm{
			ID: alarmKind + "/" + e.Commune + "/" + e.ID, Kind: alarmKind, Communes: []string{e.Commune},
			Text:    e.Name + " báo thiên tai: " + e.Summary.VI + " (" + e.Title + ").",
			English: e.Name + " reports a disaster: " + e.Summary.EN + " (" + e.Title + ").",
		}
		for _, disaster := range open.Casualties.Disasters {
			if disaster.ID == e.Report && len(disaster.Senders) > 1 {
				alarm.Text += " Cả đợt có " + disaster.Summary.VI + "."
				alarm.English += " The whole disaster has " + disaster.Summary.EN + "."
			}
		}
		all = append(all, alarm)
	}
	return s.Alarms.RaiseGroup(ctx, alarmKind, all)
}

// raiseHamlets sends an alarm for each hamlet with forms that its office hasn't entered, and again with each new one.
func (s *Service) raiseHamlets(ctx context.Context) error {
	dangers, err := s.Hamlets()
	if err != nil {
		return err
	}
	var all []alarms.Alarm
	for _, d := range dangers {
		if d.Waiting {
			all = append(all, alarms.Alarm{
				ID: hamletGroup + "/" + d.Mark.String(), Kind: alarmKind, Communes: []string{d.Commune},
				Text:    d.Office + ", " + d.Hamlet + " báo: " + d.Summary.VI + ". Xã chưa xác nhận.",
				English: d.Office + ", " + d.Hamlet + " reports: " + d.Summary.EN + ". The commune hasn't confirmed it.",
			})
		}
	}
	return s.Alarms.RaiseGroup(ctx, hamletGroup, all)
}

// OpenEmergencies lists what waits for an acknowledgement.
type OpenEmergencies struct {
	Emergencies []reports.Emergency `json:"emergencies" nullable:"false"`
	Casualties  reports.Casualties  `json:"casualties,omitzero"`
}

// SeenEmergency repeats the fields of the emergency that an officer acknowledges.
type SeenEmergency struct {
	Report  string   `json:"report" maxLength:"64"`
	Commune string   `json:"commune" maxLength:"32"`
	Answers []string `json:"answers" nullable:"false"`
}

// Routes returns the feature's routes.
func (s *Service) Routes() []route.Route {
	return route.Group(route.TagReports, route.Servers,
		route.New(route.Get("/province/emergencies", schema.Figures, "emergencies",
			"The dead, the missing and the requests for help that nobody has acknowledged."), s.show),
		route.New(route.Post("/province/emergencies/acknowledge", schema.Write, "acknowledge-emergency",
			"Tell a commune that its news has been seen. Worse news alerts again."), s.acknowledge),
	)
}

func (s *Service) show(ctx context.Context, caller route.Caller, _ *struct{}) (OpenEmergencies, error) {
	open, err := s.list(ctx)
	if !slices.Contains(s.Reports.Pack().Rights(caller.Officer.Roles), schema.Read) {
		for i := range open.Emergencies {
			open.Emergencies[i].Help = nil // It may name people.
		}
	}
	return open, err
}

func (s *Service) acknowledge(
	ctx context.Context, caller route.Caller, in *struct{ Body SeenEmergency },
) (OpenEmergencies, error) {
	seen := in.Body
	if err := s.Reports.Acknowledge(ctx, caller.Officer.Name, seen.Report, seen.Commune, seen.Answers); err != nil {
		return OpenEmergencies{}, err
	}
	return s.show(ctx, caller, nil)
}

package doctor

import (
	"cmp"
	"context"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/base/trouble"
)

// MachineTrouble is a trouble of this machine, for its own page.
type MachineTrouble struct {
	Code    string    `json:"code"`
	Gravity string    `json:"gravity" enum:"warning,failed"`
	Mender  string    `json:"mender" enum:"officer,administrator,province" doc:"Who can end it."`
	Alert   string    `json:"alert,omitempty" enum:"banner,today,none" doc:"today: a banner there. Absent: a notice."`
	Text    node.Text `json:"text"`
	Advice  node.Text `json:"advice"`
	Page    string    `json:"page" doc:"Where it is mended."`
}

// troubled returns the check that reports a trouble. The declaration gives its gravity and advice, and the caller says
// what exactly was found.
func troubled(code trouble.Code, vi, en string, args ...any) HealthCheck {
	t := trouble.Of(code)
	found := check(t.Check, string(t.Gravity), vi, en, args...).adviseAs(t)
	found.Code = string(code)
	return found
}

// declared is troubled for a finding that adds nothing to the declared sentence.
func declared(code trouble.Code) HealthCheck {
	return troubled(code, "%s.", "%s.", impersonal(trouble.Of(code).Title(level.Province, "", 0)))
}

func (c HealthCheck) adviseAs(t trouble.Trouble) HealthCheck {
	return c.advise("%s", "%s", impersonal(t.Advice))
}

func codesOf(checks []HealthCheck) (codes []trouble.Code) {
	for _, c := range checks {
		if c.Code != "" {
			codes = append(codes, trouble.Code(c.Code))
		}
	}
	return codes
}

// onToday is the alert of a real office that has never been backed up, whatever keeps it from that.
const onToday trouble.Alert = "today"

func (s *Service) lacksFirstBackup(d *Diagnosis) bool {
	colleagueHasOne := s.cfg.Live != nil && !s.cfg.Live.ColleaguesBackup().IsZero()
	return d.BackupMS == 0 && !colleagueHasOne && !s.cfg.Self.Config.IsPractice()
}

// troublesOf returns each trouble that no other explains, with its first finding.
func (s *Service) troublesOf(d *Diagnosis) (all []MachineTrouble) {
	checks := d.Checks
	for _, code := range trouble.Causes(codesOf(checks)) {
		t := trouble.Of(code)
		first := checks[slices.IndexFunc(checks, func(c HealthCheck) bool { return c.Code == string(code) })]
		if t.Check == "backup" && s.lacksFirstBackup(d) {
			t.Alert = onToday
		}
		all = append(all, MachineTrouble{
			Code: first.Code, Gravity: string(t.Gravity), Mender: string(t.Mender), Alert: string(t.Alert),
			Text: first.Finding, Advice: *first.Advice, Page: cmp.Or(t.Page, "/machine"),
		})
	}
	return all
}

// Troubles returns what a heartbeat should carry. It is called every minute, so it counts no records.
func (s *Service) Troubles(ctx context.Context) trouble.Set {
	d := s.facts()
	return trouble.SetOf(codesOf(s.machineChecks(ctx, &d))...)
}

// checkOthers reports the troubles that other parts have found.
func (s *Service) checkOthers() (checks []HealthCheck) {
	if s.cfg.Live == nil || s.cfg.Live.Others == nil {
		return nil
	}
	codes, err := s.cfg.Live.Others()
	if err != nil {
		checks = unreadable("store", err)
	}
	for _, code := range codes {
		checks = append(checks, declared(code))
	}
	return checks
}

// checkOutages reports the outages of other services, and returns the loops whose failures they explain.
func (s *Service) checkOutages() (checks []HealthCheck, loops []string) {
	if s.cfg.Live.Outages == nil {
		return nil, nil
	}
	outages, err := s.cfg.Live.Outages()
	if err != nil {
		checks = unreadable("store", err)
	}
	for _, o := range outages {
		checks, loops = append(checks, declared(o.Code).because(o.Cause)), append(loops, o.Loop)
	}
	return checks, loops
}

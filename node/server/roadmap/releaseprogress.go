package roadmap

import (
	"cmp"
	"errors"
	"slices"

	"github.com/vungxa/vungxa/firmware/update"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/machine/updates"
)

// ReleaseProgress is the view model of a release's page. It covers offers with and without waves.
type ReleaseProgress struct {
	Releases []updates.Release    `json:"releases" nullable:"false" doc:"All that the province has, the newest first."`
	Version  string               `json:"version" doc:"The one that is shown; empty if the province has none."`
	InWaves  string               `json:"in_waves" doc:"The version whose waves haven't ended; empty if there is none."`
	Rollout  *RolloutShown        `json:"rollout,omitempty" doc:"The newest waves of the shown version."`
	Communes []ReleaseCommune     `json:"communes" nullable:"false" doc:"Those that have joined."`
	Reasons  map[string]node.Text `json:"reasons" doc:"Sentences for the reasons here and in the rollout's story."`
}

// ReleaseCommune is how far a release has come in one commune.
type ReleaseCommune struct {
	Code     string   `json:"code"`
	Name     string   `json:"name"`
	State    string   `json:"state" doc:"unsent, queued, arrived, fetching, waiting, running or failed; after a withdrawal, returning or back."`
	Offered  bool     `json:"offered" doc:"It has an offer that isn't withdrawn."`
	Reason   string   `json:"reason" doc:"Why a machine waits or has failed."`
	Awaited  []string `json:"awaited,omitempty" doc:"The machines that have to change and haven't answered."`
	Machines int      `json:"machines" doc:"Those in use."`
	Updated  int      `json:"updated" doc:"Those of them that run this version or a later one."`
	HeardMS  int64    `json:"heard_ms" doc:"The last contact; 0 if there was none."`
}

// ReadRelease returns how far a version has come. The empty version stands for the one that is going out in waves, or
// else the newest. It writes nothing.
func (p *Province) ReadRelease(version string) (ReleaseProgress, error) {
	p.busy.Lock()
	defer p.busy.Unlock()
	out := ReleaseProgress{Releases: []updates.Release{}, Communes: []ReleaseCommune{}, Reasons: map[string]node.Text{}}
	releases, errReleases := p.Releases.Releases()
	list, errList := p.rollouts()
	communes, errCommunes := p.observe()
	switch err := errors.Join(errReleases, errList, errCommunes); {
	case err != nil:
		return out, err
	case version != "" && !slices.ContainsFunc(releases, func(r updates.Release) bool { return r.Version == version }):
		return out, errNoRelease(version)
	case len(releases) == 0:
		return out, nil
	}
	if r := p.unendedRelease(list); r != nil {
		out.InWaves = r.Subject
	}
	out.Releases, out.Version = releases, cmp.Or(version, out.InWaves, releases[0].Version)
	if at := slices.IndexFunc(list, func(r *rollout) bool { return r.Kind == Release && r.Subject == out.Version }); at >= 0 {
		shown, err := p.show(list[at], slices.Contains(p.current(list), list[at]), communes)
		if err != nil {
			return out, err
		}
		out.Rollout, out.Reasons = &shown, reasons([]RolloutShown{shown})
	}
	err := p.addCommunes(&out, communes)
	return out, err
}

func (p *Province) addCommunes(out *ReleaseProgress, communes []*observed) (err error) {
	var fleet map[string][]updates.FleetMachine
	if p.Releases.Fleet != nil {
		if fleet, err = p.Releases.Fleet(); err != nil {
			return err
		}
	}
	outcomes, err := p.Releases.Outcomes(out.Version)
	byCode := map[string]updates.Outcome{}
	for _, o := range outcomes {
		byCode[o.Commune] = o
	}
	for _, c := range communes {
		if !c.Joined {
			continue
		}
		row := releaseIn(c.Commune, out.Version, byCode[c.Code], fleet[c.Code])
		if out.Communes = append(out.Communes, row); row.Reason != "" {
			out.Reasons[row.Reason] = updates.Says(updates.Reason(row.Reason))
		}
	}
	return err
}

// releaseIn describes a version in a commune. The outcome is the zero value if the commune was never offered it.
func releaseIn(c downlink.Commune, version string, o updates.Outcome, fleet []updates.FleetMachine) ReleaseCommune {
	row := ReleaseCommune{
		Code: c.Code, Name: c.Name, HeardMS: c.HeardMS, Machines: len(fleet), Offered: o.State != "" && !o.Withdrawn,
		State: string(o.State), Reason: string(o.Reason), Awaited: o.Unanswered,
	}
	for _, m := range fleet { // A machine's report is surer than its heartbeat, which may be older.
		i := slices.IndexFunc(o.Machines, func(r updates.Report) bool { return r.Device == m.Device })
		order := update.Compare(m.Version, version)
		if order > 0 || i < 0 && order == 0 || i >= 0 && o.Machines[i].State == updates.Running {
			row.Updated++
		}
	}
	switch {
	case o.Withdrawn && o.State == updates.Failed:
	case o.Withdrawn && (o.State == updates.Back || o.State == updates.Arrived && len(o.Unanswered) == 0):
		row.State = string(updates.Back)
	case o.Withdrawn:
		row.State = "returning"
	case row.Machines > 0 && row.Updated == row.Machines: // also if a package has installed it
		row.State, row.Reason = string(updates.Running), ""
	case o.State == "":
		row.State = "unsent"
	}
	return row
}

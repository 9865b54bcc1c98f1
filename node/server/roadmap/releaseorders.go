package roadmap

import (
	"context"
	"errors"
	"slices"

	"github.com/vungxa/vungxa/firmware/update"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/machine/updates"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/server/roadmap/waves"
)

var errInWaves = node.Errorf(node.Conflict,
	"Có xã đang được gửi một bản theo đợt. Hãy chờ xong, hoặc thu hồi bản đó.",
	"a release is going to some of these communes in waves; wait for it, or withdraw it")

func errNoRelease(version string) error {
	return node.Errorf(node.NotFound, "Tỉnh không có bản %q. Hãy thêm nó bằng vungxa update add.",
		"the province has no release %q; add it with vungxa update add", version)
}

func (p *Province) audit(ctx context.Context, by, action, version string) error {
	if p.Audit == nil {
		return nil
	}
	return p.Audit(ctx, by, action, version)
}

// orderRelease offers a release, with or without waves, or withdraws it.
func (p *Province) orderRelease(ctx context.Context, by string, o RoadmapOrder) error {
	versions, err := p.versions()
	if err != nil {
		return err
	}
	switch {
	case !slices.Contains(versions, o.Version):
		err = errNoRelease(o.Version)
	case o.Do != "withdraw":
		err = p.offerRelease(ctx, by, o)
	case len(o.Communes) == 0:
		err = p.withdrawRelease(ctx, by, o.Version)
	default:
		if _, err = p.chooseUnassessed(o.Communes); err == nil {
			err = p.Releases.Withdraw(ctx, by, o.Version, o.Communes)
		}
	}
	if err != nil {
		return err
	}
	return p.audit(ctx, by, o.Do, o.Version)
}

// chooseUnassessed is like choose, but leaves out the phases, so that a release doesn't wait for the figures.
func (p *Province) chooseUnassessed(codes []string) ([]*CommunePhase, error) {
	communes, err := p.observe()
	if err != nil {
		return nil, err
	}
	var list []*CommunePhase
	for _, o := range communes {
		list = append(list, &CommunePhase{Code: o.Code, observed: o})
	}
	return only(joined(list), codes)
}

// offerRelease sends a version to the chosen communes.
func (p *Province) offerRelease(ctx context.Context, by string, o RoadmapOrder) error {
	chosen, err := p.chooseUnassessed(o.Communes)
	if err != nil {
		return err
	}
	if o.Do == Release {
		return p.beginRelease(ctx, by, o.Version, chosen)
	}
	list, err := p.rollouts()
	if err != nil {
		return err
	}
	var codes []string
	for _, c := range chosen {
		codes = append(codes, c.Code)
	}
	// Whoever hasn't seen that waves have begun, or have stopped for faults, must not overtake them.
	isChosen := func(c waves.Recipient) bool { return slices.Contains(codes, c.Code) }
	if r := p.unendedRelease(list); r != nil && slices.ContainsFunc(r.Recipients, isChosen) {
		return errInWaves
	}
	return p.Releases.Offer(ctx, by, o.Version, codes, false)
}

// beginRelease starts waves to those of the chosen communes that lack a version, or will once a withdrawal arrives.
func (p *Province) beginRelease(ctx context.Context, by, version string, chosen []*CommunePhase) error {
	m, errMap := p.Map()
	outcomes, errOutcomes := p.Releases.Outcomes(version)
	if err := errors.Join(errMap, errOutcomes); err != nil {
		return err
	}
	behind := slices.DeleteFunc(chosen, func(c *CommunePhase) bool {
		withdrawn := slices.ContainsFunc(outcomes, func(o updates.Outcome) bool { return o.Commune == c.Code && o.Withdrawn })
		return !withdrawn && !c.observed.lacks(version)
	})
	return p.begin(ctx, m, waves.RolloutEvent{By: by, Kind: Release, Subject: version, Title: version}, rules.Letter{}, behind)
}

// lacks reports whether one of a commune's machines has something older than a version.
func (o *observed) lacks(version string) bool {
	for _, machine := range o.Machines {
		if update.Compare(machine.Last.Version, version) < 0 {
			return true
		}
	}
	return false
}

// unendedRelease returns the rollout of the release that is going out in waves, or nil.
func (p *Province) unendedRelease(list []*rollout) *rollout {
	for _, r := range p.current(list) {
		if r.Kind == Release && r.EndedMS == 0 {
			return r
		}
	}
	return nil
}

// WithdrawRelease takes a version back from all communes, however it was offered, and ends its waves.
// Unlike [Province.Do], it leaves the audit log to its caller.
func (p *Province) WithdrawRelease(ctx context.Context, by, version string) error {
	p.busy.Lock()
	defer p.busy.Unlock()
	return p.withdrawRelease(ctx, by, version)
}

func (p *Province) withdrawRelease(ctx context.Context, by, version string) error {
	list, err := p.rollouts()
	if err != nil {
		return err
	}
	list = slices.DeleteFunc(list, func(r *rollout) bool {
		return r.Kind != Release || r.Subject != version || r.State == waves.Back
	})
	if len(list) == 0 {
		return p.Releases.Withdraw(ctx, by, version, nil)
	}
	for _, r := range list {
		if err := p.turn(ctx, r, waves.RolloutEvent{What: waves.Back, By: by}); err != nil {
			return err
		}
	}
	return nil
}

// keepWithdrawn withdraws what one member has offered while another took the rollout back. Each calls it after its own
// writes, so the later of the two sees both.
func (p *Province) keepWithdrawn(ctx context.Context, by, id string) error {
	if err := p.catchUp(ctx); err != nil {
		return err
	}
	list, err := p.rollouts()
	at := slices.IndexFunc(list, func(r *rollout) bool { return r.ID == id && r.State == waves.Back })
	if err != nil || at < 0 {
		return err
	}
	outcomes, err := p.Releases.Outcomes(list[at].Subject)
	if err != nil || !slices.ContainsFunc(outcomes, func(o updates.Outcome) bool { return !o.Withdrawn }) {
		return err
	}
	return p.Releases.Withdraw(ctx, by, list[at].Subject, nil)
}

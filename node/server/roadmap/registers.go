package roadmap

import (
	"cmp"
	"context"

	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/server/roadmap/waves"
)

// Registers sends the registers that a province has defined. A subject names one version of one register.
type Registers interface {
	// Post sends a version to some communes. Doing so twice does no harm.
	Post(ctx context.Context, by, subject string, communes []string) error
	// Outcomes returns what became of a version, by commune.
	Outcomes(subject string) (map[string]downlink.Outcome, error)
}

// SendRegister begins the waves of a register's version, for some communes or for all that have joined.
func (p *Province) SendRegister(ctx context.Context, by, subject, title string, communes []string) error {
	p.busy.Lock()
	defer p.busy.Unlock()
	m, chosen, err := p.choose(ctx, communes)
	if err != nil {
		return err
	}
	plan := waves.RolloutEvent{By: by, Kind: Register, Subject: subject, Title: title}
	return p.begin(ctx, m, plan, rules.Letter{}, chosen)
}

type registerCargo struct{ news }

func (c registerCargo) offer(ctx context.Context, by string, r *rollout, communes []string) error {
	if err := c.Registers.Post(ctx, by, r.Subject, communes); err != nil {
		return err
	}
	return c.announce(ctx, by, r, communes, false)
}

// takeBack tells the communes that a register's rollout is withdrawn. They keep the version, as records may need it.
func (c registerCargo) takeBack(ctx context.Context, by string, r *rollout) error {
	return c.announce(ctx, by, r, r.Communes(r.Offered), true)
}

// evidence returns the communes' reports on a register's rollout. A commune counts as reached only once it uses the
// version, because an older program confirms the announcement all the same.
func (c registerCargo) evidence(r *rollout) (map[string]waves.Evidence, error) {
	said, err := c.news.evidence(r)
	if err != nil {
		return nil, err
	}
	outcomes, err := c.Registers.Outcomes(r.Subject)
	for code, e := range said {
		if !outcomes[code].InUse {
			e.TookMS = 0
		}
		e.Fault = cmp.Or(e.Fault, outcomes[code].Fault)
		said[code] = e
	}
	return said, err
}

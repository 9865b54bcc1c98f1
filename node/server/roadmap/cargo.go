package roadmap

import (
	"context"
	"slices"
	"strconv"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/server/roadmap/waves"
)

// The kinds of things that are rolled out in waves.
const (
	Release   = "release"
	Rule      = "rule"
	NextPhase = "phase"
	Register  = "register"
)

// cargo delivers one kind of rollout to communes. Its methods are idempotent.
type cargo interface {
	offer(ctx context.Context, by string, r *rollout, communes []string) error // sends it to communes
	takeBack(ctx context.Context, by string, r *rollout) error                 // withdraws it
	// evidence returns the offices' reports about a rollout, by commune.
	evidence(r *rollout) (map[string]waves.Evidence, error)
}

func (p *Province) cargo(kind string) cargo {
	if kind == Register && p.Registers != nil {
		return registerCargo{news{p}}
	}
	return map[string]cargo{Release: releaseCargo{p}, Rule: ruleCargo{news{p}}, NextPhase: phaseCargo{news{p}}}[kind]
}

// news announces a rollout to offices by writing a record for each. They report back in the same record.
type news struct{ *Province }

func (n news) announce(ctx context.Context, by string, r *rollout, communes []string, withdrawn bool) error {
	f, out := newsRecords, downlink.NewOutbox(newsRecords, by)
	for _, code := range communes {
		out.Add(downlink.ScopeOf(code),
			f.Put(r.ID, f.Rollout.Set(r.ID), f.Kind.Set(r.Kind), f.Title.Set(r.Title), f.Withdrawn.Set(withdrawn)))
	}
	return n.send(ctx, out)
}

func (n news) evidence(r *rollout) (map[string]waves.Evidence, error) {
	f, said := newsRecords, map[string]waves.Evidence{}
	copies, err := f.Where(n.Engine, func(p engine.Placed) bool { return f.Rollout.Get(p.Values) == r.ID })
	for _, p := range copies {
		said[downlink.CommuneOf(p.Scope)] = waves.Evidence{
			TookMS: f.TookMS.Get(p.Values), Fault: f.Trouble.Get(p.Values),
			Returned: f.Withdrawn.Get(p.Values) && p.Arrived,
		}
	}
	return said, err
}

type ruleCargo struct{ news }

var errRuleChanged = node.Errorf(node.Conflict, "Quy định này đã được sửa hoặc ngừng ở trang Quy định, nên không gửi tiếp được.",
	"this rule was changed or ended on the page of rules, so it can't go further")

func (c ruleCargo) offer(ctx context.Context, by string, r *rollout, communes []string) error {
	if err := c.post(ctx, r, communes); err != nil {
		return err
	}
	return c.announce(ctx, by, r, communes, false)
}

func (c ruleCargo) post(ctx context.Context, r *rollout, communes []string) error {
	holders, err := c.Rules.Holders(r.Subject)
	if err != nil {
		return err
	}
	if r.Open > 0 && len(holders) == 0 {
		return errRuleChanged
	}
	return c.Rules.Post(ctx, r.letter, slices.DeleteFunc(slices.Clone(communes), func(code string) bool { return slices.Contains(holders, code) }))
}

// finish gives a rule for the whole province to the communes that were in no wave.
func (c ruleCargo) finish(ctx context.Context, r *rollout) error {
	if !r.letter.Everyone {
		return nil
	}
	var everyone []string
	for _, commune := range c.Rules.Communes {
		everyone = append(everyone, commune.Code)
	}
	return c.post(ctx, r, everyone)
}

func (c ruleCargo) takeBack(ctx context.Context, by string, r *rollout) error {
	if err := c.Rules.End(ctx, by, r.Subject, ""); err != nil && node.CodeOf(err) != node.NotFound {
		return err
	}
	return c.announce(ctx, by, r, r.Communes(r.Offered), true)
}

type phaseCargo struct{ news }

func (c phaseCargo) offer(ctx context.Context, by string, r *rollout, communes []string) error {
	return c.move(ctx, by, r, communes, false)
}

func (c phaseCargo) takeBack(ctx context.Context, by string, r *rollout) error {
	return c.move(ctx, by, r, r.Communes(r.Offered), true)
}

// move advances communes to a rollout's phase, or moves them back. It skips those put into another phase meanwhile.
func (c phaseCargo) move(ctx context.Context, by string, r *rollout, communes []string, back bool) error {
	m, err := c.Map()
	if err != nil {
		return err
	}
	to, _ := strconv.Atoi(r.Subject) // checked when it was planned
	from := to - 1
	if back {
		from, to = to, from
	}
	_, err = c.keepPhases(ctx, m, by, func(commune *CommunePhase) {
		if commune.Phase == from && to <= len(m.Phases) && slices.Contains(communes, commune.Code) {
			commune.moveTo(to)
		}
	})
	if err != nil {
		return err
	}
	return c.announce(ctx, by, r, communes, back)
}

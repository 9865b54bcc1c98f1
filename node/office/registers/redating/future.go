package redating

import (
	"context"
	"fmt"
	"math"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/records/facts/savetime"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/records/views/subset"
)

// futureKey says until when a list of future dates holds.
type futureKey struct {
	revision   uint64
	tomorrowMS int64
}

// futureDates asks about every receipt and ending that is dated after today, whoever wrote it. The wrong clock may be
// this machine's, so no reader overrules such a date, and a person corrects it.
func (s *Service) futureDates(context.Context) ([]findings.Finding, error) {
	now, pack := s.cfg.Clock.Status(), s.cfg.Pack()
	if now.Doubt != "" {
		return nil, nil
	}
	year, month, day := time.UnixMilli(savetime.Horizon(now.Now.UnixMilli())).In(pack.Zone()).Date()
	key := futureKey{tomorrowMS: time.Date(year, month, day+1, 0, 0, 0, 0, pack.Zone()).UnixMilli()}
	var registers []*schema.Collection
	for _, c := range pack.Collections {
		if c.KPI != nil && c.KeptBy == "" {
			registers, key.revision = append(registers, c), key.revision+s.cfg.Unfiltered.Revision(c.ID)
		}
	}
	s.futureMu.Lock()
	defer s.futureMu.Unlock()
	return s.future.Get(key, func() (all []findings.Finding, err error) {
		for _, c := range registers {
			found, err := s.datedFrom(c, key.tomorrowMS)
			if err != nil {
				return nil, fmt.Errorf("look for future dates in %s: %w", c.ID, err)
			}
			all = append(all, found...)
		}
		return all, nil
	})
}

// datedFrom returns a finding for each of the office's records that was received or has ended at a moment or later.
func (s *Service) datedFrom(c *schema.Collection, fromMS int64) (all []findings.Finding, err error) {
	var subsets []subset.Subset
	for _, name := range []string{c.KPI.Received, c.KPI.Resolved} {
		if name != "" {
			subsets = append(subsets, subset.Dated{Field: name, FromMS: fromMS, ToMS: math.MaxInt64})
		}
	}
	ids, err := s.cfg.Unfiltered.Candidates(c, subsets...)
	for _, id := range ids {
		held, err := s.cfg.Unfiltered.GetHeld(c, id)
		if err != nil && node.CodeOf(err) != node.NotFound {
			return nil, err
		}
		if err != nil || held.Deleted || held.Scope != s.cfg.Scope {
			continue
		}
		state := facts.Stored(c, held.Values)
		name, at := c.KPI.Received, state.Received
		if at == nil || *at < fromMS {
			name, at = c.KPI.Resolved, state.Ended
		}
		if f, ok := c.Field(name); ok && at != nil && *at >= fromMS {
			all = append(all, findings.Finding{
				Kind: "future-date", Records: []findings.Record{{Collection: c.ID, ID: id}},
				Uncounted: c.IsSecret(held.Values), Question: node.Textf(
					"“%s” ghi ngày %s, là ngày chưa tới, nên số liệu chưa tính. Hãy sửa ngày đó, hoặc xem lại đồng hồ máy này.",
					"“%s” says %s, which hasn't come, so figures don't count it yet. Correct it, or check this machine's clock.",
					f.Label, time.UnixMilli(*at).In(c.Zone()).Format("02/01/2006")),
			})
		}
	}
	return all, err
}

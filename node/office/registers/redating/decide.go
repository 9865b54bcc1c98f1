package redating

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/clock"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/engine"
)

// DateDecision is a leader's decision on some listed records. Without Keep or AtMS it accepts the proposals.
type DateDecision struct {
	Keys []string `json:"keys" nullable:"false" maxItems:"400"`
	Keep bool     `json:"keep,omitempty" doc:"The dates stay as they are."`
	AtMS *int64   `json:"at_ms,omitempty" doc:"The true time of the first record's first date. The others move alike."`
}

// DateRefusal is why a record stays in the list.
type DateRefusal struct {
	ID      string         `json:"id"`
	Message jsontype.Label `json:"message"`
}

// DatesDecided is the outcome of a decision. A record that no longer waits is neither decided nor refused.
type DatesDecided struct {
	Decided int           `json:"decided"`
	Refused []DateRefusal `json:"refused" nullable:"false"`
}

var (
	errNoLeader = node.Errorf(node.Forbidden, "Chỉ lãnh đạo mới sửa được các ngày này.",
		"only a leader decides these dates")
	errBoth = node.Errorf(node.Invalid, "Hãy chọn một: giữ nguyên, hoặc ghi ngày khác.",
		"either keep the dates or give another")
	errChanged = node.Errorf(node.Conflict, "Ngày hoặc đề nghị vừa thay đổi. Hãy xem lại.",
		"the dates or the proposal have just changed; look at them again")
	errNoProposal = node.Errorf(node.Invalid, "Chưa có ngày đề nghị. Hãy ghi ngày khác hoặc giữ nguyên.",
		"no date is proposed; give another, or keep it")
	errImpossible = node.Errorf(node.Invalid,
		"Ngày sẽ ở sau lúc này hoặc quá lâu về trước. Hãy xem lại ngày, tháng và năm.",
		"a date would be in the future or too long ago; check the day, the month and the year")
	errConflict = node.Errorf(node.Conflict, "Hai máy đã sửa mục này khác nhau. Hãy mở ra và chọn trước khi sửa ngày.",
		"two machines have changed this differently; open it and settle that first")
)

// Decide applies a decision to each of its records, in one save for each.
func (s *Service) Decide(
	ctx context.Context, caller route.Caller, in *struct{ Body DateDecision },
) (DatesDecided, error) {
	said, out := in.Body, DatesDecided{Refused: []DateRefusal{}}
	switch {
	case !s.cfg.Pack().Oversees(caller.Officer.Roles):
		return out, errNoLeader
	case said.Keep && said.AtMS != nil:
		return out, errBoth
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	order, saves, err := s.candidates(ctx)
	if err != nil {
		return out, err
	}
	names := map[string]rowName{}
	for _, name := range order {
		names[name.String()] = name
	}
	var extraMS int64
	for i, key := range said.Keys {
		name, _, _ := strings.Cut(key, "@")
		r, waits, err := s.visibleRow(ctx, caller, names[name], saves[names[name]])
		if err != nil {
			return out, err
		}
		if i == 0 && said.AtMS != nil {
			if !waits || r.key() != key {
				return out, errChanged
			}
			if extraMS = *said.AtMS - r.dates[0].proposedMS(); !s.isPossible(r, extraMS) {
				return out, errImpossible
			}
		}
		if !waits {
			continue
		}
		if err = errChanged; r.key() == key {
			err = s.decide(ctx, caller.Officer.Name, r, said, extraMS)
		}
		if err := out.add(r.id.String(), err); err != nil {
			return out, err
		}
	}
	return out, nil
}

// add counts one record's outcome. It returns an error that isn't about that record alone.
func (d *DatesDecided) add(id string, err error) error {
	refusal, ok := errors.AsType[*node.Error](err)
	switch {
	case err == nil:
		d.Decided++
	case ok && slices.Contains([]node.Code{node.Invalid, node.Conflict, node.Forbidden}, refusal.Code):
		message := refusal.Message
		if len(refusal.Fields) > 0 {
			message = refusal.Fields[0].Message
		}
		d.Refused = append(d.Refused, DateRefusal{id, jsontype.Label(message)})
	default:
		return err
	}
	return nil
}

// isPossible reports whether all of a row's dates would be in the past, and near the program's time.
func (s *Service) isPossible(r row, extraMS int64) bool {
	earliest, latest := clock.Built().AddDate(-2, 0, 0), s.cfg.Clock.Now().Add(clock.Tolerance)
	return !slices.ContainsFunc(r.dates, func(d date) bool {
		return d.proposedMS()+extraMS < earliest.UnixMilli() || d.proposedMS()+extraMS > latest.UnixMilli()
	})
}

// decide saves without the rules of a form, which would refuse an issued document and take a later deadline for an
// extension.
func (s *Service) decide(ctx context.Context, leader string, r row, said DateDecision, extraMS int64) error {
	var changes []engine.Change
	typed := said.AtMS != nil
	switch {
	case said.Keep:
	case r.view.Locked:
		return engine.ErrLocked
	case !s.isPossible(r, extraMS):
		return errImpossible
	case !typed && !slices.ContainsFunc(r.dates, func(d date) bool { return d.shiftMS != d.appliedMS }):
		return errNoProposal
	default:
		values, err := s.changes(r, extraMS)
		if err != nil {
			return err
		}
		isWritten := func(field string) bool { return values[field] != nil }
		if len(r.view.Disputes) > 0 || slices.ContainsFunc(r.view.Conflicts, isWritten) {
			return errConflict
		}
		changes = append(changes, engine.Change{Collection: r.c.ID, Record: &r.id, Seen: r.view.Version, Values: values})
	}
	for _, d := range slices.CompactFunc(slices.Clone(r.dates), func(a, b date) bool { return a.at == b.at }) {
		if !said.Keep {
			d.appliedMS = d.shiftMS + extraMS
		}
		changes = append(changes, decisions.Put(d.key(), decisions.Reason.Set(string(d.reason)),
			decisions.Proposed.Set(d.shiftMS), decisions.Applied.Set(d.appliedMS), decisions.Typed.Set(typed)))
	}
	return decisions.Save(ctx, s.cfg.Unfiltered, leader, changes...)
}

package handout

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// gapMS is the least time between two hand-outs. An earlier release gave each row the moment of its own saving, so
// rows that are closer than this belong together.
const gapMS = 2000

var errNoHandout = node.Errorf(node.NotFound, "Không có lần gửi này.", "there is no such hand-out")

// Handout is one sending of a list, with what has become of its rows.
type Handout struct {
	SentMS    int64  `json:"sent_ms"`
	Officer   string `json:"officer"`
	Communes  int    `json:"communes"`
	Rows      int    `json:"rows" doc:"Those below, and those that a commune has deleted."`
	Untouched int    `json:"untouched" doc:"They can be taken back, as far as the province knows."`
	Edited    int    `json:"edited" doc:"They stay."`
	Withdrawn int    `json:"withdrawn"`

	untouched map[string][]engine.Change // their deletions, by the communes' codes
}

// freeTime returns the first time from nowMS on that tells a new hand-out from the rows of all others.
func freeTime(nowMS int64, taken map[int64]bool) int64 {
	for _, ms := range slices.Sorted(maps.Keys(taken)) {
		if ms-gapMS < nowMS && nowMS < ms+gapMS {
			nowMS = ms + gapMS
		}
	}
	return nowMS
}

// Handouts returns a register's hand-outs, the newest first.
func (s *Service) Handouts(register string) (all []Handout, err error) {
	c, err := s.register(register)
	if err != nil {
		return nil, err
	}
	var rows []engine.HandoutRecord
	err = s.Unfiltered.EachHandoutRecord(c, func(r engine.HandoutRecord) {
		if r.Values = nil; r.SentMS != 0 {
			rows = append(rows, r)
		}
	})
	slices.SortStableFunc(rows, func(a, b engine.HandoutRecord) int { return cmp.Compare(a.SentMS, b.SentMS) })
	for len(rows) > 0 {
		n := 1
		for n < len(rows) && rows[n].SentMS-rows[n-1].SentMS < gapMS {
			n++
		}
		all, rows = append(all, handoutOf(c, rows[:n])), rows[n:]
	}
	slices.Reverse(all)
	return all, err
}

func handoutOf(c *schema.Collection, rows []engine.HandoutRecord) Handout {
	h := Handout{SentMS: rows[0].SentMS, Officer: rows[0].Officer, Rows: len(rows)}
	h.untouched = map[string][]engine.Change{}
	scopes := map[crdt.Scope]bool{}
	for _, r := range rows {
		switch scopes[r.Scope] = true; {
		case r.Withdrawn:
			h.Withdrawn++
		case r.Deleted:
		case r.Touched:
			h.Edited++
		default:
			code := downlink.CommuneOf(r.Scope)
			h.Untouched++
			h.untouched[code] = append(h.untouched[code], engine.Change{Collection: c.ID, Record: &r.ID, Delete: true})
		}
	}
	h.Communes = len(scopes)
	return h
}

// Withdraw deletes the rows of a hand-out that no office has written in, and returns how it stands then. Repeating it
// finishes an interrupted attempt.
func (s *Service) Withdraw(ctx context.Context, officer, register string, sentMS int64) (Handout, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	c, err := s.register(register)
	if err != nil {
		return Handout{}, err
	}
	h, err := s.handout(register, sentMS)
	if err != nil {
		return Handout{}, err
	}
	if err := s.commit(ctx, officer, c, h.untouched, "%s: rút lại %d dòng ở %d xã"); err != nil {
		return Handout{}, node.Errorf(node.Unavailable, "Chưa rút lại xong. Hãy rút lại lần nữa. Nguyên nhân: %w",
			"not everything was taken back; try again: %w", err)
	}
	return s.handout(register, sentMS)
}

func (s *Service) handout(register string, sentMS int64) (Handout, error) {
	all, err := s.Handouts(register)
	if i := slices.IndexFunc(all, func(h Handout) bool { return h.SentMS == sentMS }); i >= 0 && err == nil {
		return all[i], nil
	}
	return Handout{}, cmp.Or[error](err, errNoHandout)
}

// KeepEdited returns the loop that restores the rows which were taken back while an office edited them. saveIn is nil
// at an office.
//
// Both sides run it. The office doesn't have to wait for another contact, and the province serves the offices whose
// program is older. If the office deletes such a row before the province's restoration reaches it, it returns once.
func KeepEdited(e *engine.Engine, pack *schema.Pack, saveIn downlink.SaveIn) loop.Loop {
	l := loop.Loop{Name: "handouts.keep-edited", LeaderOnly: saveIn != nil}
	for _, c := range pack.Collections {
		if strings.HasPrefix(c.ID, schema.ProvincePrefix) {
			l.Watch = append(l.Watch, c.ID)
		}
	}
	l.Run = func(ctx context.Context) error {
		if len(l.Watch) == 0 {
			return nil
		}
		edited, err := e.EditedAfterWithdrawal(ctx)
		if err != nil || len(edited) == 0 {
			return err
		}
		var saves []engine.Save
		for _, scope := range slices.Sorted(maps.Keys(edited)) {
			for changes := range slices.Chunk(edited[scope], imports.MaxBatchRows) {
				saves = append(saves, engine.Save{
					Officer: engine.HandoutRestorer, Class: crdt.ClassRecords, Keeper: engine.KeeperHandout,
					Scope: scope, Changes: changes,
				})
			}
		}
		if saveIn != nil {
			_, err = saveIn(ctx, saves)
			return err
		}
		for _, save := range saves {
			if _, err := e.Save(ctx, save); err != nil {
				return err
			}
		}
		return nil
	}
	return l
}

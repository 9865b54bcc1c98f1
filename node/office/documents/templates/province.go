package templates

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/records/engine"
)

// Province is what a province needs to send templates.
type Province struct {
	Communes []places.Commune // all that it has
	Joined   func() ([]places.Commune, error)
	SaveIn   downlink.SaveIn

	// Letterhead is Service.Office for one of its communes.
	Letterhead func(crdt.Scope) (map[string]string, error)
}

// The states of a commune's copy, beside downlink's Queued and Arrived.
const (
	stateNone  = "none"  // it wasn't sent there
	stateOlder = "older" // the template has changed since
)

// WordHolder reports whether a commune has one of the province's templates.
type WordHolder struct {
	Code  string `json:"code"`
	Name  string `json:"name"`
	State string `json:"state" enum:"none,older,queued,arrived"`
}

// holders returns, for each of the province's templates, the state of each of some communes.
func (s *Service) holders(communes []places.Commune, templates ...WordTemplate) (map[string][]WordHolder, error) {
	shelf, copies := provinceShelf, map[crdt.RecordID]engine.Placed{}
	standing, err := shelf.Where(s.Unfiltered, func(r engine.Placed) bool { return !shelf.Removed.Get(r.Values) })
	for _, record := range standing {
		copies[record.ID] = record
	}
	byTemplate := map[string][]WordHolder{}
	for _, t := range templates {
		for _, commune := range communes {
			holder := WordHolder{commune.Code, overview.OfficeName(s.Pack(), commune.Code), stateOlder}
			switch record, sent := copies[shelf.IDOf(downlink.ScopeOf(commune.Code), t.ID)]; {
			case !sent:
				holder.State = stateNone
			case shelf.Digest.Get(record.Values) == t.digest && shelf.Replaces.Get(record.Values) == t.Replaces:
				holder.State = string(downlink.StatusOf(record, false))
			}
			byTemplate[t.ID] = append(byTemplate[t.ID], holder)
		}
	}
	return byTemplate, err
}

// WordSent counts the communes that a template was sent to.
type WordSent struct {
	Communes int `json:"communes" doc:"Those that had it already aren't counted."`
}

// Send sends a template to some communes, or to all. A copy for a commune that hasn't joined waits until it does.
// Repeating it finishes an interrupted attempt.
func (s *Service) Send(ctx context.Context, caller route.Caller, id string, to []string) (sent WordSent, err error) {
	if s.Province == nil {
		return sent, node.Errorf(node.NotFound, "Việc này làm ở máy chủ của tỉnh.", "only a province sends templates")
	}
	t, err := s.own(id)
	if err != nil {
		return sent, err
	}
	content, err := s.content(ctx, t, false)
	if err != nil {
		return sent, err
	}
	lacking, err := s.lacking(t, to)
	if err != nil || len(lacking) == 0 {
		return sent, err
	}
	// The file comes first, so that a commune never offers a template that it can't read.
	changes := append(t.shelf.files.Pieces(content), t.change())
	out := downlink.NewOutbox(t.shelf, caller.Officer.Name)
	for _, commune := range lacking {
		for _, change := range changes {
			out.Add(downlink.ScopeOf(commune.Code), change)
		}
	}
	return WordSent{len(lacking)}, out.Send(ctx, s.Province.SaveIn)
}

// lacking returns those of some communes that haven't been sent a template's present version.
func (s *Service) lacking(t WordTemplate, codes []string) ([]WordHolder, error) {
	byTemplate, err := s.holders(s.Province.Communes, t)
	holders := byTemplate[t.ID]
	for _, code := range codes {
		if err == nil && !slices.ContainsFunc(holders, func(h WordHolder) bool { return h.Code == code }) {
			err = invalid("Tỉnh không có xã nào mang mã %q.", "the province has no commune %q", code)
		}
	}
	return slices.DeleteFunc(holders, func(h WordHolder) bool {
		return h.State != stateNone && h.State != stateOlder || len(codes) > 0 && !slices.Contains(codes, h.Code)
	}), err
}

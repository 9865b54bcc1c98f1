package submit

import (
	"context"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/internal/downlink"
)

// Adapter speaks to one kind of authority. What it sends never changes under its ID: a change
// is a new adapter with a higher version, which an administrator has to choose.
type Adapter struct {
	ID      string // name and version, as "dvcqg-2020/1"
	Title   node.Text
	Assumes []Assumption
	// Lacks says why the authority can't be given a dossier as it is.
	Lacks func(Dossier) []node.Text
	// Open signs in. It sends nothing of any dossier.
	Open func(context.Context, Settings) (Authority, error)
}

// Assumption is something that an adapter takes for true of its authority.
type Assumption struct {
	Says       node.Text
	Source     string // empty: none was found
	Dated      string // when the source was true, or when one was looked for
	Confidence string // as in packs: V, S or ?
}

// Authority is a session with the system that takes dossiers. Its errors go to a page and a log,
// so they hold nothing of a dossier.
type Authority interface {
	// Ask returns the authority's number for the dossier with our code; "" if it has none such.
	Ask(ctx context.Context, code string) (number string, err error)
	// Hand makes one request and never repeats it. After an error the dossier may have arrived.
	Hand(context.Context, Dossier) (Answer, error)
}

// Answer is what an authority says to a dossier.
type Answer struct {
	Refused bool
	Reason  string
}

// ErrCannotAsk says that the authority answers, but won't look dossiers up.
var ErrCannotAsk error = node.Errorf(node.Unavailable, "Cổng không cho tra cứu hồ sơ", "the authority doesn't look dossiers up")

// Adapters are those that a program has.
type Adapters []*Adapter

// Find returns nil for an ID that none has.
func (all Adapters) Find(id string) *Adapter {
	if i := slices.IndexFunc(all, func(a *Adapter) bool { return a.ID == id }); i >= 0 {
		return all[i]
	}
	return nil
}

// Dossier is what may leave.
type Dossier struct {
	Code   string // ours: the same at every handover, and no other dossier's
	Office string // the commune's name
	Values map[string]any
}

// Text is a field's text; "" where it has none.
func (d Dossier) Text(field string) string { return downlink.Text(field).Get(d.Values) }

// Time is a moment as an officer saved it. Where there is none, nothing may stand in for it.
func (d Dossier) Time(field string) (at time.Time, known bool) {
	ms, known := d.Values[field].(int64)
	return time.UnixMilli(ms), known
}

package submit

import (
	"context"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/fields"
)

// Adapter implements the protocol of one kind of authority that accepts dossiers. What it sends never changes under its
// ID: a change is a new adapter with a higher version, which an administrator has to choose.
type Adapter struct {
	ID      string // name and version, as "dvcqg-2020/1"
	Title   node.Text
	Assumes []Assumption
	// Lacks returns the reasons why a dossier can't be submitted as it is.
	Lacks func(Dossier) []node.Text
	// Open signs in. It sends nothing of any dossier.
	Open func(context.Context, Settings) (Authority, error)
}

// Assumption is something that an adapter assumes about its authority's system, with the source for it.
type Assumption struct {
	Says       node.Text
	Source     string // empty: none was found
	Dated      string // when the source was true, or when one was looked for
	Confidence string // as in packs: V, S or ?
}

// Authority is a session with the system that accepts dossiers. Its errors are shown and logged, so they must contain
// no data from a dossier.
type Authority interface {
	// Ask returns the authority's number for the dossier with our code, or "" if it has no such dossier.
	Ask(ctx context.Context, code string) (number string, err error)
	// Hand submits a dossier in one request, which it never retries. After an error, the dossier may still have
	// arrived.
	Hand(context.Context, Dossier) (Answer, error)
}

// Answer is an authority's response to a submitted dossier.
type Answer struct {
	Refused bool
	Reason  string
}

// ErrCannotAsk means that the authority is reachable, but won't look dossiers up.
var ErrCannotAsk error = node.Errorf(node.Unavailable, "Cổng không cho tra cứu hồ sơ", "the authority doesn't look dossiers up")

// Adapters lists the adapters that are built into the program.
type Adapters []*Adapter

// Find returns the adapter with an ID, or nil.
func (all Adapters) Find(id string) *Adapter {
	if i := slices.IndexFunc(all, func(a *Adapter) bool { return a.ID == id }); i >= 0 {
		return all[i]
	}
	return nil
}

// Dossier is the data of a dossier that may be sent to an authority.
type Dossier struct {
	Code   string // our unique code, which is the same in every attempt
	Office string // the commune's name
	Values map[string]any
}

// Text returns a field's text, or "" if it has none.
func (d Dossier) Text(field string) string { return fields.Text(field).Get(d.Values) }

// Time returns a field's time as an officer saved it. If it is unknown, the caller must not substitute another.
func (d Dossier) Time(field string) (at time.Time, known bool) {
	ms, known := fields.Number(field).Lookup(d.Values)
	return time.UnixMilli(ms), known
}

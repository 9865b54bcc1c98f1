// Package submit submits an office's dossiers to an authority (liên thông), each exactly once. An officer requests the
// submission, online or offline (office.go), and the leader of the province's servers sends it (sender.go, errand.go).
// The submission's status is stored in the dossier itself, so it goes through Raft and back to the office like any
// other save. DESIGN.md explains how duplicates are prevented, and the limits of that.
package submit

import (
	"context"
	"encoding/base32"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/records/engine"
)

// State is the status of a dossier's submission.
type State string

// The states. The first two follow from the other fields, and are never stored.
const (
	Unsent    State = "unsent"    // nobody has asked for it
	Prepared  State = "prepared"  // an officer has requested it
	Held      State = "held"      // it wasn't ready when its turn came
	Handed    State = "handed"    // written before the request leaves
	Taken     State = "taken"     // accepted, and its number isn't known yet
	Confirmed State = "confirmed" // with the authority's number
	Refused   State = "refused"   // with a reason
	Unknown   State = "unknown"   // the answer was lost, and the authority is being asked
	Undecided State = "undecided" // look-ups were inconclusive, so a person decides
)

// Stored are the states that the province writes.
var Stored = []State{Handed, Taken, Unknown, Undecided, Refused, Held, Confirmed}

// mayBeThere reports whether a dossier was sent and the outcome is still open.
func (s State) mayBeThere() bool { return s == Handed || s == Taken || s == Unknown || s == Undecided }

// Records reads dossiers and offers. *engine.Engine implements it.
type Records interface {
	Get(ctx context.Context, collection string, id crdt.RecordID) (*engine.View, error)
	Search(context.Context, engine.Query) (engine.Page, error)
}

// progress is what a dossier's fields say of its submission.
type progress struct {
	state            State
	wish, made, atMS int64  // the number of the requested handover, how many were begun, and when the last was
	official         string // the authority's number for the dossier
}

func progressOf(values map[string]any) progress {
	return progress{
		state: State(dossiers.State.Get(values)), official: dossiers.Official.Get(values),
		wish: dossiers.Wanted.Get(values), made: dossiers.Begun.Get(values), atMS: dossiers.HandedMS.Get(values),
	}
}

// wanted reports whether an officer has requested a handover that hasn't begun.
func (p progress) wanted() bool { return p.wish > p.made }

// StateOf returns the submission state in a dossier's values. It is "" if an officer has entered the official code,
// which ends any submission.
func StateOf(values map[string]any) State {
	switch p := progressOf(values); {
	case p.state == Confirmed:
		return Confirmed
	case p.official != "":
		return ""
	case p.wanted():
		return Prepared
	case p.state == "":
		return Unsent
	default:
		return p.state
	}
}

// Step returns the state that writing a value stands for in a record's history, or "" for a bookkeeping field.
func Step(field string, value any) State {
	if state, _ := value.(string); field == dossiers.State.Name() {
		return State(state)
	}
	if wish, _ := value.(int64); field == dossiers.Wanted.Name() && wish > 0 {
		return Prepared
	}
	return ""
}

// Code returns the code under which a dossier is submitted. It is derived from the record's ID, since an office's own
// numbers can be edited and recur in other communes.
func Code(v *engine.View) string {
	return "VX" + downlink.CommuneOf(v.Scope) + "-" + base32.StdEncoding.EncodeToString(v.ID[:10])
}

func dossierOf(v *engine.View) Dossier {
	commune, _ := places.Find(downlink.CommuneOf(v.Scope))
	return Dossier{Code: Code(v), Office: commune.Name, Values: v.Values}
}

// lacks returns what prevents a dossier's submission: failed checks of the pack, unresolved conflicts, and what the
// adapter requires, if this program has it.
func lacks(v *engine.View, by *Adapter) (all []node.Text) {
	for _, flag := range v.Flags {
		if !flag.Advisory {
			all = append(all, flag.Message)
		}
	}
	if len(v.Conflicts) > 0 {
		all = append(all, node.Text{VI: "Có ô mang hai giá trị khác nhau; hãy chọn một", EN: "A field has two different values; choose one"})
	}
	if by != nil {
		all = append(all, by.Lacks(dossierOf(v))...)
	}
	return all
}

// offerIn returns the adapter that the province has announced to a commune, or "" if submissions are off.
func offerIn(ctx context.Context, r Records, scope crdt.Scope) (string, error) {
	v, err := r.Get(ctx, Offers, offers.IDOf(scope, offerKey))
	if node.CodeOf(err) == node.NotFound {
		return "", nil
	}
	if err != nil {
		return "", err
	}
	return offers.Adapter.Get(v.Values), nil
}

package submit

import (
	"cmp"
	"context"
	"slices"

	"github.com/vungxa/vungxa/node/records/engine"
)

// Overview summarizes all submissions for a province's administrator. It names no citizen.
type Overview struct {
	Settings Settings // without the password
	Contact  Contact
	Counts   map[State]int // of the stored states
	Open     []Open        // the first of those that the province isn't done with
	Waiting  int           // the total number of those
}

// Open is a submission that isn't settled.
type Open struct {
	Office, Code string
	State        State
	AtMS         int64 // of the last handover
}

const mostOpen = 50

// Overview returns the summary of submissions, from the index.
func (s *Sender) Overview(ctx context.Context) (o Overview, err error) {
	if o.Settings, err = s.settings(); err != nil {
		return o, err
	}
	o.Settings.Password, o.Counts = "", map[State]int{}
	if o.Contact = s.Contact(); s.Others != nil { // only the one that leads sends
		o.Contact = slices.MaxFunc(append(s.Others(), o.Contact), func(a, b Contact) int { return cmp.Compare(a.AtMS, b.AtMS) })
	}
	for _, state := range Stored {
		filters := []engine.Filter{{Field: dossiers.State.Name(), Op: engine.Equal, Value: string(state)}}
		if state != Confirmed { // without those that an officer has settled by hand
			filters = append(filters, engine.Filter{Field: dossiers.Official.Name(), Op: engine.Missing})
		}
		page, err := s.Engine.Search(ctx, engine.Query{Collection: Collection, Limit: 1, Filters: filters})
		if err != nil {
			return o, err
		}
		o.Counts[state] = page.Total
	}
	q := queue(mostOpen)
	q.Desc = true // those that were sent most often
	page, err := s.Engine.Search(ctx, q)
	o.Waiting = page.Total
	for _, v := range page.Items {
		if state := StateOf(v.Values); state != "" {
			d := dossierOf(v)
			o.Open = append(o.Open, Open{d.Office, d.Code, state, progressOf(v.Values).atMS})
		}
	}
	return o, err
}

// Try tests the connection: it signs in and looks up a code that no dossier has. [Sender.Overview] shows the result.
func (s *Sender) Try(ctx context.Context) error {
	set, err := s.settings()
	adapter := s.Adapters.Find(set.Adapter)
	if err != nil || adapter == nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, min(set.patience(), lookAgain))
	defer cancel()
	authority, err := adapter.Open(ctx, set)
	if err == nil {
		_, err = authority.Ask(ctx, "VX00000-AAAAAAAAAAAAAAAA")
	}
	s.heard(err)
	return nil
}

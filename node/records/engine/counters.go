package engine

import "github.com/vungxa/vungxa/node/records/views"

// Counters count the engine's changes by kind, since it was opened. Two readings tell what has changed in between.
type Counters struct {
	// Revisions has each collection's [Engine.Revision].
	Revisions map[string]uint64
	// HubReceipts rises when records may have reached the province.
	HubReceipts uint64
	// General rises at a change that may affect how any record reads, such as a restriction, a revocation or damage.
	General uint64
}

// Counters returns the present counts. Each rises before [Engine.Changed] announces its change.
func (e *Engine) Counters() Counters {
	c := Counters{Revisions: map[string]uint64{}, HubReceipts: e.arrival.HubReceipts()}
	e.state.Lock()
	defer e.state.Unlock()
	for collection, r := range e.revisions {
		c.Revisions[collection] = r.count
	}
	c.General = e.general
	return c
}

func (e *Engine) countGeneralChange() {
	e.state.Lock()
	defer e.state.Unlock()
	e.general++
}

func touchesRestricted(c views.Change) bool {
	isRestricted := func(r *views.Record) bool {
		return r != nil && r.Collection != nil && (r.Disputed || r.Collection.IsSecret(r.Values))
	}
	return isRestricted(c.Before) || isRestricted(c.After)
}

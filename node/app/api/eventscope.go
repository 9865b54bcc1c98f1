package api

import (
	"slices"

	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// changeEvent is the data of the event "change". Without Only, anything may have changed.
type changeEvent struct {
	Position uint64       `json:"position"`
	Only     *changeScope `json:"only,omitempty"`
}

// changeScope narrows a change, so that a page needn't read again what it can't have affected.
type changeScope struct {
	Registers []string `json:"registers"`
	Delivered bool     `json:"delivered"` // records may have reached the province
}

// bookkeeping are the registers that a pack files under the settings, but that are written along with daily work and
// set nothing. A change in any other register there may be one of rights or rules.
var bookkeeping = []string{
	"access", "acts", "benefit_counts", "hamlet_forms", "hamlet_openings", "lookup_codes", "number_counts",
	"report_answers",
	"own_form_answers", "own_form_files", "own_forms",
}

// changeMark is the node's state at an event.
type changeMark struct {
	engine.Counters
	pack *schema.Pack
}

func (s *server) changeMark() changeMark { return changeMark{s.status.Counters(), s.Pack()} }

// since returns what has changed after an earlier mark, or nil if that may be anything.
func (m changeMark) since(earlier changeMark) *changeScope {
	if m.pack == nil || m.pack != earlier.pack || m.General != earlier.General {
		return nil
	}
	scope := &changeScope{Registers: []string{}, Delivered: m.HubReceipts != earlier.HubReceipts}
	for _, c := range m.pack.Collections {
		switch {
		case m.Revisions[c.ID] == earlier.Revisions[c.ID]:
		case c.Place == schema.PlaceSettings && !slices.Contains(bookkeeping, c.ID):
			return nil
		default:
			scope.Registers = append(scope.Registers, c.ID)
		}
	}
	return scope
}

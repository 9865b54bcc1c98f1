package api

import (
	"testing"

	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

// A register that a province defines has an ending, but no field for a reason.
func TestHistoryShowsAMovedDateInARegisterWithoutReasons(t *testing.T) {
	c := &schema.Collection{
		StatusField: "status", KPI: &schema.KPIFields{Resolved: "finished", Closed: []string{"done"}},
		Moves: []*schema.Move{{To: "done", Sets: []string{"finished"}}},
	}
	moved := engine.Wrote{Replaced: make([]engine.Past, 1)}
	moved.Field, moved.Value, moved.Replaced[0].Value = "finished", int64(1), int64(2)
	var told saved
	addCorrection(c, engine.Saved{Wrote: []engine.Wrote{moved}}, &told)
	testkit.Equal(t, "what it corrects", told.Corrects, []string{"finished"})
}

package protection

import (
	"testing"

	"github.com/vungxa/vungxa/node/internal/base/trouble"
)

func TestOnlyRequiredItemsDecideWhetherAMachineIsReady(t *testing.T) {
	for name, c := range map[string]struct {
		item  ChecklistItem
		ready bool
		open  trouble.Items
	}{
		"done":     {ChecklistItem{Lack: trouble.Unmarked, Done: true}, true, trouble.ItemsOf()},
		"required": {ChecklistItem{Lack: trouble.Unmarked}, false, trouble.ItemsOf(trouble.Unmarked)},
		"optional": {ChecklistItem{Lack: trouble.NoLeader, Optional: true}, true, trouble.ItemsOf(trouble.NoLeader)},
		"unnamed":  {ChecklistItem{}, false, trouble.ItemsOf(trouble.Unready)},
	} {
		if ready, open := (Checklist{Items: []ChecklistItem{c.item}}).summary(); ready != c.ready || open != c.open {
			t.Errorf("%s: got %t and %b; want %t and %b", name, ready, open, c.ready, c.open)
		}
	}
}

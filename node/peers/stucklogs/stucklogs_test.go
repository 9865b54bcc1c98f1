package stucklogs

import (
	"slices"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/reconcile"
)

func TestOnlyLogsThatANewOneMayHelpAreReplaced(t *testing.T) {
	own, other := crdt.Device{1}, crdt.Device{2}
	logOf := func(d crdt.Device, i byte) crdt.LogID {
		return crdt.LogID{Device: d, Incarnation: crdt.Incarnation{i}, Scope: "c/00001", Class: crdt.ClassRecords}
	}
	first, second, third, others := logOf(own, 1), logOf(own, 2), logOf(own, 3), logOf(other, 1)
	seal, revoked := reconcile.Held{Code: reconcile.Seal}, reconcile.Held{Code: reconcile.Ended}
	type refusals = map[crdt.LogID]reconcile.Held
	type logs = []crdt.LogID
	for name, c := range map[string]struct {
		refused        refusals
		accepted, want logs
	}{
		"the first entry is refused":  {refusals{first: seal}, nil, logs{first}},
		"a later entry is refused":    {refusals{first: seal, second: seal, third: seal}, logs{third}, logs{third}},
		"one partly, the next wholly": {refusals{first: seal, second: seal}, logs{first}, logs{first, second}},
		"everything is refused":       {refusals{first: seal, second: seal}, nil, nil},
		"another's log is refused":    {refusals{others: seal}, nil, nil},
		"the device is revoked":       {refusals{first: revoked}, nil, nil},
		"another's log beside ours":   {refusals{first: seal, others: seal}, nil, logs{first}},
	} {
		accepted := map[crdt.LogID]bool{}
		for _, log := range c.accepted {
			accepted[log] = true
		}
		got := worthReplacing(own, c.refused, accepted)
		slices.SortFunc(got, crdt.LogID.Compare)
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}

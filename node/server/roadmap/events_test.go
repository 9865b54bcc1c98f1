package roadmap

import (
	"fmt"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/server/roadmap/waves"
)

func TestThePlanOfTheLargestProvinceFitsOneSave(t *testing.T) {
	events := []waves.RolloutEvent{{What: waves.Planned, Kind: Rule}}
	for i := range 168 {
		events = append(events, waves.RolloutEvent{What: waves.Placed, Commune: fmt.Sprintf("%05d", i), Wave: 1, Hard: true})
	}
	written, read := &rollout{Rollout: &waves.Rollout{}}, &rollout{Rollout: &waves.Rollout{}}
	written.letter.Content = "{}"
	changes, err := written.records(events)
	if err != nil || len(events) > eventsInSave || len(changes) > crdt.MaxRecords {
		t.Fatalf("%d records, %v", len(changes), err)
	}
	for _, c := range changes {
		record := engine.Placed{Values: c.Values}
		if err := read.take(record); err != nil || len(eventRecords.Events.Get(record.Values)) > recordBytes {
			t.Fatalf("%d bytes, %v", len(eventRecords.Events.Get(record.Values)), err)
		}
	}
	if len(read.Recipients) != 168 || read.letter != written.letter {
		t.Errorf("%d communes, %+v", len(read.Recipients), read.letter)
	}
}

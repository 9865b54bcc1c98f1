package dedupe

import (
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestAReturnedRowIsPairedWithItsCorrectionInTheNextList(t *testing.T) {
	row := func(id byte, list int64, title, number string) sentRow {
		stamp := crdt.Stamp(100*list + int64(id))
		return sentRow{id: crdt.RecordID{id}, sentMS: list, stamp: stamp, title: title, number: number}
	}
	returned := row(1, 2, "mai", "001")
	returned.returned = true
	for _, test := range []struct {
		name   string
		others []sentRow
		want   byte // 1 if the row is asked about alone
	}{
		{"her name was corrected", []sentRow{row(2, 3, "may", "001")}, 2},
		{"her number was corrected", []sentRow{row(2, 3, "mai", "002")}, 2},
		{"her number outweighs a namesake", []sentRow{row(2, 3, "mai", "002"), row(3, 3, "may", "001")}, 3},
		{"she is in two later lists", []sentRow{row(2, 4, "mai", "001"), row(3, 3, "mai", "001")}, 3},
		{"she is in an earlier list", []sentRow{row(2, 1, "mai", "001")}, 1},
		{"her own list has a namesake", []sentRow{row(2, 2, "mai", "")}, 1},
		{"the next list has two namesakes", []sentRow{row(2, 3, "mai", ""), row(3, 3, "mai", "")}, 1},
	} {
		rows := map[crdt.RecordID]sentRow{returned.id: returned}
		for _, other := range test.others {
			rows[other.id] = other
		}
		testkit.Equal(t, test.name, corrections(rows), [][2]crdt.RecordID{{returned.id, {test.want}}})
	}
}

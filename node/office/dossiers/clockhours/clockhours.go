// Package clockhours refuses a procedure's term in clock hours where it can't be counted.
//
// Clock hours run from the moment of receipt. A cut-off time would move that to the next working day, and so skip days
// off. An older program fails on the unit in an office's own procedure, and could receive no such dossier.
//
// Forms, imports and the trial of a province's rule all call [Check]. Only an office asks about its machines.
package clockhours

import (
	"maps"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/records/fields"
)

const (
	// Collection holds the procedures that an office or a province has set.
	Collection = "own_procedures"
	// Generation is the first that counts clock hours, as heartbeats report it.
	Generation = 2

	unit   fields.Text = "DonVi"
	cutOff fields.Text = "GioChot"
)

// Check checks the values written to a record, and allows all of another collection. before is empty for a new record.
// olderMachines, unless it is nil, names the office's machines that report less than a generation.
func Check(collection string, before, written map[string]any, olderMachines func(uint64) []string) error {
	if collection != Collection {
		return nil
	}
	after := map[string]any{}
	maps.Copy(after, before)
	maps.Copy(after, written)
	if !deadline.Unit(unit.Get(after)).RunsAtNight() {
		return nil
	}
	if cutOff.Get(after) != "" {
		return refuse(cutOff, "Thời hạn theo giờ đồng hồ tính ngay từ lúc nhận, nên hãy để trống giờ chốt nhận hồ sơ.",
			"a term in clock hours runs from the moment of receipt, so leave the cut-off time empty")
	}
	if olderMachines == nil {
		return nil
	}
	if names := strings.Join(olderMachines(Generation), ", "); names != "" {
		return refuse(unit, "Chương trình cũ không tính được giờ đồng hồ. Hãy cập nhật các máy này trước: "+names+".",
			"an older program can't count clock hours; update these machines first: "+names)
	}
	return nil
}

func refuse(field fields.Text, vi, en string) error {
	why := node.Text{VI: vi, EN: en}
	return &node.Error{Code: node.Invalid, Message: why, Fields: []node.FieldError{{Field: field.Name(), Message: why}}}
}

package lastseen

import (
	"context"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
)

// spares has one record for each machine that was ever marked as not in use. The mark is the number of saves that the
// machine had made, and holds only where exactly so many have arrived and no more are declared. So it needs no clock,
// ends with the machine's next save, and hides no missing one. Of two numbers that were saved apart the smaller counts,
// so taking a mark back wins.
var spares = fields.Declare[struct {
	fields.Collection
	Device fields.Text   `field:"May"`
	Saves  fields.Number `field:"SoLanLuu"`
}]("spare_machines", "attendance")

// takenBack is the number of saves in a mark that was taken back.
const takenBack = -1

// marks has the number of saves in each mark, by its record.
type marks map[crdt.RecordID]int64

func (s *Service) marks() (marks, error) {
	all := marks{}
	err := s.cfg.Unfiltered.EachPlaced(spares.Name(), func(record engine.Placed) error {
		if saves, ok := spares.Saves.Lookup(record.Values); ok {
			all[record.ID] = saves
		}
		return nil
	})
	if err != nil && node.CodeOf(err) != node.Damaged { // A mark that can't be read hides nothing.
		return nil, fmt.Errorf("read which machines aren't in use: %w", err)
	}
	return all, nil
}

// cover reports whether a machine is marked as not in use, and the mark still holds.
func (all marks) cover(m *Machine) bool {
	saves, marked := all[spares.IDOf(m.Scope, m.Device.String())]
	return marked && saves == int64(m.saves) && m.missing == 0 && !m.Main
}

// SetInUse marks a PC of the office as not in use, or takes that back.
func (s *Service) SetInUse(ctx context.Context, officer, device string, inUse bool) error {
	all, err := s.Machines()
	if err != nil {
		return err
	}
	at := slices.IndexFunc(all, func(m Machine) bool { return m.Device.String() == device })
	if at < 0 {
		return node.Errorf(node.NotFound, "Văn phòng không có máy này.", "the office has no such machine")
	}
	m, saves := all[at], int64(takenBack)
	switch {
	case inUse:
	case m.Main:
		return node.Errorf(node.Conflict, "Máy chính luôn được tính là đang dùng.",
			"the main machine always counts as in use")
	case m.Device == s.cfg.Self.Device:
		return node.Errorf(node.Conflict, "Bạn đang dùng chính máy này. Hãy đánh dấu từ một máy khác.",
			"you are using this machine; mark it from another one")
	case m.missing > 0:
		return node.Errorf(node.Conflict,
			"Máy đó còn %d lần lưu chưa về tới đây. Hãy bật máy cho đồng bộ xong trước; nếu máy hỏng, bấm Thay máy.",
			"saves of that machine haven't arrived here (%d); let it sync first, or press Replace if it is broken",
			m.missing)
	default:
		if err := s.checkFiles(ctx, m.Device); err != nil {
			return err
		}
		saves = int64(m.saves)
	}
	change := spares.Put(device, spares.Device.Set(device), spares.Saves.Set(saves))
	change.Restate = true
	return spares.Save(ctx, s.cfg.Unfiltered, officer, change)
}

// checkFiles refuses to put away a machine that may have the only copy of a file.
func (s *Service) checkFiles(ctx context.Context, device crdt.Device) error {
	awaited, err := s.cfg.AwaitedFiles(ctx, device)
	if err != nil || awaited == 0 {
		return err
	}
	return node.Errorf(node.Conflict,
		"Máy đó còn %d tệp đính kèm chưa về tới đây. Hãy bật máy cho đồng bộ xong trước; nếu máy hỏng, bấm Thay máy.",
		"files of that machine haven't arrived here (%d); let it sync first, or press Replace if it is broken", awaited)
}

package demo

import (
	"context"
	"errors"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/office/registers/definitions"
	"github.com/vungxa/vungxa/node/storage/datadir"
)

// repairs is the register that the tour's province has defined: households whose homes need repairs.
var repairs = definitions.Definition{
	Label: "Hộ cần sửa nhà",
	Fields: []definitions.Field{
		{ID: 1, Label: "Chủ hộ", Type: "name", Required: true},
		{ID: 2, Label: "Số khẩu", Type: definitions.Integer},
		{ID: 3, Label: "Mức hỗ trợ", Type: definitions.Money},
	},
	Counts: []definitions.Count{
		{ID: 1, Kind: "count", Label: "Số hộ"}, {ID: 2, Kind: "sum", Field: 3, Label: "Kinh phí"},
	},
}

// repairsID is the ID that the province derives from the register's label.
const repairsID = "tinh_ho_can_sua_nha"

// sendRegister sends the register to the demo's own commune. That happens before the nodes run, because a running node
// has to restart for it.
func sendRegister(ctx context.Context, province *daemon.Past) error {
	if province.Roadmap() == nil {
		return errors.New("the tour needs Order.Phases")
	}
	book, by := province.Roadmap().Registers.(*definitions.Book), Nodes[0].Officer.Name
	if _, err := book.SaveDraft(ctx, by, repairs, ""); err != nil {
		return err
	}
	draft, err := book.Detail(repairsID)
	if err != nil {
		return err
	}
	return book.Send(ctx, by, repairsID, definitions.Sending{Revision: draft.Revision, Communes: []string{commune.Code}})
}

// deliver gives a stopped office what its province has written for it.
func deliver(ctx context.Context, province, office *daemon.Daemon, scope crdt.Scope, provinceDir string) error {
	device, err := datadir.ReadDevice(provinceDir)
	if err != nil {
		return err
	}
	segments, err := unsent(province.Engine(), scope, map[crdt.LogID]uint64{}, device)
	if err != nil {
		return err
	}
	return office.Engine().Ingest(ctx, segments)
}

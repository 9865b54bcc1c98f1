package workflow

import (
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestEditFromAnotherMachineConflictsWithTheSignedText(t *testing.T) {
	w, pack := testkit.NewWorld(t), testkit.Pack(t)
	box, laptop := w.Box("00001"), w.Laptop("00001")
	c, _ := pack.Collection("outgoing")
	id := box.Create(c.ID, map[string]any{"Loai": "TB", "TrichYeu": "Cũ", "NguoiKy": "Thử", "TrangThai": "submitted"})
	w.Sync(box, laptop)
	laptop.Edit(c.ID, id, map[string]any{"TrichYeu": "Mới", "NoiDung": "Thêm"})

	desk := &reception.Desk{Engine: box.Engine, Pack: func() *schema.Pack { return pack }, Now: w.Now}
	chairman := Office{Engine: box.Engine, Whole: box.Engine, Desk: desk, Me: auth.Officer{Roles: []string{"lanh-dao"}}}
	v := testkit.Must(box.Get(t.Context(), c.ID, id))
	sign := engine.Change{Collection: c.ID, Record: &id, Seen: v.Version}
	sign.Values = testkit.Must(chairman.Move(v, v.Version, "sign", nil))
	box.Write(testkit.Must(chairman.Complete(t.Context(), c, sign))[0])
	w.Sync(box, laptop)

	v = testkit.Must(box.Get(t.Context(), c.ID, id))
	testkit.Equal(t, "conflicts", slices.Sorted(slices.Values(v.Conflicts)), "[NoiDung TrichYeu]")
	_, err := chairman.Move(v, v.Version, "issue", nil)
	testkit.Refused(t, "issuing it", err, node.Conflict)
}

func TestSignedDocumentTakesFilesAndKeepsThem(t *testing.T) {
	c, _ := testkit.Pack(t).Collection("outgoing")
	stored := map[string]any{"TrangThai": "issued", "TepDinhKem": []string{"a"}}
	testkit.Check(t, c.RefuseFrozen(stored, map[string]any{"TepDinhKem": []string{"a", "b"}}, nil))
	err := c.RefuseFrozen(stored, map[string]any{"TepDinhKem": []string{"b"}}, nil)
	testkit.Refused(t, "removing a file", err, node.Conflict)
}

func TestArrivalOfADocumentStaysInTheYearOfItsNumbers(t *testing.T) {
	w, pack := testkit.NewWorld(t), testkit.Pack(t)
	box := w.Box("00001")
	c, _ := pack.Collection("documents")
	desk := &reception.Desk{Engine: box.Engine, Pack: func() *schema.Pack { return pack }, Now: w.Now}
	clerk := Office{Engine: box.Engine, Whole: box.Engine, Desk: desk}
	redate := func(own string, series any, years int) error {
		id := box.Create(c.ID, map[string]any{
			"TrichYeu": "Thử", "NgayDen": w.Now().UnixMilli(), "So": own, "DaySo": series,
		})
		arrival := map[string]any{"NgayDen": w.Now().AddDate(years, 0, -1).UnixMilli()}
		_, err := clerk.Complete(t.Context(), c, engine.Change{Collection: c.ID, Record: &id, Values: arrival})
		return err
	}
	testkit.Refused(t, "with the machine's number", redate("7-1/2026", nil, -1), node.Invalid)
	testkit.Refused(t, "with a consecutive number", redate("8", "documents/2026", 1), node.Invalid)
	for name, err := range map[string]error{
		"another day":                  redate("9-1/2026", "documents/2026", 0),
		"a number without a year":      redate("10", nil, -1),
		"to one of two numbers' years": redate("11-1/2026", "documents/2025", -1),
	} {
		testkit.Equal(t, name, err, nil)
	}
}

package printed_test

import (
	"maps"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/office/registers/printed"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/facts"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestABookSaysThatADossierWasReopened(t *testing.T) {
	pack := testkit.Pack(t)
	c, _ := pack.Collection("dossiers")
	in := func(month time.Month) int64 { return time.Date(2026, month, 5, 9, 0, 0, 0, pack.Zone()).UnixMilli() }
	v := &engine.View{}
	v.Values = map[string]any{c.KPI.Received: in(time.March), c.KPI.Resolved: in(time.March), c.StatusField: "9"}
	l := printed.Layout{Pack: pack, Register: c, Columns: c.PaperColumns()}
	testkit.Equal(t, "before", l.Row(v, 1)[12], "Đã xử lý xong")

	change := map[string]any{c.KPI.Resolved: nil, c.StatusField: "4"}
	testkit.Check(t, facts.Reopen(c, v.Values, change, in(time.April)))
	maps.Copy(v.Values, change)
	testkit.Equal(t, "after", l.Row(v, 1)[12], "Đang xử lý (mở lại ngày 05/04/2026)")
	l.Importable = true
	testkit.Equal(t, "in a file that can be imported", l.Values(v)[c.StatusField], "4")
}

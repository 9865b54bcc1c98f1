//go:build linux && ondemand

package postgres

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

const plots = `
collections:
  - id: tinh_thua
    label: &l
    title: tinh_ten
    columns: [tinh_ten]
    sort: {field: tinh_ten}
    database: [MARKED]
    sections: [{label: &l, fields: [tinh_ten, tinh_dien_tich, tinh_ho_tro]}]
    fields:
      - {id: 1, name: tinh_ten, label: &l, type: text, sortable: true}
      - {id: 2, name: tinh_dien_tich, label: &l, type: decimal}
      - {id: 3, name: tinh_ho_tro, label: &l, type: money}
`

func TestANewRegisterAndItsNewFieldAppearWithExactNumbers(t *testing.T) {
	s, o := startServer(t), newOffice(t, "Subject")
	define := func(marked string) {
		text := strings.NewReplacer("&l", `{vi: "<b>=1+1'); --", en: x}`, "MARKED", marked).Replace(plots)
		o.open("Subject", fstest.MapFS{"plots.yaml": {Data: []byte(text)}})
	}
	o.export(s, Done{})
	define("tinh_ten, tinh_dien_tich")
	for _, area := range []schema.Fixed{1000, 2000, -1} {
		change := engine.Change{Collection: "tinh_thua", Values: values{"tinh_dien_tich": area, "tinh_ho_tro": int64(1e12)}}
		_, err := o.Save(t.Context(), engine.Save{Officer: "a", Class: crdt.ClassRecords, Changes: []engine.Change{change}})
		testkit.Check(t, err)
	}
	o.export(s, Done{Loaded: 3})
	s.has("SELECT sum(tinh_dien_tich) FROM tinh_thua", "0.2999")
	define("tinh_ten, tinh_dien_tich, tinh_ho_tro")
	o.export(s, Done{Loaded: 3})
	s.has("SELECT sum(tinh_ho_tro) FROM tinh_thua", "3000000000000")
}

package erasures_test

import (
	"slices"
	"testing"
	"testing/fstest"

	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/privacy/erasures"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestAnEarlierOrderCoversAnExtensionsFieldOnceItIsPersonal(t *testing.T) {
	const extension = `extensions:
  - collection: petitions
    section: {vi: Của tỉnh, en: The province's}
    fields:
      - {id: 10000, name: tinh_ghi_chu, label: {vi: Ghi chú, en: Note}, type: text}
`
	o := newOffice(t)
	o.order("")
	for key, want := range map[string]bool{"not_personal": false, "personal": true} {
		overlay := fstest.MapFS{"extension.yaml": {Data: []byte(extension + "    " + key + ": [tinh_ghi_chu]\n")}}
		s := erasures.New(erasures.Config{
			Env: part.Env{Unfiltered: o.box.Engine, Now: o.Now}, LoadedPack: testkit.Must(packs.Commune(overlay)),
		})
		fields := testkit.Must(s.Orders())[0].Rules[0].Fields
		if slices.Contains(fields, schema.FirstProvinceField) != want {
			t.Errorf("with the field under %s, the order erases %v", key, fields)
		}
	}
}

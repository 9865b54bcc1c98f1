package packs_test

import (
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/records/schema"
)

func TestBuiltInPacksLeaveTheProvincesNamesAndIDsFree(t *testing.T) {
	for _, office := range []string{"03646", "03646/front", "03646/party"} {
		pack, err := packs.Of(office)
		if err != nil {
			t.Fatal(err)
		}
		var names []string
		for _, c := range pack.Collections {
			names = append(names, c.ID)
			for _, f := range c.Fields {
				if names = append(names, f.Name); f.ID >= schema.FirstProvinceField {
					t.Errorf("%s.%s has the reserved id %d", c.ID, f.Name, f.ID)
				}
			}
		}
		for id, list := range pack.CodeLists {
			names = append(names, id)
			for _, item := range list.Items {
				names = append(names, item.Code)
			}
		}
		for _, f := range pack.Figures {
			names = append(names, strings.Split(f.ID, ".")...)
		}
		for _, set := range pack.FigureSets {
			names = append(names, set.ID)
		}
		for _, name := range names {
			if strings.HasPrefix(name, schema.ProvincePrefix) {
				t.Errorf("the pack %s uses the reserved name %s", pack.ID, name)
			}
		}
	}
}

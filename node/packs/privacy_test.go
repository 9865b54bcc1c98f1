package packs

import (
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node/records/schema"
)

func shippedPacks(t *testing.T) (all []*schema.Pack) {
	t.Helper()
	for _, office := range []string{"00001", "00001/front", "00001/party"} {
		pack, err := Of(office)
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, pack)
	}
	return all
}

func TestEveryFreeTextIsClassified(t *testing.T) {
	for _, pack := range shippedPacks(t) {
		for _, c := range pack.Collections {
			for _, f := range c.UnclassifiedTexts() {
				t.Errorf("pack %s: an erasure leaves the text %s of %s. If an officer may type a citizen's data "+
					"there, add it to privacy.personal of that register, and otherwise to privacy.not_personal",
					pack.ID, f.Name, c.ID)
			}
			for _, f := range c.PersonalFields() {
				if slices.Contains(c.Privacy.NotPersonal, f.Name) {
					t.Errorf("pack %s: an erasure removes %s of %s, so take it out of privacy.not_personal",
						pack.ID, f.Name, c.ID)
				}
			}
		}
	}
}

func TestACopyOfAPersonalFieldIsPersonal(t *testing.T) {
	isPersonal := func(c *schema.Collection, name string) bool {
		return slices.ContainsFunc(c.PersonalFields(), func(f *schema.Field) bool { return f.Name == name })
	}
	for _, pack := range shippedPacks(t) {
		for _, c := range pack.Collections {
			for _, f := range c.Fields {
				if f.Link == nil {
					continue
				}
				origin, _ := pack.Collection(f.Link.To)
				for here, there := range f.Link.Copies {
					if isPersonal(origin, there) && !isPersonal(c, here) {
						t.Errorf("pack %s: %s of %s is copied from the personal field %s of %s, so add it to "+
							"privacy.personal", pack.ID, here, c.ID, there, origin.ID)
					}
				}
			}
		}
	}
}

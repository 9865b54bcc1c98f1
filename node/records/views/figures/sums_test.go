package figures_test

import (
	"testing"
	"testing/fstest"

	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/records/views/figures"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestAProvincesOwnCountsDontMakeItDifferFromTheCentre(t *testing.T) {
	digestWith := func(id string) string {
		figure := "figures: [{id: " + id + ", of: [tasks], label: {vi: a, en: a}}]"
		return figures.Definitions(testkit.Must(packs.Commune(fstest.MapFS{"a.yaml": {Data: []byte(figure)}})))
	}
	builtIn := figures.Definitions(testkit.Pack(t))
	testkit.Equal(t, "with a province's count", digestWith("tinh_1"), builtIn)
	testkit.Equal(t, "the same with an overlay's", digestWith("other") == builtIn, false)
}

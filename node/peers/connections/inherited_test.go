package connections

import (
	"fmt"
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

func TestAPCTriesItsOwnSettingsBeforeThoseOfItsMainMachine(t *testing.T) {
	o := newOffice(t)
	o.Settings.Inherited = func() *Inherited { return &Inherited{Address: "https://main", Proxy: "office:3128"} }
	o.announced = [][]string{{"moved:8740"}}
	o.restart()
	listed := func() (all []string) {
		for _, way := range testkit.Must(o.router.List()) {
			all = append(all, fmt.Sprint(way.Source, " ", way.Address, " ", way.Proxy))
		}
		return all
	}
	equal(t, "the ways", listed(),
		[]string{"main https://main office:3128", "main https://main ", "announced moved:8740 ", "main old:8740 "})
	equal(t, "the proxy in this PC's form", testkit.Must(o.Status()).Proxy, "")

	testkit.Must(o.Do(t.Context(), ConnectionChange{Address: new("typed:1"), Proxy: new("hoa:secret@own:3128")}))
	equal(t, "the first ways", listed()[:2], []string{"typed typed:1 ", "main https://main own:3128"})
}

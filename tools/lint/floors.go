package lint

import (
	"fmt"
	"path"
	"strings"
)

// floors orders the packages that hold a node's data, each with the packages inside it.
var floors = map[string]int{
	"node/storage/store":       1,
	"node/storage/ledger":      2,
	"node/records/views":       2,
	"node/records/checkpoints": 3,
	"node/records/delivery":    4,
	"node/records/attachrefs":  4,
	"node/records/verify":      4,
	"node/records/viewmodel":   5,
	"node/records/inbox":       6,
	"node/records/engine":      7,
	"node/machine/recovery":    8,
	"node/app/daemon":          9,
}

// Floors finds imports among those packages that don't point to a lower floor. Tests may
// use an engine to fill a store.
func Floors(t *Tree) []Finding {
	var found []Finding
	for f := range t.Go {
		from := onFloor(f.Dir())
		if from == "" || strings.HasSuffix(f.Path, "_test.go") {
			continue
		}
		for spec, p := range f.imports {
			if to := onFloor(strings.TrimPrefix(p, Module+"/")); to != from && floors[to] >= floors[from] {
				found = append(found, f.at(spec, fmt.Sprintf("%s imports %s", from, to), "have the engine pass in what you need"))
			}
		}
	}
	return found
}

// onFloor is the key of floors that a package lies in; empty if there is none.
func onFloor(dir string) string {
	for ; strings.HasPrefix(dir, "node/"); dir = path.Dir(dir) {
		if floors[dir] > 0 {
			return dir
		}
	}
	return ""
}

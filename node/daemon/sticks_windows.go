package daemon

import (
	"github.com/vungxa/vungxa/node/api"
	"github.com/vungxa/vungxa/node/internal/volumes"
)

// removable returns the drives that are plugged in from outside.
func removable() (all []api.StickPlace) {
	for _, root := range volumes.External() {
		if p, ok := stickPlace(root); ok {
			p.Label = root
			all = append(all, p)
		}
	}
	return all
}

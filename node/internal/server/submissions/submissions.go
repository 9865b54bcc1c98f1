// Package submissions is the part of a province that sends finished dossiers to outside authorities.
// Package submit has the rules; this package runs them on the cluster's leader and chooses the adapters.
package submissions

import (
	"github.com/vungxa/vungxa/node/api"
	"github.com/vungxa/vungxa/node/internal/base/loop"
	"github.com/vungxa/vungxa/node/internal/feature/part"
	"github.com/vungxa/vungxa/node/submit"
	"github.com/vungxa/vungxa/node/submit/dvcqg"
	"github.com/vungxa/vungxa/sync/hub"
)

// Adapters returns the authorities that this program can submit to.
func Adapters() submit.Adapters { return submit.Adapters{dvcqg.Adapter()} }

// Part returns what submissions add to a province.
func Part(sender *submit.Sender) part.Part {
	return part.Part{
		Name:  "submissions",
		API:   func(cfg *api.Config) { cfg.Sender = sender },
		Loops: []loop.Loop{sender.Loop()},
		Items: []part.Item{{Kind: submit.Kind, Apply: func(_ hub.Item, store func() error) error {
			defer sender.Reconfigured()
			return store()
		}}},
	}
}

package portalapi

import (
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/dossiers/submit"
	"github.com/vungxa/vungxa/sync/hub"
)

// SenderPart runs a province's sender, and shares its settings among the members.
func SenderPart(sender *submit.Sender) part.Part {
	return part.Part{
		Name:  "submissions",
		Loops: []loop.Loop{sender.Loop()},
		Items: []part.Item{{Kind: submit.Kind, Apply: func(_ hub.Item, store func() error) error {
			defer sender.Reconfigured()
			return store()
		}}},
	}
}

package submit

import (
	"github.com/vungxa/vungxa/node/internal/base/loop"
	"github.com/vungxa/vungxa/node/internal/feature/part"
	"github.com/vungxa/vungxa/node/submit"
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

package daemon

import (
	"github.com/vungxa/vungxa/node/internal/feature/part"
	"github.com/vungxa/vungxa/node/internal/people/duplicates"
	"github.com/vungxa/vungxa/node/internal/people/duplicates/review"
	"github.com/vungxa/vungxa/sync/identity"
)

// duplicates returns the index of the records that are one person. On a server it is nil, which knows of no merges.
func (d *Daemon) duplicates() *duplicates.Index {
	if d.merges == nil && d.self.Claims.Role != identity.RoleHub {
		d.merges = duplicates.New(d.engine, d.Pack)
	}
	return d.merges
}

func (d *Daemon) duplicatesPart() part.Part {
	return review.New(review.Config{Engine: d.engine, Pack: d.Pack, Index: d.duplicates()}).Part()
}

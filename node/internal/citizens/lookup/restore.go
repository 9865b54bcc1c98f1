package lookup

import (
	"context"

	"github.com/vungxa/vungxa/node/engine"
)

// A province that has gone back in time gets a newer address back from its offices, but not its own record of it.

// Explains reports whether a commune's copy has the province's address.
func (p *Province) Explains(record engine.Placed) (bool, error) {
	records, err := p.records()
	return addresses.Address.Get(record.Values) == addresses.Address.Get(records[p.Scope].Values), err
}

// Adopt makes the address in some communes' copies the province's own.
func (p *Province) Adopt(ctx context.Context, by string, copies []engine.Placed) error {
	return p.Set(ctx, by, addresses.Address.Get(copies[0].Values))
}

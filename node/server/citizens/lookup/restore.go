package lookup

import (
	"context"

	"github.com/vungxa/vungxa/node/records/engine"
)

// A province that has gone back in time gets a newer address back from its offices, but not its own record of it.

// Explains reports whether a commune's copy has the province's address, and its switch for hamlets' phones.
func (p *Province) Explains(record engine.Placed) (bool, error) {
	records, err := p.records()
	return agree(record.Values, records[p.Scope].Values), err
}

// Adopt makes what some communes' copies say the province's own.
func (p *Province) Adopt(ctx context.Context, by string, copies []engine.Placed) error {
	if err := p.Set(ctx, by, addresses.Address.Get(copies[0].Values)); err != nil {
		return err
	}
	return p.SetPhones(ctx, by, addresses.Phones.Get(copies[0].Values))
}

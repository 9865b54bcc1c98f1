package reception

import (
	"cmp"
	"crypto/rand"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/office/dossiers/slips"
	"github.com/vungxa/vungxa/node/office/dossiers/slips/slipcode"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// formsWithLookup are the slips after which a citizen waits for a result.
var formsWithLookup = []string{"receipt", "missing", "apology"}

// addLookup puts the province's public address and the dossier's code on a slip, unless the province has no address.
// A slip without a code gets that of the dossier's earlier slips, or a new one.
func (d *Desk) addLookup(c *schema.Collection, v *engine.View, s *slips.Slip) error {
	if !slices.Contains(formsWithLookup, s.Form) || !slipcode.Answerable(c, v) {
		return nil
	}
	err := d.Engine.EachRecord(slipcode.AddressCollection, func(_ crdt.RecordID, _ int64, values map[string]any) error {
		s.LookupAddress = slipcode.Addresses.Address.Get(values)
		return nil
	})
	if err != nil || s.LookupAddress == "" {
		return err
	}
	for _, earlier := range Printed(c, v) {
		s.LookupCode = cmp.Or(s.LookupCode, earlier.LookupCode)
	}
	if s.LookupCode == "" {
		code, err := slipcode.New(cmp.Or(d.Rand, rand.Reader))
		s.LookupCode = string(code)
		return err
	}
	return nil
}

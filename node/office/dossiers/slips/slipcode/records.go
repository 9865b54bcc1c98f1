package slipcode

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

// The collections of the feature, and the name under which it writes them.
const (
	Dossiers          = "dossiers"
	Collection        = "lookup_codes"
	AddressCollection = "lookup_address"
	Keeper            = "lookup"
)

var codes = fields.Declare[struct {
	fields.Collection
	Dossier fields.Text `field:"HoSo"`
}](Collection, Keeper)

// Addresses has the address of the public side: one record at the province, and a copy for each commune.
var Addresses = fields.Declare[struct {
	fields.Collection
	Address   fields.Text `field:"DiaChi"`        // empty once the province has ended look-ups
	Confirmed fields.Text `field:"DaNhan"`        // the address that the office now prints
	Phones    fields.Flag `field:"DienThoaiThon"` // whether the public side takes forms from hamlets' phones
}](AddressCollection, Keeper)

// AddressKey names the one record of [Addresses] in each scope.
const AddressKey = "address"

// PhonePath is the folder of the public side that serves hamlets' phones.
const PhonePath = "/thon/"

// PhoneAddress returns the address that an office prints on a hamlet's slip, or "" if its province serves no phones.
func PhoneAddress(office fields.Records) (string, error) {
	on, err := Addresses.Where(office, func(record engine.Placed) bool {
		return Addresses.Phones.Get(record.Values) && Addresses.Address.Has(record.Values)
	})
	if len(on) == 0 {
		return "", err
	}
	return Addresses.Address.Get(on[0].Values) + PhonePath, err
}

// Register returns the change that makes a code lead to a dossier, or none if it does so already.
func Register(ctx context.Context, records downlink.Getter, code Code, dossier *engine.View) ([]engine.Change, error) {
	id, found, err := dossierID(ctx, records, dossier.Scope, code)
	if err != nil || found && id == dossier.ID {
		return nil, err
	}
	return []engine.Change{codes.Put(string(code), codes.Dossier.Set(dossier.ID.String()))}, nil
}

// Find returns the dossier that has a code, in one of some communes. It returns nil if there is none, or if the dossier
// isn't [Answerable]. It also does if two communes claim the code, since one of them has then copied it from a slip.
func Find(
	ctx context.Context, records downlink.Getter, pack *schema.Pack, scopes []crdt.Scope, code Code,
) (*engine.View, error) {
	c, hasDossiers := pack.Collection(Dossiers)
	if !hasDossiers {
		return nil, nil
	}
	var claimed *engine.View
	for _, scope := range scopes {
		id, found, err := dossierID(ctx, records, scope, code)
		if err != nil {
			return nil, err
		}
		if !found {
			continue
		}
		dossier, err := get(ctx, records, Dossiers, id)
		if err != nil {
			return nil, err
		}
		// Without the test of the scope, one commune's machine could publish another's dossiers.
		if dossier == nil || dossier.Scope != scope || !Answerable(c, dossier) {
			continue
		}
		if claimed != nil {
			return nil, nil
		}
		claimed = dossier
	}
	return claimed, nil
}

// Answerable reports whether a record may be looked up: it is a dossier, it is neither deleted nor restricted, and its
// slips haven't been erased.
func Answerable(c *schema.Collection, v *engine.View) bool {
	slips, hasSlips := c.Kept(schema.KeeperSlips)
	return c.ID == Dossiers && hasSlips && !v.Edited && !v.Locked && !c.IsSecret(v.Values) &&
		!slices.Contains(v.Erased, slips.Name)
}

func dossierID(
	ctx context.Context, records downlink.Getter, scope crdt.Scope, code Code,
) (id crdt.RecordID, found bool, err error) {
	record, err := get(ctx, records, Collection, codes.IDOf(scope, string(code)))
	if record == nil {
		return id, false, err
	}
	id, malformed := crdt.ParseRecordID(codes.Dossier.Get(record.Values))
	return id, malformed == nil, nil
}

// get returns nil for a record that doesn't exist.
func get(ctx context.Context, records downlink.Getter, collection string, id crdt.RecordID) (*engine.View, error) {
	v, err := records.Get(ctx, collection, id)
	if node.CodeOf(err) == node.NotFound {
		return nil, nil
	}
	return v, err
}

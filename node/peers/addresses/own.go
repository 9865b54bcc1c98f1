package addresses

import (
	"encoding/json"
	"net"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/system/ports"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/storage/datadir"
)

// The local item with the announcement that this server has made last.
const (
	itemKind = "province"
	itemName = "announcement"
)

// maxAddresses bounds how long an office without a connection spends on one round of calls.
const maxAddresses = 4

// Engine is what a server needs of its engine.
type Engine interface {
	fields.Records
	Local(kind, name string) ([]byte, error)
	StoreLocal(kind, name string, value []byte) error
}

// Own keeps the public addresses of this server.
type Own struct {
	Self       *datadir.Self
	Unfiltered Engine
	Now        func() time.Time
}

type announcement struct {
	Addresses []string `json:"addresses"`
	AtMS      int64    `json:"at_ms"` // identifies it, and is greater than that of any earlier one
}

// newest returns the latest announcement, which is zero if there is none. A server that was restored from a backup
// gets a later one back from its offices, as records.
func (o Own) newest() (a announcement, err error) {
	if a, err = o.stored(); err != nil {
		return a, err
	}
	copies, err := copiesOf(o.Unfiltered, o.Self.Claims.Device.String())
	if len(copies) > 0 && announcements.AtMS.Get(copies[0].Values) > a.AtMS {
		a = announcement{addressesIn(copies[0]), announcements.AtMS.Get(copies[0].Values)}
	}
	return a, err
}

// stored returns the announcement that was last set on this server.
func (o Own) stored() (a announcement, err error) {
	stored, err := o.Unfiltered.Local(itemKind, itemName)
	if err == nil && len(stored) > 0 {
		err = json.Unmarshal(stored, &a)
	}
	return a, err
}

// Repeats reports whether a commune's copy of an announcement has the addresses that were last set on this server.
func (o Own) Repeats(record engine.Placed) (bool, error) {
	a, err := o.stored()
	isOwn := announcements.Server.Get(record.Values) == o.Self.Claims.Device.String()
	return isOwn && slices.Equal(a.Addresses, addressesIn(record)), err
}

// List returns the addresses, or none if nobody has set any. The first is the one on invitations.
func (o Own) List() ([]string, error) {
	a, err := o.newest()
	return a.Addresses, err
}

// thinAt returns where offices find the thin link of a server that has a reverse proxy among its addresses, which
// passes no UDP. It is empty for any other server, whose offices know the thin link from joining.
func (o Own) thinAt(addresses []string) (thin []string) {
	_, port, err := net.SplitHostPort(o.Self.Config.Thin)
	if err != nil || !slices.ContainsFunc(addresses, ports.IsWeb) {
		return nil
	}
	for _, address := range addresses {
		if ports.IsWeb(address) {
			address = net.JoinHostPort(ports.HostOf(address), port)
		}
		if !slices.Contains(thin, address) {
			thin = append(thin, address)
		}
	}
	return thin
}

// Parse returns the distinct addresses that a person has typed. A bare host gets the port that the server listens on.
func (o Own) Parse(typed ...string) (addresses []string, err error) {
	for _, text := range typed {
		address, err := ports.ParsePublic(text, ports.Number(o.Self.Config.Sync))
		if err != nil {
			return nil, err
		}
		if !slices.Contains(addresses, address) {
			addresses = append(addresses, address)
		}
	}
	if len(addresses) == 0 || len(addresses) > maxAddresses {
		return nil, node.Errorf(node.Invalid, "Hãy nêu từ 1 đến %d địa chỉ.", "give from 1 to %d addresses",
			maxAddresses)
	}
	return addresses, nil
}

// Set makes a new announcement of parsed addresses, unless they are the current ones. [Server.Publish] sends it.
func (o Own) Set(addresses []string) error {
	before, err := o.newest()
	if err != nil || slices.Equal(before.Addresses, addresses) {
		return err
	}
	// Whole seconds, since that is what a record's time holds.
	encoded, err := json.Marshal(announcement{addresses, max(o.Now().Unix()*1000, before.AtMS+1000)})
	if err != nil {
		return err
	}
	return o.Unfiltered.StoreLocal(itemKind, itemName, encoded)
}

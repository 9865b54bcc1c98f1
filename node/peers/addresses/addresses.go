// Package addresses lets a province's server move, by announcing to its offices where it can be reached.
//
// An announcement is an ordinary record of the province, with a copy for each commune (see package downlink). So it is
// signed by the server's key, travels by any carrier, including a USB drive, and comes back after a restore on either
// side. Announcements are never changed or removed, which is how an office keeps the old addresses beside the new.
//
// An office confirms two things in its copy: that it has learned the addresses, and that it has connected at one of
// them. An older program confirms neither, and goes on calling the address in its node.json.
//
// Each member of a province announces its own addresses. The centre's members announce theirs to the provinces'
// uplinks in the same way.
package addresses

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
)

// Collection is that of the announcements.
const Collection = "server_addresses"

var announcements = fields.Declare[struct {
	fields.Collection
	Server    fields.Text   `field:"MayChu"`
	AtMS      fields.Number `field:"Luc"`
	Addresses fields.Text   `field:"DiaChi"` // separated by spaces
	Learned   fields.Flag   `field:"DaNhan"`
	Reached   fields.Flag   `field:"DaNoi"`
	Thin      fields.Text   `field:"DiaChiUDP"` // apart from Addresses, which 1.3.0 would call by TCP
}](Collection, "addresses")

// kept is how many of a server's announcements an office still tries. Each dead address delays a call.
const kept = 3

// copiesOf returns the copies of a server's announcements, the newest first. It leaves out what an office's machine has
// written, which the server would otherwise take for its own and send to all communes.
func copiesOf(records fields.Records, server string) ([]engine.Placed, error) {
	copies, err := announcements.Where(records, func(record engine.Placed) bool {
		return announcements.Server.Get(record.Values) == server
	})
	slices.SortFunc(copies, func(a, b engine.Placed) int {
		return cmp.Compare(announcements.AtMS.Get(b.Values), announcements.AtMS.Get(a.Values))
	})
	return copies, err
}

func addressesIn(record engine.Placed) []string {
	return strings.Fields(announcements.Addresses.Get(record.Values))
}

// Announced returns the addresses of a server's latest announcements to this office, the newest announcement first.
func Announced(records fields.Records, server crdt.Device) (all [][]string, err error) {
	copies, err := copiesOf(records, server.String())
	for _, record := range copies[:min(len(copies), kept)] {
		all = append(all, addressesIn(record))
	}
	return all, err
}

// AnnouncedThin returns the thin link's addresses in a server's newest announcement to this office.
func AnnouncedThin(records fields.Records, server crdt.Device) ([]string, error) {
	copies, err := copiesOf(records, server.String())
	if len(copies) == 0 {
		return nil, err
	}
	return strings.Fields(announcements.Thin.Get(copies[0].Values)), err
}

// Office confirms announcements to the province.
type Office struct {
	Engine interface {
		fields.Records
		fields.Saver
	}
	// Servers returns the servers that this machine calls itself, each with the address at which it last got through,
	// or "". A machine that syncs only with its office has none, and confirms nothing.
	Servers func() (map[string]string, error)
	// Reaches tries whether a server answers at one of some addresses.
	Reaches func(ctx context.Context, server string, addresses []string) bool
	// Connected wakes the loop when a server has been reached.
	Connected <-chan struct{}
}

// Part returns what announcements add to an office. The loop has a timer too, because a new member's announcement can
// arrive before the office knows that member, and learning of one neither changes a record nor makes a connection.
func (o Office) Part() part.Part {
	return part.Part{Name: "addresses", Loops: []loop.Loop{{
		Name: "addresses.confirm", Run: o.Confirm, Watch: []string{Collection}, Wake: o.Connected, Every: time.Minute,
	}}}
}

// Confirm writes in each server's newest announcement what this machine knows and hasn't been confirmed yet.
func (o Office) Confirm(ctx context.Context) error {
	servers, err := o.Servers()
	if err != nil {
		return err
	}
	for server, inUse := range servers {
		copies, err := copiesOf(o.Engine, server)
		if err == nil && len(copies) > 0 {
			err = o.confirm(ctx, copies[0], inUse)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// confirm tries new addresses once, because a connection to the old one may last until that is given up, which would be
// too late for the province to hear that the new ones don't work.
func (o Office) confirm(ctx context.Context, record engine.Placed, inUse string) error {
	set := func(flag fields.Flag) error {
		if flag.Get(record.Values) {
			return nil
		}
		return announcements.Save(ctx, o.Engine, "", announcements.Update(record.ID, flag.Set(true)))
	}
	if err := set(announcements.Learned); err != nil {
		return err
	}
	isNew, addresses := !announcements.Learned.Get(record.Values), addressesIn(record)
	server := announcements.Server.Get(record.Values)
	if slices.Contains(addresses, inUse) || isNew && o.Reaches(ctx, server, addresses) {
		return set(announcements.Reached)
	}
	return nil
}

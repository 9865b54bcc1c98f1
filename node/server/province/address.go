package province

import (
	"net"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/node/base/system/ports"
	"github.com/vungxa/vungxa/node/peers/addresses"
	"github.com/vungxa/vungxa/node/peers/joining/invitations"
)

// This file derives what invitations and answers say from the server's public addresses.

func (d *Desk) own() addresses.Own {
	return addresses.Own{Self: d.cfg.Self, Unfiltered: d.cfg.Unfiltered, Now: d.cfg.Now}
}

// publicAddresses returns at least one address. Without announced ones, the host is the one that an earlier release
// has stored, or else the one in the roster, or else the machine's own.
func (d *Desk) publicAddresses() []string {
	if announced, err := d.own().List(); err == nil && len(announced) > 0 {
		return announced
	}
	host := ports.OwnHost(d.cfg.Self.Config.Join)
	if stored, err := d.cfg.Unfiltered.Local(kindProvince, nameHost); err == nil && len(stored) > 0 {
		host = string(stored)
	} else if address, listed := d.cfg.Cluster.OwnAddress(); listed {
		host = ports.HostOf(address)
	}
	return []string{withPortOf(host, d.cfg.Self.Config.Sync)}
}

// withPortOf returns a host with the port of an address that this server listens on, or "" if that has none.
func withPortOf(host, listen string) string {
	if _, port, err := net.SplitHostPort(listen); err == nil {
		return net.JoinHostPort(host, port)
	}
	return ""
}

// isTranslated reports whether an address has another port than the one that this server listens on.
func (d *Desk) isTranslated(address string) bool {
	return address != withPortOf(ports.HostOf(address), d.cfg.Self.Config.Sync)
}

// isWebOnly reports whether offices are told only of reverse proxies.
func (d *Desk) isWebOnly() bool {
	return !slices.ContainsFunc(d.publicAddresses(), func(address string) bool { return !ports.IsWeb(address) })
}

// host returns the first public address as a person would type it.
func (d *Desk) host() string {
	address := d.publicAddresses()[0]
	if d.isTranslated(address) {
		return address
	}
	return ports.HostOf(address)
}

// SetHost makes an address the first public one. A new address replaces the others. Empty keeps the current one.
// The bare name of a reverse proxy in use means that proxy, or else offices would be sent to a port that is closed.
func (d *Desk) SetHost(typed string) error {
	if typed == "" || typed == d.host() {
		return nil
	}
	chosen, err := d.own().Parse(typed)
	if err != nil {
		return err
	}
	current := d.publicAddresses()
	i := slices.Index(current, chosen[0])
	if i < 0 {
		i = slices.IndexFunc(current, func(address string) bool {
			return ports.IsWeb(address) && strings.EqualFold(ports.HostOf(address), strings.TrimSpace(typed))
		})
	}
	if i >= 0 {
		chosen = slices.Concat(current[i:i+1], current[:i], current[i+1:])
	}
	return d.own().Set(chosen)
}

// JoinAddress returns the address on a letter of invitation. The usual port is left out.
func (d *Desk) JoinAddress() string {
	address := d.publicAddresses()[0]
	if ports.IsWeb(address) {
		return address
	}
	host := ports.HostOf(address)
	port := ports.Number(d.cfg.Self.Config.Join)
	if d.isTranslated(address) {
		port = ports.Number(address) + 1
	}
	if port == 0 || port == ports.ProvinceJoin {
		return host
	}
	return net.JoinHostPort(host, strconv.Itoa(port))
}

// SyncAddress returns the host and port at which offices and members sync with this server directly.
func (d *Desk) SyncAddress() string {
	all := d.publicAddresses()
	if i := slices.IndexFunc(all, func(address string) bool { return !ports.IsWeb(address) }); i >= 0 {
		return all[i]
	}
	return withPortOf(ports.HostOf(all[0]), d.cfg.Self.Config.Sync)
}

// peers returns what a new office dials first. It learns of the other members when it syncs.
func (d *Desk) peers() []invitations.Peer {
	self := d.cfg.Self
	peer := invitations.Peer{Device: self.Claims.Device.String(), Address: d.SyncAddress()}
	if d.isWebOnly() { // Its announcement names the thin link. 1.3.0 would spend minutes on a closed UDP port.
		return []invitations.Peer{peer}
	}
	peer.Thin = withPortOf(ports.HostOf(peer.Address), self.Config.Thin)
	if peer.Thin != "" && d.isTranslated(peer.Address) {
		peer.Thin = peer.Address
	}
	return []invitations.Peer{peer}
}

package daemon

import (
	"context"

	"github.com/vungxa/vungxa/node/internal/machine/usbdrive"
)

// StickOrder is what the command line asks a node to do with a USB drive.
type StickOrder usbdrive.Request

// OwnDisk warns that a path isn't on a USB drive but on the node's own disk.
var OwnDisk = usbdrive.OwnDisk

// Sticks returns the USB drives that are plugged in, and the devices that they can be written for.
func (d *Daemon) Sticks() (usbdrive.StickPlaces, error) { return d.usb.Sticks() }

// InspectStick lists what lies on a USB drive, and changes nothing.
func (d *Daemon) InspectStick(ctx context.Context, path string) (usbdrive.StickContents, error) {
	return d.usb.InspectStick(ctx, path)
}

// SwapStick imports what a USB drive has for this node, and exports what the recipients lack.
func (d *Daemon) SwapStick(ctx context.Context, o usbdrive.StickOrder) (usbdrive.StickSwapped, error) {
	return d.usb.SwapStick(ctx, o)
}

// ExportStick writes to a USB drive what the recipients lack, for `vungxa bundle export`.
func (d *Daemon) ExportStick(ctx context.Context, o StickOrder) (usbdrive.StickSwapped, error) {
	return d.usb.Export(ctx, usbdrive.Request(o))
}

// ImportStick imports what a USB drive has for this node, for `vungxa bundle import`.
func (d *Daemon) ImportStick(ctx context.Context, o StickOrder) (usbdrive.StickSwapped, error) {
	return d.usb.Import(ctx, usbdrive.Request(o))
}

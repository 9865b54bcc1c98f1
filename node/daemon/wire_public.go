package daemon

import "github.com/vungxa/vungxa/node/internal/public"

// This file wires the side of a province that citizens see.

// publicMounts lists everything that answers on the public port.
func (d *Daemon) publicMounts() []public.Mount {
	return []public.Mount{}
}

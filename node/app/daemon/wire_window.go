package daemon

import (
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/machine/windowstatus"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/sync/identity"
)

func (d *Daemon) windowPart() part.Part {
	if d.opts.Window == nil {
		return part.Part{Name: "window"}
	}
	reporter := &windowstatus.Reporter{
		Window: d.opts.Window, Device: d.self.Claims.Device, Store: d.store, Unfiltered: d.engine,
		Scopes: d.self.Config.Scopes, Files: d.attachments,
		IsMain:    func() bool { return d.self.Claims.Role == identity.RoleBox && d.revocation.RevokedAtMS() == 0 },
		Calendar:  (&reception.Desk{Engine: d.engine, Pack: d.Pack, Now: d.opts.Now}).Calendar,
		Protected: d.Protected, Now: d.opts.Now,
	}
	if !reporter.IsMain() {
		d.files.Sent = reporter.Fetched
	}
	return reporter.Part()
}

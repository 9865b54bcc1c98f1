package daemon

import (
	"github.com/vungxa/vungxa/node/auth"
	"github.com/vungxa/vungxa/node/internal/feature/part"
	"github.com/vungxa/vungxa/node/internal/machine/passwords"
)

// passwordsPart lets an office's machines share the officers' passwords. List it after protectionPart.
func (d *Daemon) passwordsPart() part.Part {
	d.passwords = passwords.New(passwords.Config{
		Self: d.self, Engine: d.engine, Pack: d.pack, Notices: d.noticeBoard(), Audit: d.acts().Note,
		Auth:     func() *auth.Auth { return d.signIn.Auth },
		KeyFile:  func() passwords.KeyFile { return d.protector },
		Shares:   d.officeSheet.Shares,
		IsMarked: d.vault.IsMarked, Now: d.opts.Now, Clock: d.opts.clock, Rand: d.opts.Rand,
	})
	return d.passwords.Part()
}

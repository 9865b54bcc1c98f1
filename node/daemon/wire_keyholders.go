package daemon

import (
	"context"

	"github.com/vungxa/vungxa/node/internal/machine/keyholders"
	"github.com/vungxa/vungxa/node/internal/machine/protection"
	"github.com/vungxa/vungxa/node/officers"
)

// keyHolders returns what knows who unlocks the office's machines. It needs protectionPart.
func (d *Daemon) keyHolders() *keyholders.Service {
	return keyholders.New(keyholders.Config{
		Self: d.self, Engine: d.engine, Pack: d.pack, Passwords: d.protector.Passwords,
		Changed:   d.protector.KeysOpened(),
		Officers:  func() ([]officers.Officer, error) { return d.signIn.Office.List() },
		HasShared: func(officer string) bool { return d.passwords != nil && d.passwords.HasPassword(officer) },
	})
}

func (d *Daemon) checkKeyHolders(ctx context.Context) ([]protection.ChecklistItem, error) {
	return d.keyHolders().Checklist(ctx)
}

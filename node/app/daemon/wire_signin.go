package daemon

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/notices"
	"github.com/vungxa/vungxa/node/machine/accounts/cmdguard"
	"github.com/vungxa/vungxa/node/machine/accounts/passwords"
	"github.com/vungxa/vungxa/node/machine/accounts/signin"
	"github.com/vungxa/vungxa/node/machine/accounts/tokens"
	"github.com/vungxa/vungxa/node/machine/keys/protection"
	"github.com/vungxa/vungxa/node/peers/checkpointsync"
	"github.com/vungxa/vungxa/node/storage/keyring"
)

// This file wires notices and the guard on commands.

// noticeBoard returns the node's notices. It works on a node of which only the store is open.
func (d *Daemon) noticeBoard() *notices.Board {
	if d.notices == nil {
		d.notices = notices.New(notices.Config{
			Env: d.env(), Store: d.store, OrLater: d.orLater,
			IsLeader: func(officer string) bool { return d.signIn.IsLeader(officer) },
		})
	}
	return d.notices
}

// accounts returns a running node's accounts, which exist once the part for signing in is open.
func (d *Daemon) accounts() *auth.Auth { return d.signIn.Auth }

func (d *Daemon) newGuard(accounts func() *auth.Auth, book *tokens.Book) *cmdguard.Guard {
	return cmdguard.New(cmdguard.Config{
		Auth: accounts, Pack: d.pack, Tokens: book, Revoked: func() error { return checkpointsync.CheckRevoked(d.store) },
		IsRecoveryCode: func(typed string) bool { return IsRecoveryCode(d.dir, typed) },
		IsOfficeCode:   func(typed string) bool { return protection.IsOfficeCode(d.dir, typed) },
		NoSheet: func() bool {
			request, _ := keyring.OfficeRequest(d.dir) // The node has opened that file.
			return request != "" || d.officeSheet != nil && d.officeSheet.Shares() && !d.officeSheet.IsMain()
		},
		Record: d.auditor().RecordAdmission, Notify: d.noticeBoard().Post, NotifyLater: d.notifyLater,
		Machine: d.self.Claims.Name, Now: d.opts.clock.Steady, Rand: d.opts.Rand,
	})
}

// IsRecoveryCode reports whether a text is the code on the recovery sheet of the node in a directory.
func IsRecoveryCode(dir, typed string) bool { return protection.IsRecoveryCode(dir, typed) }

// NeedsRecoveryCode reports whether a node has a recovery sheet, which stands in for the passwords in a store that
// can't be opened.
func NeedsRecoveryCode(dir string) bool {
	slots, err := keyring.Read(dir)
	return err == nil && slots.HasSheet() && !slots.Has(keyring.Beside)
}

func (d *Daemon) newRunningGuard() *cmdguard.Guard {
	d.guard = d.newGuard(d.accounts, d.newTokens().Tokens)
	return d.guard
}

// announceToken tells the leaders of a token for commands, also when it is made on a node at rest.
func (d *Daemon) announceToken(ctx context.Context, t tokens.Token) error {
	return d.newGuard(nil, nil).AnnounceToken(ctx, t)
}

// announceBackup tells the leaders of a backup that is asked for on the page.
func (d *Daemon) announceBackup(ctx context.Context, officer string) error {
	return d.newGuard(d.accounts, nil).AnnounceBackup(ctx, officer)
}

// makerDisabled reports whether the officer who made an API token has left. Only a running node can report true.
func (d *Daemon) makerDisabled(t tokens.Token) (bool, error) {
	if d.signIn == nil || d.signIn.Office == nil {
		return false, nil
	}
	return d.signIn.MakerDisabled(t)
}

// Protected reports whether a running node enforces the rules of a protected machine.
func (d *Daemon) Protected() bool { return d.signIn.Protected() }

// AdmitAtRest checks the credentials of a command that has opened the node itself. Once the command is admitted, the
// audit log names its operator.
func (d *Daemon) AdmitAtRest(ctx context.Context, r cmdguard.Request) (cmdguard.Admission, error) {
	if !cmdguard.IsGuarded(r.Job) {
		return cmdguard.Admission{}, nil
	}
	if d.pack == nil {
		if err := d.loadPack(); err != nil {
			return cmdguard.Admission{}, err
		}
	}
	accounts, err := signin.AtRest(d.self, d.store, d.pack, d.opts.Now, d.opts.Rand)
	if err == nil {
		err = passwords.AtRest(accounts, d.store)
	}
	if err != nil {
		return cmdguard.Admission{}, err
	}
	accounts.Clock = d.opts.clock
	book := &tokens.Book{Store: d.store, Now: d.opts.Now, Clock: d.opts.clock}
	book.MakerDisabled = func(t tokens.Token) (bool, error) {
		isMaker := func(o auth.Officer) bool { return o.ID == t.ByID }
		return t.ByID != "" && !slices.ContainsFunc(accounts.Officers(), isMaker), nil
	}
	admission, err := d.newGuard(func() *auth.Auth { return accounts }, book).Admit(ctx, r)
	d.operator = admission.Operator
	return admission, err
}

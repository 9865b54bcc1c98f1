package daemon

import (
	"context"
	"crypto/ed25519"
	"errors"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/auth/officers"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/machine/accounts/readers"
	"github.com/vungxa/vungxa/node/machine/keys/boxkey"
	"github.com/vungxa/vungxa/node/machine/keys/protection"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/sync/identity"
)

// checklist lists what other features add to the checklist for real data, after the items about the keys.
func (d *Daemon) checklist() []protection.Check {
	checks := []protection.Check{
		d.checkBoxKey, d.signIn.Checklist, d.checkKeyHolders, d.dailyBackups().Checklist, d.vault.Checklist,
		d.signIn.StaffChecklist,
	}
	if d.kind() == route.Province {
		checks = append(checks, d.newReaders().Checklist)
	}
	return checks
}

func (d *Daemon) newReaders() *readers.Service {
	return &readers.Service{
		Env: d.env(), Office: func() *officers.Office { return d.signIn.Office }, Notify: d.noticeBoard().Post,
	}
}

// newProtection turns a node into a protected one, and serves the checklist for real data. List it after newSignIn.
func (d *Daemon) newProtection() *protection.Service {
	cfg := protection.Config{
		Env: d.env(), Dir: d.dir, Self: d.self, Key: d.ring.Secret(), LoadedPack: d.pack,
		Changed: d.engine.Changed, AuditLog: d.acts(),
		Auth:          d.accounts,
		Administrator: d.administrator, Convert: d.convertRunning, ConvertError: d.opts.convertError,
		Checks: d.checklist(), Office: d.officeSheet, Collided: d.signIn.Collided, Candidate: d.candidate,
		Shown: func(ready bool, open trouble.Items) { d.heartbeats.NoteReady(ready, open) },
	}
	if d.desk != nil && !d.isCentre() {
		cfg.Province = &protection.Province{
			Revoked: func(c identity.Claims) bool { return d.checkpoints.RevokedAtMS(c) != 0 },
			OpenKey: func(passphrase string) (ed25519.PrivateKey, error) { return d.desk.OpenKey("", passphrase) },
		}
	}
	d.protector = protection.New(cfg)
	return d.protector
}

// lacksProtection reports whether this machine holds real data without being protected.
func (d *Daemon) lacksProtection() bool {
	return !d.self.Config.Protected && !d.self.Config.IsPractice()
}

// candidate describes this machine for the conditions of protecting it. The parts for signing in must be open.
func (d *Daemon) candidate() protection.Candidate {
	c := protection.Candidate{
		Config: d.self.Config, Unattended: d.unattended(), HasKey: protection.StartsWithKey(d.ring, d.opts.Secrets),
		Officers: d.signIn.Auth.Officers(),
	}
	if d.passwords != nil {
		c.Slip = d.passwords.SlipOnceProtected
	}
	return c
}

// administrator returns the administrator with a handle, or the first one for "".
func (d *Daemon) administrator(ctx context.Context, handle string) (auth.Officer, error) {
	who, err := d.signIn.Office.Console(ctx, handle)
	if err == nil && !slices.Contains(d.Pack().Rights(who.Roles), schema.Manage) {
		err = node.Errorf(node.Forbidden, "Cán bộ này không phải người quản trị.",
			"this officer isn't an administrator")
	}
	return auth.Officer{ID: who.ID, Name: who.Name, Roles: who.Roles}, err
}

// keepKey lets a protected node open again without a person: after Reopen, and in the program that an update starts.
func (d *Daemon) keepKey() error {
	if !d.self.Config.Protected {
		return nil
	}
	d.opts.unlockedBy = []keyring.Secret{d.ring.Secret()}
	if d.opts.HandOver == nil {
		return nil
	}
	return d.opts.HandOver(d.ring.Secret())
}

// checkReopens returns an error unless the program that an update starts will be able to open the store.
func (d *Daemon) checkReopens() error {
	if d.self.Config.Protected && d.opts.HandOver != nil {
		return nil
	}
	ofBox, _ := boxkey.At(d.dir).Secrets() // If it is out of reach, Open says what is missing.
	_, err := keyring.Open(d.dir, d.opts.Rand, slices.Concat(d.opts.Secrets, ofBox)...)
	return err
}

// convertRunning makes a running node a protected one while it reopens. Its successor reports a failure on the page.
func (d *Daemon) convertRunning(ctx context.Context, c protection.Conversion) error {
	return d.reload(ctx, func(dir string) error {
		d.opts.convertError = convert(context.Background(), dir, d.opts, c)
		if d.opts.convertError != nil {
			d.opts.Log.Error("the node can't be protected", "error", d.opts.convertError)
		}
		d.opts.unlockedBy = append(slices.Clone(d.opts.unlockedBy), c.Sheet, keyring.TypedPassword(c.Password))
		return nil
	})
}

func convert(ctx context.Context, dir string, opts Options, c protection.Conversion) error {
	d := unopened(dir, opts)
	if _, err := d.open(d.lock, d.openKeys, d.readSelf); err != nil {
		return err
	}
	return errors.Join(protection.Convert(ctx, d.careNode(), c), d.Close())
}

// SettleProtection finishes or undoes the interrupted conversion of a stopped node, and reports whether it is protected.
func SettleProtection(dir string, opts Options) (isProtected bool, err error) {
	opts.protects = true
	d := unopened(dir, opts)
	if _, err := d.open(d.lock, d.openKeys, d.readSelf); err != nil {
		return false, err
	}
	return d.self.Config.Protected, d.Close()
}

// ProtectRequest says what will open a node once it is protected.
type ProtectRequest struct {
	// Sheet is the code on the recovery sheet. It may be empty on a PC whose office has a sheet.
	Sheet keyring.Secret
	// Shared makes a main machine's sheet the office's, so that its machines share that and their passwords.
	Shared bool
	// Officer is an administrator's handle, or empty for the first one. Password must be hers, and becomes hers if she
	// has none. It is empty for a node that has no store yet.
	Officer, Password string
	// Credential is the key that systemd will hand to a server, or nil.
	Credential *keyring.Secret
}

// CheckConditions returns an error that names all that a stopped node lacks before it can be protected. officer is as
// in a [ProtectRequest], and getsKey says that the machine will be given a key to start with.
func CheckConditions(ctx context.Context, dir string, opts Options, officer string, getsKey bool) (err error) {
	config, err := datadir.ReadConfig(dir)
	if err != nil {
		return err
	}
	if !protection.HasConditions(config) {
		return datadir.CheckProgram(config.IsPractice())
	}
	d, err := OpenOffice(dir, opts)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, d.Close()) }()
	if err = d.openPart(d.newSignIn().Part()); err == nil && d.kind() == route.Office {
		err = d.openPart(d.newPasswords().Part())
	}
	if err != nil {
		return err
	}
	who, err := d.administrator(ctx, officer)
	if err != nil {
		return err
	}
	c := d.candidate()
	c.HasKey = c.HasKey || getsKey
	// The administrator gets a password as she protects it.
	c.Officers = slices.DeleteFunc(c.Officers, func(o auth.Officer) bool { return o.ID == who.ID })
	return c.Conditions().Err()
}

// Protect makes a stopped node a protected one, with a new data key. It calls started once the password is accepted.
func Protect(ctx context.Context, dir string, opts Options, r ProtectRequest, started func()) (err error) {
	opts.protects = true
	c := protection.Conversion{Sheet: r.Sheet, Password: r.Password, Credential: r.Credential}
	if r.Password != "" {
		d, err := OpenOffice(dir, opts)
		if err != nil {
			return err
		}
		if r.Sheet.Kind == 0 {
			c.Sheet, err = d.officeSheet.Slot(ctx)
		} else {
			c.Shared, err = d.officeSheet.Takes(ctx, r.Shared)
		}
		if err == nil {
			c.Stamp, err = d.confirmAdministrator(ctx, r.Officer, r.Password)
		}
		if err := errors.Join(err, d.Close()); err != nil {
			return err
		}
	}
	started()
	return convert(ctx, dir, opts, c)
}

// confirmAdministrator checks or sets the password of the administrator who protects the node. It returns the
// password's stamp, the digest by which a key slot refers to it.
func (d *Daemon) confirmAdministrator(ctx context.Context, handle, password string) (stamp string, err error) {
	if err := d.openPart(d.newSignIn().Part()); err != nil {
		return "", err
	}
	who, err := d.administrator(ctx, handle)
	if err != nil {
		return "", err
	}
	// On a store that was protected before, a clerk who has edited node.json must not get to choose that password.
	if _, has := d.signIn.Auth.PasswordStamps()[who.ID]; has || d.signIn.Protected() {
		if err = d.signIn.Auth.Confirm(ctx, &auth.Session{Officer: who}, password); err == nil {
			err = d.signIn.Auth.CheckUnlocks(password, who)
		}
	} else {
		err = d.setFirstPassword(ctx, who.ID, password)
	}
	if err == nil {
		err = d.acts().Note(ctx, audit.Act{Kind: audit.Keys, By: who.Name, About: "vungxa protect"})
	}
	return d.signIn.Auth.PasswordStamps()[who.ID], err
}

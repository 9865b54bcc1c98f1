package main

import (
	"crypto/rand"
	"errors"
	"path/filepath"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestRepairOpensBackupsFromBeforeARestoreAsRestoreDoes(t *testing.T) {
	const password, later = "ngô vàng trên nương đá", "mây trắng qua đèo cao"
	p, typed := newTypist(t), unlock{PasswordStdin: true}
	opts, sheet := options(p.console, nil), testkit.Must(keyring.NewSheet(rand.Reader))
	testkit.Must(daemon.Found(t.Context(), p.dir, founding.OfficeRequest{
		Commune: "01290", Officer: "Nông Thị Hoa", Practice: true,
	}, opts))
	protect := daemon.ProtectRequest{Password: password, Sheet: testkit.Must(keyring.SheetSecret(sheet))}
	testkit.Check(t, daemon.Protect(t.Context(), p.dir, opts, protect, func() {}))
	backUp := func(dir string, secret keyring.Secret) string {
		to, opts := filepath.Join(t.TempDir(), "backups"), opts
		opts.Secrets = []keyring.Secret{secret}
		d := testkit.Must(daemon.OpenStore(dir, opts))
		_, err := d.Backup(t.Context(), recovery.BackupOrder{To: to})
		testkit.Check(t, errors.Join(err, d.Close()))
		return to
	}
	earlier, dir := backUp(p.dir, protect.Sheet), p.dir+" 2"
	p.types(password + "\n")
	p.output(restoreCmd{From: earlier, Dir: dir, unlock: typed}.Run(t.Context(), p.console))
	current := backUp(dir, protect.Sheet)
	testkit.Check(t, addSlots(dir, protect.Sheet, []newSlot{{secret: keyring.TypedPassword(later)}}))

	for _, c := range []struct {
		name, from string
		lines      []string
		opens      bool
	}{
		{"the sheet", earlier, []string{sheet}, true},
		{"the password", earlier, []string{password}, true},
		{"a later password, and then the one of that time", earlier, []string{later, password}, true},
		{"only a later password", earlier, []string{later, later}, false},
		{"a later password with a backup since the restore", current, []string{later}, true},
	} {
		p.types(strings.Join(c.lines, "\n") + "\n")
		err := repairCmd{Dir: dir, From: c.from, unlock: typed}.Run(t.Context(), p.console)
		used := strings.Contains(p.output(nil), "More was taken from backup 1.")
		if (err == nil) != c.opens || used != c.opens {
			t.Errorf("%s: got the error %v, and the backup was used: %v", c.name, err, used)
		}
	}
}

func TestRepairSaysWhatBecomesOfALossAndOfTheTokens(t *testing.T) {
	for _, test := range []struct {
		accept, unsettled bool
		want              string
	}{
		{false, true, "no old backup expires"},
		{true, false, "The loss is accepted"},
		{false, true, "run again with --accept-loss"},
	} {
		var out strings.Builder
		done := recovery.Repaired{Emptied: true, Unsettled: test.unsettled}
		repairCmd{AcceptLoss: test.accept}.tell(&console{out: &out, english: true}, done)
		for _, want := range []string{test.want, "removes all tokens"} {
			if !strings.Contains(out.String(), want) {
				t.Errorf("with %+v, the repair doesn't say %q:\n%s", test, want, &out)
			}
		}
	}
}

package recovery_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/storage/backup"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestVerifyBackupsNamesOnlyTheFileThatIsDamaged(t *testing.T) {
	o := newOffice(t)
	o.backUp(0)
	o.backUp(0)
	verify := func(dir string) (findings []recovery.Finding) {
		set := testkit.Must(backup.Open(dir, o.recovery))
		testkit.Must(recovery.VerifyBackups(t.Context(), set, func(f recovery.Finding) error {
			findings = append(findings, f)
			return nil
		}))
		check(t, set.Close())
		return findings
	}
	flipKeyCopy := func(file string) error {
		b := testkit.Must(os.ReadFile(file))
		b[64] ^= 1
		return os.WriteFile(file, b, 0o600)
	}
	for _, c := range []struct {
		file        string
		harm        func(string) error
		place, says string
	}{
		{"000001.backup", flip, "000001 000001.backup", "backup 1 is damaged"},
		{"000001.backup", flipKeyCopy, "000001 000001.backup", "has changed since backup 2 was made"},
		{"set.key", flip, "set.key", "can still be restored"},
		{"set.key", os.Remove, "set.key", "can still be restored"},
	} {
		dir := copyOf(t, o.set)
		check(t, c.harm(filepath.Join(dir, c.file)))
		got := verify(dir)
		if len(got) != 1 || got[0].Place != c.place || !strings.Contains(got[0].What.EN, c.says) {
			t.Errorf("got %+v, want only %q at %s", got, c.says, c.place)
		}
	}

	check(t, flip(filepath.Join(o.set, "set.key")))
	o.backUp(0)
	if got := verify(o.set); len(got) > 0 {
		t.Errorf("another backup doesn't mend set.key: %+v", got)
	}
}

package backups

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestVerifyNamesLostKeyFilesAndItsAdviceMendsThem(t *testing.T) {
	p, bin := newPC(t), t.TempDir()
	dir := p.cfg.Node.Dir
	want := func(findings string) {
		t.Helper()
		var kinds []string
		done := testkit.Must(p.cfg.verify(t.Context(), struct{}{}, func(f any) error {
			kinds = append(kinds, f.(recovery.Finding).Kind)
			return nil
		}))
		equal(t, "the findings", kinds, findings)
		equal(t, "their number", done.Findings, len(kinds))
	}
	want("[]")
	for _, name := range []string{"keys", "keys.copy"} {
		check(t, os.Rename(filepath.Join(dir, name), filepath.Join(bin, name)))
		want("[keys]")
	}
	check(t, os.Rename(filepath.Join(bin, "keys.copy"), filepath.Join(dir, "keys.copy")))
	testkit.Ring(dir) // A start opens the keys.
	want("[]")
}

package main

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/internal/personal/rescue"
	"github.com/vungxa/vungxa/node/internal/testkit"
)

func TestRescueSaysWhatTheArchiveLacks(t *testing.T) {
	defer func(stderr *os.File) { os.Stderr = stderr }(os.Stderr)
	for _, c := range []struct {
		all    bool
		result rescue.Result
		says   string
		fails  bool
	}{
		{true, rescue.Result{Missing: 2}, "Attachments (2) aren't on this machine", true},
		{false, rescue.Result{Missing: 2}, "omitted-files.xlsx", false},
		{true, rescue.Result{Locked: 1}, "marked machine", false},
		{true, rescue.Result{Refunded: 1}, "refunds.xlsx", false},
		{false, rescue.Result{Damaged: 1}, "can't be read", true},
	} {
		path := filepath.Join(t.TempDir(), "stderr")
		os.Stderr = testkit.Must(os.Create(path))
		err := rescueCmd{All: c.all}.report(&console{out: io.Discard, english: true}, c.result)
		testkit.Check(t, os.Stderr.Close())
		said := string(testkit.Must(os.ReadFile(path)))
		if !strings.Contains(said, c.says) || strings.Count(said, "\n") != 1 || errors.Is(err, errDamage) != c.fails {
			t.Errorf("%+v: it says %q and returns %v", c, said, err)
		}
	}
}

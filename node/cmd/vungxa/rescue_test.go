package main

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/privacy/rescue"
	"github.com/vungxa/vungxa/node/testkit"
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
		{true, rescue.Result{Locked: 1}, "marked machine", true},
		{false, rescue.Result{Locked: 1}, "marked machine", true},
		{true, rescue.Result{Restricted: 1}, "add --restricted", false},
		{true, rescue.Result{Lost: 2}, "Attachments (2) whose loss an administrator has accepted", false},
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

func TestRescueAdvisesAnImportOnlyInAnOffice(t *testing.T) {
	for _, server := range []bool{false, true} {
		var said strings.Builder
		testkit.Check(t, rescueCmd{All: true}.report(&console{out: &said, english: true}, rescue.Result{Server: server}))
		testkit.Equal(t, said.String(), strings.Contains(said.String(), "another machine of the office"), !server)
	}
}

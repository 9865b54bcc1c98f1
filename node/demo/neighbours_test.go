package demo

import (
	"crypto/rand"
	"flag"
	"log/slog"
	"path/filepath"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/daemon"
)

var communes = flag.Int("communes", 20, "of the province that is made")

// A province of many communes has each kind of trouble, and none of its offices is there twice.
func TestNeighbours(t *testing.T) {
	dir := t.TempDir()
	now := time.Date(2026, 12, 23, 10, 0, 0, 0, time.UTC)
	o := Order{Seed: 1, Now: now, Communes: *communes}
	opts := daemon.Options{Now: func() time.Time { return now }, Rand: rand.Reader, Log: slog.New(slog.DiscardHandler)}
	home, err := homeOf(o.Communes)
	if err == nil {
		err = provision(dir, home, Nodes[founder:], rand.Reader)
	}
	if err == nil {
		err = joinProvince(t.Context(), dir, home, opts)
	}
	began := time.Now()
	if err == nil {
		err = settle(t.Context(), dir, home, o, opts)
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Log("the neighbours took", time.Since(began))
	d, err := daemon.OpenDesk(filepath.Join(dir, Nodes[0].Name), opts)
	if err != nil {
		t.Fatal(err)
	}
	defer d.Close()
	all, err := d.Offices()
	if err != nil {
		t.Fatal(err)
	}
	seen := map[string]int{}
	for _, office := range all.Offices {
		seen[office.State]++
		for _, need := range office.Needs {
			seen[need.Kind]++
		}
	}
	for _, s := range all.Silences {
		seen["by "+s.Cause] += len(s.Communes)
	}
	t.Log(seen)
	if len(all.Offices) != o.Communes {
		t.Errorf("%d offices", len(all.Offices))
	}
	for _, kind := range []string{"well", "silent", "new", "disk", "clock", "power", "backup", "lost", "version", "by power", "by notice", "by bye"} {
		if seen[kind] == 0 {
			t.Errorf("no office is or has %q", kind)
		}
	}
	if _, err := homeOf(169); err == nil {
		t.Error("there is a province of 169 communes")
	}
}

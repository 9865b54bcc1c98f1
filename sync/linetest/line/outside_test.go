//go:build outside

package line

import (
	"os"
	"path/filepath"
	"testing"
	"time"
)

// The recorded lines carry what their files say.
func TestRecorded(t *testing.T) {
	dir := "../../../../shared/data/traces"
	for name, want := range map[string]float64{ // Mbit/s over the whole trace, by awk
		"umts-driving.up": 0.943227, "umts-driving.down": 2.01971, "norway_bus_1": 2.95286,
	} {
		f, err := os.Open(filepath.Join(dir, name))
		if err != nil {
			t.Fatal(err)
		}
		tr, err := ReadTrace(f)
		_ = f.Close() // only read
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		l := New(Shape{Trace: tr}, chance(1))
		sent, at := int64(0), time.Duration(0)
		for at < tr.Period() {
			at, _ = l.Send(0, 1500)
			sent += 1500
		}
		if mbit := float64(sent*8) / at.Seconds() / 1e6; mbit < want*0.9999 || mbit > want*1.0001 {
			t.Errorf("%s carries %v Mbit/s; want %v", name, mbit, want)
		}
	}
}

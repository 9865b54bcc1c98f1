//go:build outside

package simtest_test

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"github.com/vungxa/vungxa/sync/linetest/line"
	"github.com/vungxa/vungxa/sync/simtest"
)

// The same on lines that were recorded: a drive on a UMTS network, rides on buses.
func TestRecordedLines(t *testing.T) {
	names, err := filepath.Glob("../../../shared/data/traces/*")
	if err != nil || len(names) == 0 {
		t.Fatalf("there are no traces in ../shared/data/traces (%v)", err)
	}
	var traces []*line.Trace
	for _, name := range names {
		f, err := os.Open(name)
		if err != nil {
			t.Fatal(err)
		}
		trace, err := line.ReadTrace(f)
		if err := errors.Join(err, f.Close()); err != nil {
			t.Fatalf("%s: %v", filepath.Base(name), err)
		}
		traces = append(traces, trace)
	}
	for n := range max(1, *seeds/20) {
		o := options(t, *seed+n)
		o.Days, o.Traces = 1, traces
		result, err := simtest.Run(o)
		t.Log(result)
		if err != nil {
			t.Error(err)
		}
	}
}

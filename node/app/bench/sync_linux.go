package bench

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/vungxa/vungxa/sync/linetest"
	"github.com/vungxa/vungxa/sync/linetest/line"
)

// syncCase is one emulated link to measure on.
type syncCase struct {
	name string
	line line.Both
}

// carriers are the sync transports. Each is measured on each link, in real time, with the program running at both ends.
var carriers = []struct {
	name    string
	measure func(ctx context.Context, r *syncRun, carrier string, on syncCase) error
}{{carrierLibp2p, overProgram}, {carrierThin, overProgram}}

// syncRun holds the state of one run of the [Sync] benchmark.
type syncRun struct {
	SyncOptions
	report  Report
	program string // that runs at both ends
	dir     string // temporary
	office  string // a stopped box with the records, which is copied for each link
}

// Sync measures the cost of syncing over emulated links: the bytes in both directions, with IP and TCP or UDP
// headers, and the time, which is given in round trips on the ruler link. The cases are:
//
//	first_meeting  a box and a province that are empty sync for the first time
//	idle_cold      there is no connection, both remember each other, nothing is new
//	idle_resumed   the connection is open, nothing is new, one minute
//	one_edit       the connection is open, one field of one record, until the receipt arrives
//	300_saves      there is no connection; 300 edits of 100 records, each its own Save, until the receipt arrives
//	after_cut      the link was down for 20 seconds, in which one edit was made, until its receipt arrives
//	first_N_records  the first exchange of so many records, each its own Save
func Sync(ctx context.Context, o SyncOptions, report Report) (err error) {
	dir, err := os.MkdirTemp(o.Dir, "vungxa-bench-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	r := &syncRun{SyncOptions: o, report: report, dir: dir}
	if r.program, err = os.Executable(); err != nil {
		return err
	}
	cases, err := r.cases()
	if err != nil {
		return err
	}
	if r.over(carrierBundle) {
		if err := overBundle(ctx, r); err != nil {
			return fmt.Errorf("%s: %w", carrierBundle, err)
		}
	}
	for _, c := range carriers {
		if !r.over(c.name) {
			continue
		}
		for _, on := range cases {
			err := c.measure(ctx, r, c.name, on)
			if errors.Is(err, linetest.ErrMissing) {
				r.Skipped(c.name+"/"+on.name, err.Error())
				continue
			}
			if err != nil {
				return fmt.Errorf("%s on %s: %w", c.name, on.name, err)
			}
		}
	}
	return nil
}

// over reports whether a carrier was selected.
func (r *syncRun) over(carrier string) bool {
	return len(r.Carriers) == 0 || slices.Contains(r.Carriers, carrier)
}

// cases returns the selected links.
func (r *syncRun) cases() (all []syncCase, err error) {
	ruler := line.Shape{Delay: rulerRoundTrip / 2}
	lines := map[string]line.Both{lineRuler: {Up: ruler, Down: ruler}, lineLAN: line.LAN, lineSlow: line.Slow, lineSatellite: line.Satellite}
	if r.Up != "" && r.Down != "" {
		if lines[lineDrive], err = readDrive(r.Up, r.Down); err != nil {
			return nil, err
		}
	}
	for _, name := range SyncLines {
		if len(r.Lines) > 0 && !slices.Contains(r.Lines, name) {
			continue
		}
		both, ok := lines[name]
		if !ok {
			r.Skipped(name, errNoTrace.Error())
			continue
		}
		all = append(all, syncCase{name, both})
	}
	return all, nil
}

func readDrive(up, down string) (line.Both, error) {
	var traces [2]*line.Trace
	for i, name := range []string{up, down} {
		f, err := os.Open(name)
		if err != nil {
			return line.Both{}, err
		}
		traces[i], err = line.ReadTrace(f)
		if err = errors.Join(err, f.Close()); err != nil {
			return line.Both{}, fmt.Errorf("%s: %w", name, err)
		}
	}
	return line.Drive(traces[0], traces[1]), nil
}

// rulerRoundTrip is the round-trip time of the ruler link.
const rulerRoundTrip = 500 * time.Millisecond

// cost is the traffic and the time that an operation took on a link.
type cost struct {
	up, down linetest.Count
	took     time.Duration
}

// tell reports the measured traffic and time of one sync case, for one transport on one link.
func (r *syncRun) tell(carrier string, on syncCase, what string, c cost, limit *float64) {
	name := carrier + "/" + on.name + "/" + what + "/"
	if carrier != carrierThin {
		limit = nil // the budgets are the thin link's
	}
	if on.name == lineRuler {
		r.report(Figure{Name: name + "round_trips", Value: c.took.Seconds() / rulerRoundTrip.Seconds(), Unit: "round trips"})
		return
	}
	r.report(Figure{Name: name + "bytes", Value: float64(c.up.Bytes + c.down.Bytes), Unit: "B", Budget: limit})
	r.report(Figure{Name: name + "bytes_up", Value: float64(c.up.Bytes), Unit: "B"})
	r.report(Figure{Name: name + "packets", Value: float64(c.up.Packets + c.down.Packets), Unit: "packets"})
	r.report(Figure{Name: name + "lost", Value: float64(c.up.Gone + c.down.Gone), Unit: "packets"})
	r.report(Figure{Name: name + "time", Value: c.took.Seconds(), Unit: "s"})
}

// copyTree copies a directory that nobody writes.
func copyTree(from, to string) error {
	if err := os.RemoveAll(to); err != nil {
		return err
	}
	return filepath.WalkDir(from, func(path string, e fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		at := filepath.Join(to, path[len(from):])
		info, err := e.Info()
		if err != nil {
			return err
		}
		if e.IsDir() {
			return os.MkdirAll(at, info.Mode().Perm())
		}
		b, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		return os.WriteFile(at, b, info.Mode().Perm())
	})
}

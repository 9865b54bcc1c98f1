//go:build linux && integration && ondemand

package bench

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"math"
	"os"
	"runtime"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/linetest"
	"github.com/vungxa/vungxa/sync/linetest/line"
)

var (
	peersProgram = flag.String("peers.program", "", "the program that TestSyncBesidePeers measures")
	peersRuns    = flag.Int("peers.runs", 20, "its runs for each cell, at least")
	peersBusy    = flag.Int("peers.busy", max(runtime.NumCPU()/2, 1), "how many of its pairs start or save at once")
)

// The rows of the table.
const (
	rowFirst = "A first sync, without data"
	rowIdle  = "Reconnecting, with nothing new"
	rowEdit  = "One edit, already connected"
	rowSaves = "Reconnecting with 300 saves"
)

const (
	pairsAtOnce = 4               // for each program and link
	stepLimit   = 3 * time.Minute // after which a run has failed
	never       = math.MaxInt     // the bytes of a run that has failed
)

// pair is one program's box and province at the two ends of a meeting's link. It begins empty and disconnected.
type pair interface {
	load(ctx context.Context) error            // saves the records that are edited later
	edit(ctx context.Context, count int) error // saves the next edits, each by itself
	connect(ctx context.Context) error         // returns when the box knows that both hold the same
	stayConnected(ctx context.Context) error   // makes the connection pass on each save
	arrived(ctx context.Context) error         // returns when the box knows that its saves have arrived
	disconnect(ctx context.Context) error
	check(ctx context.Context) error // fails unless the province holds what was saved
	stop() error
}

// column is one program on one link, with the runs of each row.
type column struct {
	t       *testing.T
	program string
	on      syncCase
	start   func(context.Context, *meeting) (pair, error)
	busy    chan struct{} // limits the heavy work that isn't measured, so that a core stays free for what is

	mu   sync.Mutex
	runs map[string][]cost
}

// TestSyncBesidePeers prints the table of docs/benchmarks.md: what syncing records costs an office with its default
// settings, and Automerge and PouchDB with the same records, edits and seeds of loss.
//
// All runs go side by side, each pair of machines in its own network namespaces. Each first sync has a new pair. For
// the other rows, a pair first syncs 100 records over the same link, and then plays several rounds. A run that fails or
// exceeds stepLimit counts as endless, as do the rest of its round.
func TestSyncBesidePeers(t *testing.T) {
	if *peersProgram == "" {
		t.Skip("-peers.program is missing; make bench-peers-sync gives it")
	}
	probe, err := linetest.New(time.Now)
	testkit.Check(t, err)
	testkit.Check(t, probe.Close())
	rounds := (*peersRuns + pairsAtOnce - 1) / pairsAtOnce
	work := writeWork(t, rounds)
	var columns []*column
	var wg sync.WaitGroup
	busy := make(chan struct{}, *peersBusy)
	for _, on := range []syncCase{{"300 ms, 5 %", line.Slow}, {"1.5 s, 10 %", line.Satellite}} {
		for _, c := range []*column{
			{program: "Vùng Xa", start: startOurs},
			{program: "Automerge", start: theirStart("automerge", work)},
			{program: "PouchDB", start: theirStart("pouchdb", work)},
		} {
			c.t, c.on, c.busy, c.runs = t, on, busy, map[string][]cost{}
			columns = append(columns, c)
			for lane := range uint64(pairsAtOnce) {
				wg.Go(func() { c.play(t.Context(), lane<<8, rounds, c.rounds, rowIdle, rowEdit, rowSaves) })
				wg.Go(func() { c.play(t.Context(), lane<<8|1<<16, rounds, c.firstSync, rowFirst) })
			}
		}
	}
	wg.Wait()
	for _, c := range columns {
		for row, runs := range c.runs {
			var seconds []float64
			for _, run := range runs {
				seconds = append(seconds, run.took.Seconds())
			}
			t.Logf("%s, %s, %s: %.2f", c.program, c.on.name, row, seconds)
		}
	}
	fmt.Println("| Link | What | Vùng Xa | Automerge | PouchDB |\n|---|---|---|---|---|")
	for link := range slices.Chunk(columns, 3) {
		for _, row := range []string{rowFirst, rowIdle, rowEdit, rowSaves} {
			fmt.Printf("| %s | %s | %s | %s | %s |\n",
				link[0].on.name, row, link[0].cell(row), link[1].cell(row), link[2].cell(row))
		}
	}
}

// lane is a pair at work, with what it has measured.
type lane struct {
	*meeting
	pair
	runs map[string][]cost
	left func() int // rounds
}

// job is what a new pair does.
type job func(context.Context, *lane) error

// play starts new pairs and lets them do their rounds, until each of the rows has so many runs.
func (c *column) play(ctx context.Context, seed uint64, rounds int, do job, rows ...string) {
	runs := map[string][]cost{}
	done := func() int { return len(runs[rows[len(rows)-1]]) }
	for ; done() < rounds; seed++ {
		err := c.withPair(ctx, seed, &lane{runs: runs, left: func() int { return rounds - done() }}, do)
		if err == nil {
			continue
		}
		c.t.Errorf("%s, %s, seed %d: %v", c.program, c.on.name, seed, err)
		round := min(done()+1, rounds)
		for _, row := range rows {
			if len(runs[row]) < round {
				runs[row] = append(runs[row], cost{took: math.MaxInt64, up: linetest.Count{Bytes: never}})
			}
		}
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	for row, costs := range runs {
		c.runs[row] = append(c.runs[row], costs...)
	}
}

func (c *column) withPair(ctx context.Context, seed uint64, l *lane, do job) (err error) {
	run := &syncRun{SyncOptions: SyncOptions{Seed: seed, Now: time.Now}, program: *peersProgram}
	l.meeting = &meeting{run: run, on: c.on, dir: c.t.TempDir()}
	defer func() { err = errors.Join(err, os.RemoveAll(l.dir)) }()
	if l.line, err = linetest.New(time.Now); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, l.line.Close()) }()
	err = c.prepare(func() (err error) {
		l.pair, err = c.start(ctx, l.meeting)
		return err
	})
	defer func() { err = errors.Join(err, l.pair.stop()) }()
	if err != nil {
		return err
	}
	return do(ctx, l)
}

func (c *column) prepare(do func() error) error {
	c.busy <- struct{}{}
	defer func() { <-c.busy }()
	return do()
}

func (c *column) firstSync(ctx context.Context, l *lane) error {
	return l.time(ctx, rowFirst, l.connect)
}

func (c *column) rounds(ctx context.Context, l *lane) error {
	if err := c.prepare(func() error { return l.load(ctx) }); err != nil {
		return err
	}
	// Twice, because PouchDB is told at the second sync of what it pushed at the first.
	l.line.Shape(c.on.line, l.run.Seed)
	err := inTurn(ctx, l.connect, l.disconnect, l.quiet, l.connect, l.disconnect)
	editOne := func(ctx context.Context) error { return l.pair.edit(ctx, 1) }
	for err == nil && l.left() > 0 {
		if err = l.time(ctx, rowIdle, l.connect); err == nil {
			err = inTurn(ctx, l.stayConnected)
		}
		if err == nil {
			err = l.time(ctx, rowEdit, editOne, l.arrived)
		}
		if err == nil {
			err = inTurn(ctx, l.disconnect)
		}
		if err == nil {
			err = c.prepare(func() error { return l.pair.edit(ctx, savesOffline) })
		}
		if err == nil {
			err = l.time(ctx, rowSaves, l.connect)
		}
		if err == nil {
			err = inTurn(ctx, l.check, l.disconnect)
		}
	}
	return err
}

// time measures one run of a row.
func (l *lane) time(ctx context.Context, row string, steps ...func(context.Context) error) error {
	ctx, cancel := context.WithTimeout(ctx, stepLimit)
	defer cancel()
	c, err := l.cost(ctx, func() error { return inTurn(ctx, steps...) })
	if err != nil {
		return fmt.Errorf("%s: %w", row, err)
	}
	l.runs[row] = append(l.runs[row], c)
	return nil
}

// inTurn runs steps until one fails or exceeds stepLimit.
func inTurn(ctx context.Context, steps ...func(context.Context) error) error {
	for _, step := range steps {
		limited, cancel := context.WithTimeout(ctx, stepLimit)
		err := step(limited)
		if cancel(); err != nil {
			return err
		}
	}
	return nil
}

// cell returns a row's times at p50 and p90 and its median bytes.
func (c *column) cell(row string) string {
	var times []time.Duration
	var bytes []int
	for _, run := range c.runs[row] {
		times, bytes = append(times, run.took), append(bytes, run.up.Bytes+run.down.Bytes)
	}
	slices.Sort(bytes)
	shown := func(p float64) string {
		if seconds := percentile(times, p, time.Second); seconds <= stepLimit.Seconds() {
			return fmt.Sprintf("%.2f", seconds)
		}
		return "failed"
	}
	cell := fmt.Sprintf("%s; %s s", shown(50), shown(90))
	if median := bytes[(len(bytes)-1)/2]; median != never {
		cell += fmt.Sprintf(", %.1f KB", float64(median)/1000)
	}
	if first := slices.Index(bytes, never); first >= 0 {
		cell += fmt.Sprintf(" (%d of %d failed)", len(bytes)-first, len(bytes))
	}
	return cell
}

package main

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"time"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/machine/maintenance"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit/loadgen"
)

const (
	communes    = 168
	singleSaves = 200
	// One round of filling takes so many records, and has failed if it takes longer than stuckAfter.
	roundRecords = 100_000
	stuckAfter   = 20 * time.Minute
)

// year is a province under measurement.
type year struct {
	*loadgen.Province
	server  *loadgen.Server
	page    *page // of the running server
	dir     string
	results *table
	held    int                 // records
	sums    map[string][]string // by day, as the centre would get them
	growth  growth
}

func measureProvince(ctx context.Context, program, dir string, sizes []int, results *table) (*year, error) {
	p, err := loadgen.Found(ctx, loadgen.Config{
		Program: program, Dir: filepath.Join(dir, "province"), Offices: communes, Now: time.Now,
	})
	if err != nil {
		return nil, err
	}
	defer p.Close()
	y := &year{Province: p, server: p.Members[0], dir: dir, results: results}
	for i, size := range sizes {
		results.add("A province of 168 communes", "%s records", grouped(size))
		y.growth.records = append(y.growth.records, float64(size))
		if i > 0 {
			if err := y.server.Start(ctx); err != nil {
				return nil, err
			}
		}
		fill := func(ctx context.Context) error { return y.fill(ctx, size) }
		for _, step := range []func(context.Context) error{
			fill, y.saveSingly, y.startAfterKill, y.startAfterStop, y.pages, y.resources, y.backUp, y.snapshotAndPurge,
		} {
			if err := step(ctx); err != nil {
				return nil, err
			}
		}
	}
	return y, nil
}

// cost returns the processor time that a process uses during some work.
func cost(pid int, work func() error) (time.Duration, error) {
	before := loadgen.ProcessorTime(pid)
	err := work()
	return loadgen.ProcessorTime(pid) - before, err
}

func (y *year) fill(ctx context.Context, size int) error {
	more := max(size-y.held, communes)
	used, err := cost(y.server.PID(), func() error {
		for left := more; left > 0; left -= roundRecords {
			round, cancel := context.WithTimeout(ctx, stuckAfter)
			err := y.Fill(round, min(left, roundRecords))
			cancel()
			if err != nil {
				return err
			}
			fmt.Fprintf(os.Stderr, "%s  %d records to go\n", time.Now().Format(time.TimeOnly), max(0, left-roundRecords))
		}
		return settle(ctx, y.server.PID())
	})
	y.held += more
	y.results.add("A save in a backlog, with its compactions", "%s", short(used/time.Duration(more)))
	y.results.add("Memory after taking them in", "%d MiB", ownMemory(y.server.PID())>>20)
	return err
}

func (y *year) saveSingly(ctx context.Context) error {
	office := y.Offices[0]
	defer office.Disconnect()
	if err := errors.Join(y.Connect(ctx, 1), settle(ctx, y.server.PID())); err != nil {
		return err
	}
	used, err := cost(y.server.PID(), func() (err error) {
		for i := 0; i < singleSaves && err == nil; i++ {
			err = errors.Join(office.Save(1), office.AwaitReceipt(ctx))
		}
		return err
	})
	y.held += singleSaves
	y.results.add("A single save, signed for", "%s", short(used/singleSaves))
	return err
}

func (y *year) startAfterKill(ctx context.Context) error {
	y.server.Kill()
	_, err := y.start(ctx, "A start after a kill, until the figures are there")
	return err
}

func (y *year) startAfterStop(ctx context.Context) error {
	if err := y.server.Stop(); err != nil {
		return err
	}
	opening, err := y.openStore()
	if err != nil {
		return err
	}
	used, err := y.start(ctx, "A start after a clean stop")
	y.results.add("Of that, opening the store", "%s", short(opening))
	y.growth.startSeconds = append(y.growth.startSeconds, used.Seconds())
	return err
}

// openStore returns the processor time that it takes to open the stopped server's store.
func (y *year) openStore() (time.Duration, error) {
	ring, err := keyring.Open(y.server.Dir, rand.Reader)
	if err != nil {
		return 0, err
	}
	options := store.Options{Keys: ring.Keys(), ServerMemory: maintenance.MachineMemory()}
	runtime.GC() // Otherwise collecting the offices' logs, which are in this process, might count too.
	var s *store.Store
	used, err := cost(os.Getpid(), func() (err error) {
		s, err = store.Open(filepath.Join(y.server.Dir, datadir.DirStore), options)
		return err
	})
	if err != nil {
		return 0, err
	}
	return used, s.Close()
}

// start returns the processor time of a start, and checks that no record is lost.
func (y *year) start(ctx context.Context, row string) (used time.Duration, err error) {
	if err := y.server.Start(ctx); err != nil {
		return 0, err
	}
	if y.page, err = signIn(ctx, y.server); err == nil {
		err = y.page.awaitFigures(ctx)
	}
	if err != nil {
		return 0, err
	}
	used = loadgen.ProcessorTime(y.server.PID())
	y.results.add(row, "%s", short(used))
	return used, y.checkCounts(ctx)
}

// checkCounts returns an error unless the lists and the figures count every record.
func (y *year) checkCounts(ctx context.Context) error {
	var all, undated struct{ Total int }
	err := errors.Join(
		y.page.ask(ctx, search, "{}", &all),
		y.page.ask(ctx, search, `{"filters": [{"field": "NgayTiepNhan", "op": "empty"}]}`, &undated),
	)
	if err != nil {
		return err
	}
	received, err := y.page.received(ctx)
	if counted := received + undated.Total; err == nil && (all.Total != y.held || counted != y.held) {
		err = fmt.Errorf("%d dossiers were signed for, but %d are listed and %d counted", y.held, all.Total, counted)
	}
	return err
}

func (y *year) pages(ctx context.Context) error {
	if err := settle(ctx, y.server.PID()); err != nil {
		return err
	}
	_, all, _ := places.Members("79")
	return y.page.measure(ctx, y.results, []request{
		{"A list of dossiers", search, "{}"},
		{"One commune's list", search, `{"commune": "` + all[0].Code + `"}`},
		{"A search for a name", search, `{"text": "nguyen van"}`},
		{"The overview", overview, ""},
		{"Its table of communes", byCommune, ""},
		{"The share on time by sector", "/figures/dossiers.punctual?period=recent&by=sector", ""},
		{"The same by procedure", "/figures/dossiers.punctual?period=recent&by=kind", ""},
		{"50 records behind the figure of overdue dossiers", "/figures/dossiers.overdue/rows", ""},
		{"50 records behind a rare figure", "/figures/dossiers.supplemented/rows", ""},
	})
}

func (y *year) resources(ctx context.Context) error {
	if err := settle(ctx, y.server.PID()); err != nil {
		return err
	}
	descriptors, err := os.ReadDir(fmt.Sprintf("/proc/%d/fd", y.server.PID()))
	inStore := diskUsage(filepath.Join(y.server.Dir, datadir.DirStore))
	y.growth.diskGB = append(y.growth.diskGB, float64(inStore)/1e9)
	y.growth.files = append(y.growth.files, float64(len(descriptors)))
	y.results.add("Memory after a start and those pages", "%d MiB", ownMemory(y.server.PID())>>20)
	y.results.add("Open files", "%d", len(descriptors))
	y.results.add("Disk for the store", "%d MB", inStore/1e6)
	y.results.add("Disk for Raft and all else", "%d MB", (diskUsage(y.server.Dir)-inStore)/1e6)
	return err
}

func (y *year) backUp(ctx context.Context) error {
	to := filepath.Join(y.dir, "backup")
	for i, row := range []string{"A first backup", "A backup with nothing changed"} {
		args := []string{"backup", "--dir", y.server.Dir, "--to", to}
		if i == 0 {
			args = append(args, "--new-recovery", fmt.Sprint(to, "-key-", y.held))
		}
		used, err := cost(y.server.PID(), func() error {
			if out, err := exec.CommandContext(ctx, y.server.Program, args...).CombinedOutput(); err != nil {
				return fmt.Errorf("back up: %w: %s", err, out)
			}
			return nil
		})
		if err != nil {
			return err
		}
		y.results.add(row, "%s", short(used))
		if i > 0 {
			y.growth.backupSeconds = append(y.growth.backupSeconds, used.Seconds())
		}
	}
	y.results.add("Disk for a backup", "%d MB", diskUsage(to)/1e6)
	return os.RemoveAll(to)
}

// snapshotAndPurge stops the server, and opens its node in this process, since no command starts either.
func (y *year) snapshotAndPurge(ctx context.Context) (err error) {
	if err := y.server.Stop(); err != nil {
		return err
	}
	d, err := daemon.New(y.server.Dir, daemon.Options{
		UI: os.DirFS(y.dir), Now: time.Now, Rand: rand.Reader, Log: slog.New(slog.DiscardHandler),
	})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, d.Close()) }()
	if err := settle(ctx, os.Getpid()); err != nil {
		return err
	}
	if y.sums, err = d.Engine().Figures().DailySums(); err != nil {
		return err
	}
	runtime.GC() // Otherwise collecting the offices' logs, which are in this process, might count too.
	used, err := cost(os.Getpid(), func() error { return d.ShortenRaftLog(ctx) })
	if err != nil {
		return err
	}
	y.results.add("A routine snapshot", "%s", short(used))
	return y.purge(ctx, d.Store())
}

// purge writes to the store ten times a second meanwhile, and reports the longest that a write took on the clock.
func (y *year) purge(ctx context.Context, s *store.Store) error {
	write := func() error {
		return s.Update(func(tx *store.Tx) error { return tx.PutMeta("benchmark", []byte{1}) })
	}
	if err := write(); err != nil { // The first write after a start also starts the compactors.
		return err
	}
	var longest time.Duration
	used, err := cost(os.Getpid(), func() error {
		purged := make(chan error, 1)
		go func() { _, err := s.PurgeContext(ctx); purged <- err }()
		for {
			select {
			case err := <-purged:
				return err
			case <-time.After(100 * time.Millisecond):
			}
			began := time.Now()
			if err := write(); err != nil {
				return errors.Join(err, <-purged)
			}
			longest = max(longest, time.Since(began))
		}
	})
	y.growth.purgeSeconds = append(y.growth.purgeSeconds, used.Seconds())
	y.results.add("The nightly purge after erasures", "%s", short(used))
	y.results.add("The longest write during that purge, on the clock", "%s", short(longest))
	return err
}

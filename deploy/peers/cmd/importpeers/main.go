// Command importpeers compares import speed with SQLite. It imports the same dossiers into an office's store and into
// SQLite, one after the other in separate processes, with 32 rows in each durable transaction. SQLite gets the indexes
// that the pack requires: one on each field that lists are sorted or filtered by, and one on the searchable words.
package main

import (
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"runtime/pprof"
	"syscall"
	"time"

	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/schema"
)

// peer takes rows in. Import is durable when it returns.
type peer interface {
	Import(rows []map[string]any) error
	Close() error
}

var peers = map[string]func(dir string, c *schema.Collection) (peer, error){"vungxa": openOffice, "sqlite": openSQLite}

const batch = 32

type options struct {
	records, rounds   int
	dir, one, profile string
}

func main() {
	var o options
	flag.IntVar(&o.records, "records", 10_000, "how many dossiers")
	flag.IntVar(&o.rounds, "rounds", 5, "how often, in turn")
	flag.StringVar(&o.dir, "dir", os.TempDir(), "on the disk to measure")
	flag.StringVar(&o.one, "one", "", "run one peer in this process")
	flag.StringVar(&o.profile, "cpuprofile", "", "with -one: write a profile of the processor's time")
	flag.Parse()
	if err := run(o); err != nil {
		fmt.Fprintln(os.Stderr, "importpeers:", err)
		os.Exit(1)
	}
}

func run(o options) error {
	if o.one != "" {
		return work(o)
	}
	self, err := os.Executable()
	if err != nil {
		return err
	}
	for range o.rounds {
		for _, name := range []string{"vungxa", "sqlite"} {
			at, err := os.MkdirTemp(o.dir, "importpeers-")
			if err != nil {
				return err
			}
			cmd := exec.Command(self, "-one", name, "-dir", at, "-records", fmt.Sprint(o.records))
			cmd.Stdout, cmd.Stderr = os.Stdout, os.Stderr
			if err := errors.Join(cmd.Run(), os.RemoveAll(at)); err != nil {
				return fmt.Errorf("%s: %w", name, err)
			}
		}
	}
	return nil
}

// figures are what an import cost. Disk is that of the closed store.
type figures struct {
	Peer       string  `json:"peer"`
	Seconds    float64 `json:"seconds"`
	Processor  float64 `json:"processor_seconds"`
	DiskRecord float64 `json:"disk_bytes_a_record"`
}

func work(o options) (err error) {
	pack, err := packs.Commune()
	if err != nil {
		return err
	}
	c, _ := pack.Collection("dossiers")
	p, err := peers[o.one](filepath.Join(o.dir, "store"), c)
	if err != nil {
		return err
	}
	if o.profile != "" {
		f, err := os.Create(o.profile)
		if err != nil {
			return err
		}
		if err := pprof.StartCPUProfile(f); err != nil {
			return err
		}
		defer func() { err = errors.Join(err, f.Close()) }()
		defer pprof.StopCPUProfile()
	}
	began, busy := time.Now(), processor()
	for i := 0; i < o.records; i += batch {
		var rows []map[string]any
		for j := i; j < min(i+batch, o.records); j++ {
			rows = append(rows, dossier(j))
		}
		if err := p.Import(rows); err != nil {
			return err
		}
	}
	f := figures{Peer: o.one, Seconds: time.Since(began).Seconds(), Processor: processor() - busy}
	if err := p.Close(); err != nil {
		return err
	}
	size, err := diskSize(o.dir)
	if err != nil {
		return err
	}
	f.DiskRecord = size / float64(o.records)
	return json.NewEncoder(os.Stdout).Encode(f)
}

// processor is the time in seconds that this process has computed for.
func processor() float64 {
	var u syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &u) // it fails only for a wrong argument
	return time.Duration(u.Utime.Nano() + u.Stime.Nano()).Seconds()
}

func diskSize(dir string) (size float64, err error) {
	err = filepath.WalkDir(dir, func(_ string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		info, err := d.Info()
		if err != nil {
			return err
		}
		if s, ok := info.Sys().(*syscall.Stat_t); ok {
			size += float64(s.Blocks) * 512
		}
		return nil
	})
	return size, err
}

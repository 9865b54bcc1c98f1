package officejoin

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync/atomic"

	"github.com/vungxa/vungxa/internal/atomicfile"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/machine/usbdrive"
)

// fileExpected holds the number of entries that the office had when this machine joined. It lies in the data directory
// until that many have arrived.
const fileExpected = "arriving"

func writeExpected(dir string, entries uint64) error {
	return atomicfile.WriteFile(filepath.Join(dir, fileExpected), []byte(strconv.FormatUint(entries, 10)+"\n"))
}

// FirstSync follows the arrival of the office's records on a machine that has just joined.
type FirstSync struct {
	Dir     string // the data directory
	Records Records
	// Drive is the USB drive that brought the office's answer, if one did. It has the records too, and Import reads
	// them from it. Set it before the loops run.
	Drive  string
	Import func(context.Context, usbdrive.Request) (usbdrive.StickSwapped, error)
	Log    *slog.Logger

	expected atomic.Uint64 // zero once all have arrived
}

// Part returns what the first sync adds to a node. Its loop ends when the records have arrived.
func (s *FirstSync) Part() part.Part {
	return part.Part{
		Name: "officejoin.firstsync",
		Open: s.readExpected,
		Loops: []loop.Loop{{
			Name: "officejoin.firstsync", Changed: []func() <-chan struct{}{s.Records.Changed}, Run: s.pass,
		}},
	}
}

func (s *FirstSync) readExpected() error {
	b, err := os.ReadFile(filepath.Join(s.Dir, fileExpected))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("read how many records are to come: %w", err)
	}
	entries, err := strconv.ParseUint(strings.TrimSpace(string(b)), 10, 64)
	if err != nil { // The number only drives a progress bar, so the node starts without it.
		s.Log.Warn("the number of records to come can't be read", "error", err)
		return nil
	}
	s.expected.Store(entries)
	return nil
}

func (s *FirstSync) pass(ctx context.Context) error {
	if drive := s.Drive; drive != "" {
		s.Drive = "" // One attempt is enough, because a person can import the drive on the page.
		if _, err := s.Import(ctx, usbdrive.Request{Path: drive}); err != nil {
			return fmt.Errorf("import the office's records from the USB drive: %w", err)
		}
	}
	progress, err := s.check()
	if progress == nil && err == nil {
		return loop.ErrDone
	}
	return err
}

// Progress returns how many of the office's entries have arrived, or nil if all have.
func (s *FirstSync) Progress() *Arriving {
	progress, _ := s.check() // The loop meets the same error, and reports it.
	return progress
}

// check returns the progress, and removes the file when the first sync is complete.
func (s *FirstSync) check() (*Arriving, error) {
	expected := s.expected.Load()
	if expected == 0 {
		return nil, nil
	}
	have, err := countEntries(s.Records)
	if err != nil || have < expected {
		return &Arriving{Have: have, Of: expected}, err
	}
	if err := os.Remove(filepath.Join(s.Dir, fileExpected)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	s.expected.Store(0)
	return nil, nil
}

// countEntries returns the number of entries that a node holds, of all devices.
func countEntries(records Records) (entries uint64, err error) {
	devices, err := records.Devices()
	for _, device := range devices {
		entries += device.Entries
	}
	return entries, err
}

package maintenance

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/internal/atomicfile"
	"github.com/vungxa/vungxa/node/storage/datadir"
)

const (
	// recoveriesFile has a line for each of the latest times at which the store had to be opened again. It describes
	// this disk, so it is outside the store, and no backup takes it to another machine.
	recoveriesFile = datadir.DirStore + "/recoveries"

	// So many recoveries within this time are a trouble. One or two may be a virus scanner's doing.
	frequentRecoveries = 3
	recoveriesWithin   = 7 * 24 * time.Hour
)

// NoteRecovery records that the store in a data directory has stopped, and is being opened again.
func NoteRecovery(dir string, now time.Time) error {
	lines, err := recentRecoveries(dir, now)
	if err != nil {
		return err
	}
	lines = append(lines[max(0, len(lines)-frequentRecoveries+1):], now.UTC().Format(time.RFC3339))
	return atomicfile.WriteFile(filepath.Join(dir, recoveriesFile), []byte(strings.Join(lines, "\n")+"\n"))
}

// RecoversOften reports whether the store in a data directory has had to recover repeatedly of late.
func RecoversOften(dir string, now time.Time) (bool, error) {
	lines, err := recentRecoveries(dir, now)
	return len(lines) >= frequentRecoveries, err
}

// recentRecoveries leaves out damaged lines, and those that a wrong clock has dated far ahead.
func recentRecoveries(dir string, now time.Time) ([]string, error) {
	text, err := os.ReadFile(filepath.Join(dir, recoveriesFile))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	return slices.DeleteFunc(strings.Fields(string(text)), func(line string) bool {
		at, damaged := time.Parse(time.RFC3339, line)
		return damaged != nil || now.Sub(at).Abs() > recoveriesWithin
	}), err
}

package backups

import (
	"errors"
	"path/filepath"
	"slices"
	"time"

	"github.com/vungxa/vungxa/internal/drivefs"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/backup"
	"github.com/vungxa/vungxa/node/storage/keyring"
)

// Sets are the sets of daily backups that can be reached now, for the journal of a server's decisions.
type Sets struct {
	Destinations int   // how many there are, connected or not
	Own          []Set // those that this node adds to
	// Others returns the directories of all other sets on the destinations and on connected drives.
	Others func() []string
}

// Set is a set of this node's backups that has at least one.
type Set struct {
	Dir            string
	Oldest, Newest uint64 // the numbers of its backups
	JournalKeys    keyring.Keys
}

// JournalState says how well the journal follows a server's decisions.
type JournalState struct {
	BehindSince time.Time  // zero unless no journal has been complete for some time
	Problem     *node.Text // why one can't be written, or nil
}

// Sets returns the sets that can be reached.
func (s *Scheduler) Sets() (Sets, error) {
	plan, err := s.load()
	sets := Sets{Destinations: len(plan.Destinations)}
	var roots []string
	for _, d := range plan.Destinations {
		if root, connected := s.locate(d); connected {
			roots = append(roots, root)
			if set, ok := s.ownSet(d, root); ok {
				sets.Own = append(sets.Own, set)
			}
		}
	}
	sets.Others = func() []string { return s.otherSets(roots, sets.Own) }
	return sets, err
}

// ownSet reports false for a destination without a backup that this node could add to, as after a restore.
func (s *Scheduler) ownSet(d destination, root string) (Set, bool) {
	dir := filepath.Join(root, dailyFolder, d.Folder)
	if d.Folder == "" { // The store may be from before the first backup was finished.
		dir = s.cfg.FolderOn(dir)
	}
	set, err := backup.Open(dir, backup.Own(s.cfg.Node.Ring.Keys()))
	if err != nil {
		return Set{}, false // The next backup begins a new set, or reports what is wrong with this one.
	}
	numbers, err := set.Manifests()
	if errors.Join(err, set.Close()) != nil {
		return Set{}, false
	}
	return Set{Dir: dir, Oldest: numbers[0], Newest: numbers[len(numbers)-1], JournalKeys: set.JournalKeys()}, true
}

func (s *Scheduler) otherSets(roots []string, own []Set) (dirs []string) {
	roots = slices.Clone(roots)
	for _, drive := range s.cfg.Drives() {
		roots = append(roots, drive.Path)
	}
	slices.Sort(roots)
	for _, root := range slices.Compact(roots) {
		entries, _ := drivefs.Place(root).ReadDir(filepath.Join(root, dailyFolder)) // Most drives have no such folder.
		for _, entry := range entries {
			dir := filepath.Join(root, dailyFolder, entry.Name())
			if entry.IsDir() && !slices.ContainsFunc(own, func(set Set) bool { return set.Dir == dir }) {
				dirs = append(dirs, dir)
			}
		}
	}
	return dirs
}

package portal

import (
	"context"
	"crypto/sha256"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/dossiers/submit"
	"github.com/vungxa/vungxa/node/records/constraints/closedbooks"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/views/derived"
)

// glossaryCollections are those whose change may concern any dossier.
var glossaryCollections = []string{
	"import_words", "portal_systems", "portal_layouts", "own_procedures", closedbooks.Collection,
}

var watched = append(slices.Clone(glossaryCollections), submit.Collection)

// A pass waits for a pause in the changes, since the machine that gave an answer sends its dossiers right after it.
const (
	quietTime = time.Second
	mostWaits = 60
)

// Meanings saves the office's meanings in the dossiers that have missed them, whichever machine or release made those.
type Meanings struct {
	part.Env
	Importing *sync.Mutex // is held throughout an import

	hasRun   bool   // the last pass has succeeded
	glossary uint64 // the revision that it has covered
}

// Part returns what the feature adds to an office's node.
func (m *Meanings) Part() part.Part {
	run := func(ctx context.Context) error {
		for range mostWaits {
			before := m.revision(watched)
			if loop.Sleep(ctx, quietTime); m.revision(watched) == before {
				break
			}
		}
		return m.Follow(ctx)
	}
	return part.Part{Name: "meanings", Loops: []loop.Loop{{Name: "portal.meanings", Watch: watched, Run: run}}}
}

func (m *Meanings) revision(collections []string) (sum uint64) {
	for _, c := range collections {
		sum += m.Unfiltered.Revision(c)
	}
	return sum
}

// backlog has the dossiers that aren't in step with a glossary. Some stay so, such as those of a closed year.
type backlog struct {
	Glossary [sha256.Size]byte
	Dossiers map[crdt.RecordID]bool
}

// Follow makes one pass. It reads only the dossiers that have changed, unless a meaning has changed too. It tries the
// whole backlog again after a start, and whenever a book or the catalogue may allow more than before.
func (m *Meanings) Follow(ctx context.Context) (err error) {
	m.Importing.Lock()
	defer m.Importing.Unlock()
	said := m.revision(glossaryCollections)
	defer func() { m.hasRun, m.glossary = err == nil, said }()
	due := map[crdt.RecordID]bool{}
	update := func(earlier *backlog, changed []crdt.RecordID) (backlog, error) {
		return m.updateBacklog(ctx, earlier, changed, due)
	}
	all, err := derived.Follow(m.Unfiltered.Derived(), "dossiers behind their meanings", watched, update)
	if !m.hasRun || said != m.glossary {
		due = all.Dossiers
	}
	if err != nil || len(due) == 0 {
		return err
	}
	g, err := m.readGlossary()
	if g != nil {
		_, err = g.follow(ctx, derived.InOrder(due))
	}
	return err
}

// updateBacklog also adds to found the dossiers that it has read and that aren't in step.
func (m *Meanings) updateBacklog(
	ctx context.Context, earlier *backlog, changed []crdt.RecordID, found map[crdt.RecordID]bool,
) (backlog, error) {
	g, err := m.readGlossary()
	if g == nil {
		return backlog{}, err
	}
	next := backlog{g.digest(), map[crdt.RecordID]bool{}}
	if earlier != nil && earlier.Glossary == next.Glossary {
		maps.Copy(next.Dossiers, earlier.Dossiers)
	} else {
		changed = nil
	}
	for _, id := range changed {
		delete(next.Dossiers, id)
	}
	err = g.eachDue(ctx, changed, func(f follower) { next.Dossiers[f.id], found[f.id] = true, true })
	return next, err
}

// readGlossary returns nil if the office has said nothing about any list.
func (m *Meanings) readGlossary() (*glossary, error) {
	desk := &reception.Desk{Engine: m.Unfiltered, Pack: m.Pack, Now: m.Now}
	g, err := Importer{Desk: desk, Store: m.Unfiltered, Officer: engine.CopyAuthor}.readGlossary()
	if g == nil || err != nil || len(g.meanings)+len(g.officers)+len(g.systems) == 0 {
		return nil, err
	}
	return g, nil
}

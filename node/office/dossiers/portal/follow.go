package portal

import (
	"context"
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
)

// glossaryCollections are those whose change may concern any dossier.
var glossaryCollections = []string{
	"import_words", "portal_systems", "portal_layouts", "own_procedures", closedbooks.Collection,
}

// A pass waits for a pause in the changes, since the machine that gave an answer sends its dossiers right after it.
const (
	quietTime = time.Second
	mostWaits = 60
)

// Meanings saves the office's meanings in the dossiers that have missed them, whichever machine or release made those.
type Meanings struct {
	part.Env
	Importing *sync.Mutex // is held throughout an import

	hasRun             bool
	glossary, dossiers uint64 // the revisions that the last pass has covered
}

// Part returns what the feature adds to an office's node.
func (m *Meanings) Part() part.Part {
	watched := append(slices.Clone(glossaryCollections), submit.Collection)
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

// Follow makes one pass. It reads only the dossiers that have changed, unless a meaning may have changed too.
func (m *Meanings) Follow(ctx context.Context) error {
	m.Importing.Lock()
	defer m.Importing.Unlock()
	said := m.revision(glossaryCollections)
	changed, now, known := m.Unfiltered.ChangedSince(submit.Collection, m.dossiers)
	var only []crdt.RecordID
	if m.hasRun && known && said == m.glossary {
		slices.SortFunc(changed, func(a, b crdt.RecordID) int { return slices.Compare(a[:], b[:]) })
		only = append([]crdt.RecordID{}, slices.Compact(changed)...)
	}
	desk := &reception.Desk{Engine: m.Unfiltered, Pack: m.Pack, Now: m.Now}
	g, err := Importer{Desk: desk, Store: m.Unfiltered, Officer: engine.CopyAuthor}.readGlossary()
	if g != nil && err == nil && len(g.meanings)+len(g.officers)+len(g.systems) > 0 {
		_, err = g.follow(ctx, only)
	}
	if err == nil {
		m.hasRun, m.glossary, m.dossiers = true, said, now
	}
	return err
}

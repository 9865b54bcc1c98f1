package postgres

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/feature/part"
)

// The jobs of the command line.
const (
	JobReport = "database-report"
	JobForget = "database-forget"
)

const (
	// The local item that lists the mirrors. Backups have it, so a restored server misses their exports.
	kindMirror, nameDatabases = "mirror", "databases"

	// silentAfter allows for the longest statement of a full load. An export otherwise reports about once a minute.
	silentAfter = 10 * time.Minute
	// startsWithin is how soon after the node's start an export has to report.
	startsWithin = 3 * time.Minute
)

// Report is what a running export says of its database.
type Report struct {
	Database string `json:"database"`
	Failure  string `json:"failure,omitempty"` // why it can't be written to
}

// Store keeps the items of this machine.
type Store interface {
	Local(kind, name string) ([]byte, error)
	StoreLocal(kind, name string, value []byte) error
}

// Mirrors watches the databases that exports keep up to date. An export is another process, which can't say that it
// has died or that its token is refused. So the node remembers each one that has worked, and notices its silence.
type Mirrors struct {
	store   Store
	now     func() time.Time
	started time.Time

	mu   sync.Mutex // guards last and the stored list
	last map[string]datedReport
}

type datedReport struct {
	Report
	at time.Time
}

// NewMirrors returns the Mirrors of a node that is starting. now only measures durations.
func NewMirrors(store Store, now func() time.Time) *Mirrors {
	return &Mirrors{store: store, now: now, started: now(), last: map[string]datedReport{}}
}

// Part returns what Mirrors adds to a node.
func (m *Mirrors) Part() part.Part {
	return part.Part{Name: "mirrors", Jobs: []part.Job{
		part.NewJob(JobReport, m.report), part.NewJob(JobForget, m.forget),
	}}
}

func (m *Mirrors) expected() (databases []string, err error) {
	stored, err := m.store.Local(kindMirror, nameDatabases)
	if err == nil && stored != nil {
		err = json.Unmarshal(stored, &databases)
	}
	return databases, err
}

func (m *Mirrors) report(_ context.Context, r Report) (none struct{}, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.last[r.Database] = datedReport{r, m.now()}
	expected, err := m.expected()
	if err != nil || r.Failure != "" || slices.Contains(expected, r.Database) { // A mistyped address isn't kept.
		return none, err
	}
	list, err := json.Marshal(append(expected, r.Database))
	if err != nil {
		return none, err
	}
	return none, m.store.StoreLocal(kindMirror, nameDatabases, list)
}

// forget forgets all mirrors. Those whose exports still run come back with their next report.
func (m *Mirrors) forget(_ context.Context, none struct{}) (struct{}, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	clear(m.last)
	return none, m.store.StoreLocal(kindMirror, nameDatabases, []byte("[]"))
}

// Outages returns one for each database that is failing, or whose export is silent.
func (m *Mirrors) Outages() (all []trouble.Outage, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	now := m.now()
	maps.DeleteFunc(m.last, func(_ string, r datedReport) bool { return now.Sub(r.at) >= silentAfter })
	for _, database := range slices.Sorted(maps.Keys(m.last)) {
		if failure := m.last[database].Failure; failure != "" {
			all = append(all, trouble.Outage{Code: trouble.Database, Cause: errors.New(failure)})
		}
	}
	expected, err := m.expected()
	for _, database := range expected {
		if _, heard := m.last[database]; !heard && now.Sub(m.started) >= startsWithin {
			all = append(all, trouble.Outage{Code: trouble.Mirror, Cause: fmt.Errorf("PostgreSQL %s", database)})
		}
	}
	return all, err
}

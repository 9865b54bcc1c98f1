package clock

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/vungxa/vungxa/internal/atomicfile"
)

// File is the clock's file in a data directory. It is read before the keys are, and names no person.
const File = "clock.json"

// state is what outlasts a restart.
type state struct {
	Time   time.Time     `json:"time"`   // the node's time at the last reading
	System time.Time     `json:"system"` // the system's time at that reading
	Boot   string        `json:"boot,omitempty"`
	Offset time.Duration `json:"offset_ns,omitempty"` // a person's correction of the system's time
	Held   Reason        `json:"held,omitempty"`
	// PassingOn is set while a box moves Offset into its hardware clock, so that a power cut doesn't apply it twice.
	PassingOn bool `json:"passing_on,omitempty"`
	// Downtime is how far a held time may lag because the node was off. It is zero if the node has run throughout.
	Downtime time.Duration `json:"downtime_ns,omitempty"`
	// Overruled has the peers that a person has contradicted, with how far each was ahead.
	Overruled map[string]time.Duration `json:"overruled_ns,omitempty"`
	Periods   []Period                 `json:"periods"`
	Leaps     []leap                   `json:"leaps,omitempty"`
	FirstRun  time.Time                `json:"first_run"`
	// Followed is when a box last took its daily step from the province.
	Followed time.Time `json:"followed,omitzero"`
	// ZoneAnswered is set once a person has given the time while the system had a foreign time zone.
	ZoneAnswered bool `json:"zone_answered,omitempty"`
}

func (s *state) claimed() time.Time { return s.System.Add(s.Offset) }

func (c *Clock) load() error {
	if c.cfg.Dir == "" {
		return nil
	}
	content, err := os.ReadFile(filepath.Join(c.cfg.Dir, File))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	var stored state
	if err == nil {
		err = json.Unmarshal(content, &stored)
	}
	if err != nil {
		return fmt.Errorf("read %s: %w", File, err)
	}
	c.state = stored
	return nil
}

// Save stores the clock's state for the next start. The caller holds the data directory's lock.
func (c *Clock) Save() error {
	if c.cfg.Dir == "" || c.cfg.Uptime == nil {
		return nil
	}
	c.saving.Lock()
	defer c.saving.Unlock()
	c.mu.Lock()
	c.read()
	c.state.current().Until = c.state.Time
	content, err := json.Marshal(c.state)
	c.mu.Unlock()
	if err != nil {
		return err
	}
	return atomicfile.WriteFile(filepath.Join(c.cfg.Dir, File), content)
}

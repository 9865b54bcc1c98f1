package rollback

import (
	"encoding/json"
	"fmt"

	"github.com/vungxa/vungxa/node/storage/store"
)

// Kind is the kind of this package's local items.
const Kind = "rollback"

const nameState = "state"

// Cause says how a machine learned that it has gone back in time.
type Cause string

// The first three causes are events, which the machine's own files show. The others are evidence of an event, which
// may come long after it, and several times.
const (
	Restored        Cause = "restored"  // by vungxa restore
	MemberRecovered Cause = "recovered" // by vungxa province member recover
	Copied          Cause = "copied"    // the data directory is a copy, which may merely have been moved
	BackupKnowsMore Cause = "backup"    // the backup's place has something of this machine that its store lacks
	PeerKnowsMore   Cause = "peer"      // another machine has
)

func (c Cause) isEvidence() bool { return c == BackupKnowsMore || c == PeerKnowsMore }

// State describes the latest rollback.
type State struct {
	Cause     Cause     `json:"cause"`
	ToMS      int64     `json:"to_ms"`      // what happened after this moment may be missing; 0 if it is unknown
	NoticedMS int64     `json:"noticed_ms"` // never 0
	Recovery  *Recovery `json:"recovery,omitempty"`
	CameBack  int       `json:"came_back,omitempty"`  // entries from the lost time that peers have brought
	ClosedMS  int64     `json:"closed_ms,omitempty"`  // when an administrator closed it
	OnlyMoved bool      `json:"only_moved,omitempty"` // she said that the directory was moved, and nothing was lost

	CodesMarked bool `json:"codes_marked,omitempty"` // Config.MarkCodesStale was called
}

// Recovery says what has come back from the journal of decisions at the backup's place.
type Recovery struct {
	ThroughMS int64 `json:"through_ms"` // the time of the journal's end
	Entries   int   `json:"entries"`
	Items     int   `json:"items"`
}

// IsOpen reports whether there is a rollback that no administrator has closed. s may be nil.
func (s *State) IsOpen() bool { return s != nil && s.ClosedMS == 0 }

// noticed returns the state after a rollback was noticed, or s itself if that is nothing new. s may be nil.
func (s *State) noticed(cause Cause, toMS, nowMS int64) *State {
	if cause.isEvidence() && s != nil && toMS <= s.NoticedMS && !s.OnlyMoved {
		if s.Cause != Copied || !s.IsOpen() {
			return s
		}
		proved := *s // The copy wasn't merely moved.
		proved.Cause = cause
		return &proved
	}
	next := &State{Cause: cause, ToMS: toMS, NoticedMS: max(nowMS, 1)}
	if s.IsOpen() && s.Recovery == nil { // The earlier gap is still there, and so is what has come back from it.
		next.ToMS, next.CameBack = min(toMS, s.ToMS), s.CameBack
	}
	return next
}

// Record is [Service.Notice] for a node of which only the store is open.
func Record(tx *store.Tx, cause Cause, toMS, nowMS int64) error {
	before, err := Read(tx)
	if err != nil {
		return err
	}
	if after := before.noticed(cause, toMS, nowMS); after != before {
		return write(tx, after)
	}
	return nil
}

// Read returns the latest rollback, also if it is closed, or nil if there was none.
func Read(tx *store.Tx) (state *State, err error) {
	value, err := tx.Local(Kind, nameState)
	if err != nil || value == nil {
		return nil, err
	}
	if err := json.Unmarshal(value, &state); err != nil {
		return nil, fmt.Errorf("read the note of the last rollback: %w", err)
	}
	return state, nil
}

func write(tx *store.Tx, state *State) error {
	value, err := json.Marshal(state)
	if err != nil {
		return err
	}
	return tx.PutLocal(Kind, nameState, value)
}

package heartbeat

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/fleet"
	"github.com/vungxa/vungxa/sync/identity"
)

// An office talks to one member of its province at a time, and contacts are too frequent for raft's log.
// So each member regularly pulls from the others what they know of machines: first a summary of all, then
// the record and the missing heartbeats of each machine that differs. Merging only adds, so a member that is
// new, was away or was wiped catches up in the same way, and a round may be cut short at any point.

// pullRequest asks another member for its summaries of all machines or, if Device is set, for that one's heartbeats.
type pullRequest struct {
	Digest string `json:"digest,omitempty"` // of the asker's summaries; if they are the same, none are sent

	Device string  `json:"device,omitempty"`
	Have   []stamp `json:"have,omitempty"` // the runs that the asker holds
	Skip   int     `json:"skip,omitempty"` // where the last page ended
}

type pullResponse struct {
	Summaries []summary `json:"summaries,omitempty"`

	Runs    [][]byte       `json:"runs,omitempty"`    // as they are stored
	Next    int            `json:"next,omitempty"`    // the next page's Skip
	Machine *fleet.Machine `json:"machine,omitempty"` // only on the last page
}

// summary lets members compare their data on a machine. The last contact changes all the time, so Digest omits it.
type summary struct {
	Device  string `json:"device"`
	TouchMS int64  `json:"touch_ms"`
	Digest  string `json:"digest"`
}

// stamp identifies a stored run of heartbeats by its range of numbers, and says when it arrived.
type stamp struct {
	From   uint64 `json:"from"`
	To     uint64 `json:"to"`
	GotMin uint64 `json:"got_min"`          // when it arrived, in minutes since 1970
	Direct bool   `json:"direct,omitempty"` // the machine's clock offset was measured on this run
}

func (s stamp) span() [2]uint64 { return [2]uint64{s.From, s.To} }

func (s stamp) before(other stamp) bool {
	return fleet.Earlier(
		fleet.Heard{GotMin: s.GotMin, Direct: s.Direct}, fleet.Heard{GotMin: other.GotMin, Direct: other.Direct}) > 0
}

const (
	// pageBytes of runs, in base64 and with a machine's record, fit into one call between members.
	pageBytes = 256 << 10
	// maxAhead is how far in the future a contact may lie. A member whose clock is wrong by more would
	// push the true contacts of all others out of the days that are kept.
	maxAhead = time.Hour
	// maxFailures ends a round. One damaged record must not hold up the other machines, but a member
	// that has gone away would fail for each of them.
	maxFailures = 8
)

// Pull fetches the heartbeats and contact times that another member holds. ask calls that member's [Keeper.Answer].
func (k *Keeper) Pull(ask func(request []byte) ([]byte, error)) error {
	own := k.summaries()
	got, err := call(ask, pullRequest{Digest: digest(own)})
	if err != nil {
		return err
	}
	digests := map[string]string{}
	for _, s := range own {
		digests[s.Device] = s.Digest
	}
	var failures []error
	for _, s := range got.Summaries {
		if len(failures) == maxFailures {
			break
		}
		device, err := crdt.ParseDevice(s.Device)
		if err != nil {
			return err
		}
		if _, known := k.cfg.Claims(device); !known || s.TouchMS > k.cfg.Now().Add(maxAhead).UnixMilli() {
			continue // its certificate is still to come, or one of the two clocks is wrong
		}
		if s.Digest != digests[s.Device] {
			if err := k.pullMachine(ask, device); err != nil {
				failures = append(failures, fmt.Errorf("machine %v: %w", device, err))
				continue
			}
		}
		k.touchLast(device, s.TouchMS)
	}
	return errors.Join(failures...)
}

func call(ask func([]byte) ([]byte, error), request pullRequest) (got pullResponse, err error) {
	b, err := json.Marshal(request)
	if err == nil {
		b, err = ask(b)
	}
	if err == nil {
		err = json.Unmarshal(b, &got)
	}
	return got, err
}

func (k *Keeper) touchLast(d crdt.Device, atMS int64) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if m := k.machine(d); atMS > m.TouchMS {
		m.TouchMS, k.dirty[d] = atMS, true
	}
}

// pullMachine fetches one machine's heartbeats and record from another member. It stores the heartbeats first, because
// a record that names a heartbeat keeps it from being pulled again.
func (k *Keeper) pullMachine(ask func([]byte) ([]byte, error), d crdt.Device) error {
	held, err := k.storedRuns(d)
	if err != nil {
		return err
	}
	request := pullRequest{Device: d.String()}
	for _, r := range held {
		request.Have = append(request.Have, r.stamp)
	}
	for {
		got, err := call(ask, request)
		if err == nil {
			err = k.keepRuns(d, got.Runs)
		}
		switch {
		case err != nil:
			return err
		case got.Machine != nil:
			return k.merge(d, *got.Machine)
		case got.Next <= request.Skip:
			return errors.New("the member's answer has neither a record nor a next page")
		}
		request.Skip = got.Next
	}
}

// keepRuns stores runs that aren't here, or that came here later. On a full disk it fails, and the next
// round tries again.
func (k *Keeper) keepRuns(d crdt.Device, runs [][]byte) error {
	if len(runs) == 0 {
		return nil
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	held, err := k.storedRuns(d)
	if err != nil {
		return err
	}
	bySpan := map[[2]uint64]storedRun{}
	for _, r := range held {
		bySpan[r.span()] = r
	}
	return k.cfg.Store.Update(func(tx *store.Tx) error {
		for _, b := range runs {
			r, err := k.decodeRun(d, b)
			if err != nil {
				return err
			}
			old, have := bySpan[r.span()]
			if have && !r.before(old.stamp) {
				continue
			}
			name := cmp.Or(old.name, number(r.From)+"-"+number(r.To)) // another run may begin with the same number
			if err := tx.PutLocal(kindBeats+d.String(), name, b); err != nil {
				return err
			}
		}
		return nil
	})
}

func (k *Keeper) merge(d crdt.Device, theirs fleet.Machine) error {
	k.mu.Lock()
	defer k.mu.Unlock()
	m := k.machine(d)
	if k.isMember(d) {
		*m = m.WithContacts(theirs)
	} else {
		held, err := k.storedRuns(d)
		if err != nil {
			return err
		}
		runs := make([]fleet.Received, len(held))
		for i, r := range held {
			runs[i] = fleet.Received{Run: r.run, GotMin: r.GotMin, Direct: r.Direct}
		}
		*m = fleet.Merge(*m, theirs, runs)
	}
	k.changed(d)
	return k.store()
}

// Answer serves another member's [Keeper.Pull].
func (k *Keeper) Answer(request []byte) ([]byte, error) {
	var asked pullRequest
	if err := json.Unmarshal(request, &asked); err != nil {
		return nil, err
	}
	var out pullResponse
	if asked.Device == "" {
		if all := k.summaries(); digest(all) != asked.Digest {
			out.Summaries = all
		}
		return json.Marshal(out)
	}
	d, err := crdt.ParseDevice(asked.Device)
	if err != nil {
		return nil, err
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	if !k.isMember(d) {
		if out.Runs, out.Next, err = k.missingRuns(d, asked); err != nil {
			return nil, err
		}
	}
	if out.Next == 0 {
		out.Machine = new(k.shared(d))
	}
	return json.Marshal(out)
}

// missingRuns returns a page of the runs that the asker lacks or got later. next is 0 on the last page.
func (k *Keeper) missingRuns(d crdt.Device, asked pullRequest) (page [][]byte, next int, err error) {
	have := map[[2]uint64]stamp{}
	for _, s := range asked.Have {
		have[s.span()] = s
	}
	held, err := k.storedRuns(d)
	size := 0
	for i, r := range held {
		if theirs, has := have[r.span()]; i < asked.Skip || k.isOld(r.GotMin) || has && !r.before(theirs) {
			continue
		}
		if size += len(r.encoded); size > pageBytes {
			return page, i, nil
		}
		page = append(page, r.encoded)
	}
	return page, 0, err
}

func (k *Keeper) isMember(d crdt.Device) bool {
	c, _ := k.cfg.Claims(d)
	return c.Role == identity.RoleHub
}

// shared returns the part of a machine's record that members have in common. For a member, that is only when it ran,
// because each numbers its own heartbeats and starts again when it is wiped. The caller holds mu.
func (k *Keeper) shared(d crdt.Device) fleet.Machine {
	m := cmp.Or(k.machines[d], &fleet.Machine{})
	if k.isMember(d) {
		return fleet.Machine{}.WithContacts(*m)
	}
	return *m
}

func (k *Keeper) summaries() (all []summary) {
	k.mu.Lock()
	defer k.mu.Unlock()
	for d, m := range k.machines {
		if k.digests[d] == "" {
			rest := k.shared(d)
			rest.TouchMS = 0
			k.digests[d] = digest(rest)
		}
		all = append(all, summary{d.String(), m.TouchMS, k.digests[d]})
	}
	slices.SortFunc(all, func(a, b summary) int { return strings.Compare(a.Device, b.Device) })
	return all
}

func digest(v any) string {
	b, _ := json.Marshal(v) // it is plain data
	sum := sha256.Sum256(b)
	return fmt.Sprintf("%x", sum[:12])
}

// TouchedAt notes an earlier contact with a machine.
func (k *Keeper) TouchedAt(d crdt.Device, at time.Time) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if m := k.machine(d); at.UnixMilli() > m.TouchMS && m.Touch(at) {
		k.changed(d)
	}
}

// LastContacts returns when each machine was last in touch, in milliseconds since 1970.
func (k *Keeper) LastContacts() map[crdt.Device]int64 {
	k.mu.Lock()
	defer k.mu.Unlock()
	all, now := map[crdt.Device]int64{}, k.cfg.Now()
	for d, stored := range k.machines {
		if m := *stored; m.TouchMS > 0 {
			dropFuture(&m, now)
			all[d] = min(m.TouchMS, now.UnixMilli())
		}
	}
	return all
}

// Checkpoint returns the newest checkpoint of a scope that a machine was noted to hold, here or at another member.
func (k *Keeper) Checkpoint(d crdt.Device, scope crdt.Scope) crdt.Cite {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.shared(d).Checkpoints[scope]
}

// NoteCheckpoint notes durably that a machine holds a checkpoint.
func (k *Keeper) NoteCheckpoint(d crdt.Device, scope crdt.Scope, at crdt.Cite) error {
	k.mu.Lock()
	defer k.mu.Unlock()
	if !k.machine(d).HoldsCheckpoint(scope, at) {
		return nil
	}
	k.changed(d)
	return k.store()
}

// ProvinceHours returns the hours in which any member of the province, present or former, is known to have run.
func (k *Keeper) ProvinceHours() (ran fleet.Hours) {
	k.mu.Lock()
	defer k.mu.Unlock()
	for d, m := range k.machines {
		if member := *m; k.isMember(d) {
			dropFuture(&member, k.cfg.Now())
			ran = ran.With(member.Touched)
		}
	}
	return ran
}

// storedRun is a run of heartbeats in the store.
type storedRun struct {
	stamp
	name     string
	encoded  []byte
	aheadMin int64
	run      *fleet.Run
}

// storedRuns returns a machine's runs, ordered by their first numbers.
func (k *Keeper) storedRuns(d crdt.Device) (all []storedRun, err error) {
	err = k.cfg.Store.View(func(tx *store.Tx) error {
		return tx.Locals(kindBeats+d.String(), func(name string, b []byte) error {
			r, err := k.decodeRun(d, slices.Clone(b))
			if err == nil {
				r.name = name
				all = append(all, r)
			}
			return err
		})
	})
	return all, err
}

func (k *Keeper) decodeRun(d crdt.Device, b []byte) (storedRun, error) {
	var at kept
	if err := wire.Unmarshal(b, maxKept, &at); err != nil {
		return storedRun{}, err
	}
	read, err := fleet.Read(at.Run, d, k.cfg.Own)
	r, ok := read.(*fleet.Run)
	if !ok || err != nil {
		return storedRun{}, errors.Join(fleet.ErrWord, err)
	}
	return storedRun{stamp: stamp{r.From, r.To(), at.GotMin, at.Direct}, encoded: b, aheadMin: at.AheadMin, run: r}, nil
}

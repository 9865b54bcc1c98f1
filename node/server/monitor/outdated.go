package monitor

import (
	"slices"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/server/requests"
	"github.com/vungxa/vungxa/sync/fleet"
)

// Outdated finds the machines whose program is too old for something that the province has sent them. Such a program
// signs for the record like for any other, and then does nothing, so it can't be left to report that itself.
type Outdated struct {
	Asks  requests.Reader
	Rules func() ([]*rules.Rule, error)
	// Registers counts the registers that each machine's program can't use.
	Registers func([]downlink.Commune) (map[crdt.Device]int, error)
	// Revision rises whenever one of those records changes.
	Revision func() uint64

	mu     sync.Mutex // guards counts
	counts memo.Cache[outdatedKey, map[crdt.Device]int]
}

// sinceChecks is the value of [fleet.Generation] from which a program answers checks and confirms rules.
const sinceChecks = 1

// olderMachines holds the machines that run an older program, by commune.
type olderMachines map[string][]Machine

func (o olderMachines) before(generation uint64, communes ...string) (devices []crdt.Device) {
	for _, commune := range communes {
		for _, m := range o[commune] {
			if m.Last.Generation < generation {
				devices = append(devices, m.Device)
			}
		}
	}
	return devices
}

// outdatedKey has the minute, because receipts change no revision.
type outdatedKey struct {
	revision, heartbeats uint64
	minute               int64
}

// Count returns how many registers, rules and requests each machine can't use. The caller must not change the map.
func (o *Outdated) Count(facts Facts) (map[crdt.Device]int, error) {
	key := outdatedKey{revision: o.Revision(), minute: facts.Now.Truncate(time.Minute).Unix()}
	var communes []downlink.Commune
	older := olderMachines{}
	for _, c := range facts.Communes {
		machines := map[crdt.Device]fleet.Machine{}
		for _, m := range c.Machines {
			if m.CutMS != 0 {
				continue
			}
			machines[m.Device], key.heartbeats = m.Machine, key.heartbeats+m.Last.Number
			if m.Last.Number > 0 && m.Last.Generation < fleet.Generation {
				older[c.Code] = append(older[c.Code], m)
			}
		}
		communes = append(communes, downlink.Commune{Code: c.Code, Machines: machines})
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.counts.Get(key, func() (map[crdt.Device]int, error) {
		counts, err := o.Registers(communes)
		if err != nil || len(older) == 0 {
			return counts, err
		}
		if err := o.countChecks(older, counts); err != nil {
			return nil, err
		}
		return counts, o.countRules(older, facts.Now, counts)
	})
}

func (o *Outdated) countChecks(older olderMachines, counts map[crdt.Device]int) error {
	all, err := o.Asks.Asks("")
	for _, a := range all {
		if !slices.Contains([]string{requests.Doctor, requests.Verify, requests.Files}, a.Kind) {
			continue
		}
		for _, office := range a.Offices {
			for _, device := range older.before(sinceChecks, office.Commune) {
				if o.Asks.AwaitsReply(a, office, device.String()) {
					counts[device]++
				}
			}
		}
	}
	return err
}

// confirmWithin is far more than an office needs to confirm a rule of a kind that it knows.
const confirmWithin = time.Hour

// countRules counts the rules that have reached an office, and that none of its machines has confirmed. A rule that
// needs a newer program counts wherever it was sent, because one machine confirms for its whole office.
func (o *Outdated) countRules(older olderMachines, now time.Time, counts map[crdt.Device]int) error {
	all, err := o.Rules()
	for _, rule := range all {
		hasEnded := rule.Until != "" && rule.Until < max(rule.From, now.Format(time.DateOnly))
		var unable []crdt.Device
		switch {
		case hasEnded:
		case rule.Generation > 0:
			unable = older.before(rule.Generation, slices.Concat(rule.Applied, rule.Arrived, rule.Queued)...)
		case now.Sub(time.UnixMilli(rule.AtMS)) >= confirmWithin:
			unable = older.before(sinceChecks, rule.Arrived...)
		}
		for _, device := range unable {
			counts[device]++
		}
	}
	return err
}

package erasures

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strconv"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/records/schema"
)

const (
	// kindPurged is the local item with the engine's count of erased operations at the last purge.
	kindPurged = "erasure-purged"
	// restFactor is how many times as long as a purge took the next one waits, since a purge keeps a core busy.
	restFactor = 20
	// purgeEvery is how often a node looks for entries that it has stripped on arrival, and for a purge that is due.
	purgeEvery       = 5 * time.Second
	ordersPerReceipt = 64
	program          = "vungxa" // the author of receipts
)

// Part returns the loops that obey orders as they arrive.
func (s *Service) Part() part.Part {
	return part.Part{Name: "erasures", Loops: []loop.Loop{
		{Name: "erasures.apply", Watch: []string{Collection}, Every: time.Hour, Run: s.Apply},
		{
			Name: "erasures.purge", Wake: s.applied, Every: purgeEvery, InStep: true, Run: s.Purge,
			Backoff: loop.Backoff{Max: 15 * time.Minute},
		},
	}}
}

// Apply erases the values of new orders from records and logs.
func (s *Service) Apply(ctx context.Context) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	orders, failed := s.Orders()
	added, err := s.followSavedAgain(ctx, orders)
	if added {
		orders, failed = s.Orders()
	}
	unkept := s.keepCountsOf(ctx, orders)
	if failed = errors.Join(failed, err, unkept); node.CodeOf(unkept) == node.Unavailable {
		return failed // The names are needed once more, when the index is built.
	}
	for _, order := range orders {
		if _, done := s.erased[order.ID]; done {
			continue
		}
		var err error
		for _, rule := range order.Rules {
			err = errors.Join(err, s.cfg.Unfiltered.EraseFields(rule))
		}
		if failed = errors.Join(failed, err); err == nil {
			s.erased[order.ID] = order.Scope
			s.applied.Notify()
		}
	}
	return failed
}

// Purge removes what is left of erased values beside the records, and then saves receipts for the orders. It does
// nothing while it rests from the previous purge, or waits for the night.
func (s *Service) Purge(ctx context.Context) error {
	s.purgeMu.Lock()
	defer s.purgeMu.Unlock()
	s.mu.Lock()
	var orders map[crdt.RecordID]crdt.Scope
	if len(s.erased) > s.reported {
		orders = maps.Clone(s.erased)
	}
	count := s.cfg.Unfiltered.ErasedCount()
	s.mu.Unlock()

	if clean, err := s.purgeThrough(ctx, count, orders != nil); !clean || orders == nil {
		return err
	}
	if err := s.saveReceipts(ctx, orders); err != nil {
		return err
	}
	s.reported = len(orders)
	return nil
}

// purgeThrough purges unless that was done since the engine erased its count of operations, and reports whether
// nothing is left of them.
func (s *Service) purgeThrough(ctx context.Context, count int64, newOrders bool) (clean bool, err error) {
	if count == 0 {
		return true, nil
	}
	mark := strconv.FormatInt(count, 10)
	last, _ := s.cfg.Unfiltered.Local(kindPurged, "count") // A damaged mark only costs another purge.
	if string(last) == mark {
		if !newOrders {
			return true, nil
		}
		// An order for values that were erased before leaves the count as it is, but only a purge finishes it.
		if unfinished, err := s.cfg.Unfiltered.Unobeyed(); err != nil || len(unfinished) == 0 {
			return err == nil, err
		}
	}
	began := s.cfg.Now()
	if rest := s.restEnds.Sub(began); rest > 0 && rest < 24*time.Hour { // A longer rest means a changed clock.
		return false, nil
	}
	if waits, err := s.waitsForNight(began); waits {
		return false, err
	}
	if s.cfg.Purge != nil {
		err = s.cfg.Purge(ctx)
	} else {
		err = s.cfg.Unfiltered.Obey()
	}
	if err == nil && s.cfg.Scrub != nil {
		err = s.cfg.Scrub(ctx)
	}
	s.restEnds = began.Add(restFactor * s.cfg.Now().Sub(began))
	if err == nil {
		err = s.cfg.Unfiltered.StoreLocal(kindPurged, "count", []byte(mark))
	}
	if err == nil {
		err = s.afterNightlyPurge()
	}
	return err == nil, err
}

// saveReceipts confirms those of the orders that this machine hasn't confirmed yet.
func (s *Service) saveReceipts(ctx context.Context, orders map[crdt.RecordID]crdt.Scope) error {
	if s.cfg.Silent {
		return nil
	}
	confirmed, err := s.receipts()
	if err != nil {
		return err
	}
	due := map[crdt.Scope][]string{}
	for id, scope := range orders {
		if !confirmed[receipt{scope, id.String(), s.cfg.Device.String()}] {
			due[scope] = append(due[scope], id.String())
		}
	}
	for scope, ids := range due {
		slices.Sort(ids)
		for some := range slices.Chunk(ids, ordersPerReceipt) {
			if err := s.saveReceipt(ctx, scope, some); err != nil {
				return err
			}
		}
	}
	return nil
}

func (s *Service) saveReceipt(ctx context.Context, scope crdt.Scope, orders []string) (err error) {
	values := map[string]any{fieldMachine: s.cfg.Device.String(), fieldOrders: orders}
	save := engine.Save{
		Officer: program, Class: crdt.ClassRecords, Keeper: schema.KeeperErasures,
		Changes: []engine.Change{{Collection: OfficeReceipts, Values: values}},
	}
	if s.cfg.SaveIn == nil {
		_, err = s.cfg.Unfiltered.Save(ctx, save)
		return err
	}
	save.Scope, save.Changes[0].Collection = scope, provinceReceipts
	_, err = s.cfg.SaveIn(ctx, []engine.Save{save})
	return err
}

// receipt says that a machine has obeyed an order.
type receipt struct {
	scope          crdt.Scope
	order, machine string
}

func (s *Service) receipts() (map[receipt]bool, error) {
	all := map[receipt]bool{}
	add := func(record engine.Placed) error {
		machine := fields.Text(fieldMachine).Get(record.Values)
		for _, order := range fields.List(fieldOrders).Get(record.Values) {
			all[receipt{record.Scope, order, machine}] = true
		}
		return nil
	}
	return all, errors.Join(s.cfg.Unfiltered.EachPlaced(OfficeReceipts, add),
		s.cfg.Unfiltered.EachPlaced(provinceReceipts, add))
}

// Device returns this machine.
func (s *Service) Device() crdt.Device { return s.cfg.Device }

// Confirmations returns when the office's machines have confirmed each order, by the order's id and their devices.
func (s *Service) Confirmations() (map[[2]string]crdt.Stamp, error) {
	all := map[[2]string]crdt.Stamp{}
	return all, s.cfg.Unfiltered.EachPlaced(OfficeReceipts, func(record engine.Placed) error {
		for _, order := range fields.List(fieldOrders).Get(record.Values) {
			all[[2]string{order, fields.Text(fieldMachine).Get(record.Values)}] = record.Stamp
		}
		return nil
	})
}

// Machine is a machine that holds a scope.
type Machine struct {
	Device crdt.Device
	Name   string
	// Lost is set for a revoked or blocked machine, which no order reaches any more.
	Lost bool
	// Program is the version that it last reported, if that differs from this machine's.
	Program string
}

// Status is an order with the machines that aren't known to have obeyed it.
type Status struct {
	Order
	Waiting []Machine
}

// Statuses returns the status of every order, the newest first.
func (s *Service) Statuses() (all []Status, err error) {
	orders, err := s.Orders()
	if err != nil {
		return nil, err
	}
	confirmed, err := s.receipts()
	machines := map[crdt.Scope][]Machine{}
	for _, order := range orders {
		if machines[order.Scope] == nil {
			machines[order.Scope] = s.cfg.Machines(order.Scope)
		}
		waiting := slices.DeleteFunc(slices.Clone(machines[order.Scope]), func(m Machine) bool {
			return confirmed[receipt{order.Scope, order.ID.String(), m.Device.String()}]
		})
		all = append(all, Status{order, waiting})
	}
	return all, err
}

package recovery

import (
	"encoding/json"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/store"
)

// metaLoss is the key of a store's knownLoss. It is absent if there is none.
const metaLoss = "repair/loss"

// knownLoss is what a repair found lost, and what nothing else in the new store would reveal. Backups carry it. It
// counts until the entries are back, or an administrator accepts the loss.
type knownLoss struct {
	Ends    []store.Want // the ends of logs on which no record depends
	Emptied bool         // the store had lost everything, and nobody knows what that was
}

func (k knownLoss) any() bool { return len(k.Ends) > 0 || k.Emptied }

func readLoss(meta func(name string) ([]byte, error)) (k knownLoss, err error) {
	b, err := meta(metaLoss)
	if err != nil || b == nil {
		return k, err
	}
	if err := json.Unmarshal(b, &k); err != nil {
		return k, fmt.Errorf("read what a repair found lost: %w", err)
	}
	return k, nil
}

// write stores the loss, and puts its entries on the damage list, which the status and the heartbeat show.
func (k knownLoss) write(s *store.Store) error {
	if !k.any() {
		return nil
	}
	for _, end := range k.Ends {
		if err := s.Want(end); err != nil {
			return err
		}
	}
	b, err := json.Marshal(k)
	if err != nil {
		return err
	}
	return s.Update(func(tx *store.Tx) error { return tx.PutMeta(metaLoss, b) })
}

// openLoss returns what is still missing of the node's known loss. It also counts a store that was emptied and hasn't
// been repaired yet.
func (n *Node) openLoss() (open knownLoss, err error) {
	if open.Emptied, err = n.Store.Emptied(); err != nil {
		return open, err
	}
	err = n.Store.View(func(tx *store.Tx) error {
		known, err := readLoss(tx.Meta)
		if err != nil {
			return err
		}
		open.Emptied = open.Emptied || known.Emptied
		for _, end := range known.Ends {
			log, err := tx.Log(end.Log)
			if err != nil {
				return err
			}
			if end.From = log.Head.Seq + 1; end.From <= end.To {
				open.Ends = append(open.Ends, end)
			}
		}
		return nil
	})
	if node.CodeOf(err) == node.Damaged {
		err = nil // It is on the damage list now.
	}
	return open, err
}

// findings reports a store's damage together with the loss, and each lost end only once.
func (k knownLoss) findings(damage []store.Damage) (all []Finding) {
	for _, d := range damage {
		if !slices.ContainsFunc(k.Ends, func(end store.Want) bool { return end.Log == d.Log && end.To == d.To }) {
			all = append(all, ofStore(d))
		}
	}
	for _, end := range k.Ends {
		all = append(all, ofStore(store.Damage{Kind: store.DamagedLog, Log: end.Log, From: end.From, To: end.To}))
	}
	if k.Emptied {
		all = append(all, storeEmptied)
	}
	return all
}

// rememberLoss keeps it known that the ends of logs are lost, unless they are only the newest saves, as after a restore
// or on a disk that was put back. held is how far each log of the new store goes.
func (l *logMender) rememberLoss(o RepairOrder, ends []store.Want, held map[crdt.LogID]uint64) error {
	loss := knownLoss{Emptied: l.report.Emptied && o.From == "" && (len(l.report.Lost) == 0 || l.earlier.Emptied)}
	if len(ends) > 0 {
		vanished, err := l.keysVanished(ends, held)
		if err != nil {
			return err
		}
		loss.Ends = slices.DeleteFunc(ends, func(end store.Want) bool {
			return !vanished && !slices.ContainsFunc(l.earlier.Ends, func(known store.Want) bool {
				return known.Log == end.Log && known.To >= end.From
			})
		})
	}
	l.report.Unsettled = l.report.Unsettled || loss.any()
	return loss.write(l.store)
}

// keysVanished reports whether the old store lacked more than its newest commits.
func (l *logMender) keysVanished(ends []store.Want, held map[crdt.LogID]uint64) (vanished bool, err error) {
	if l.report.Emptied || l.report.Unsettled {
		return true, nil
	}
	if l.report.Backup > 0 && (len(l.report.Damaged) > 0 || l.report.ValuesBad > 0) {
		return false, nil // The backup stands in for the damaged files, as in a restore.
	}
	left := map[crdt.Incarnation]bool{}
	for log, seq := range held {
		left[log.Incarnation] = left[log.Incarnation] || seq > 0
	}
	if slices.ContainsFunc(ends, func(end store.Want) bool { return l.own(end.Log) && !left[end.Log.Incarnation] }) {
		return true, nil
	}
	return l.recordsVanished()
}

// recordsVanished reports whether the salvaged entries write a record that wasn't salvaged with them.
func (l *logMender) recordsVanished() (vanished bool, err error) {
	salvaged := map[crdt.RecordID]bool{}
	for r, err := range l.disk.AllRecords(l.ctx) {
		if err != nil {
			return false, err
		}
		salvaged[r.Ref.ID()] = true
	}
	err = l.store.View(func(tx *store.Tx) error {
		return tx.Places(nil, func(place []byte) (bool, error) {
			id, err := store.IDOf(place)
			vanished = !salvaged[id]
			return !vanished, err
		})
	})
	return vanished, err
}

package replica

import (
	"context"
	"encoding/binary"
	"errors"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/sync/reconcile"
)

var errForkResolved = errors.New("this node has taken another history of a forked log")

// giveWay replaces this node's history of a forked log with that of the peer's segment. That outdates all other
// sessions. None of them sees the log in between, or it would ask its peer for the entries that were just removed.
func (d *drive) giveWay(ctx context.Context, s *wire.Segment) error {
	r := d.r
	r.viewing.Lock()
	defer r.viewing.Unlock()
	if d.outdated() {
		return errForkResolved
	}
	if err := r.cfg.Log.GiveWay(s); err != nil {
		return err
	}
	d.forks = r.forks.Add(1)
	if err := r.offerFromFork(s, d.p.Device); err != nil {
		return err
	}
	if r.cfg.Notes != nil { // This comes first, so that no crash leaves the winning history without its rank.
		note := binary.BigEndian.AppendUint64(d.p.Device[:], s.Last())
		if err := r.cfg.Notes.PutNote(r.own, noteFork(s.Log), note); err != nil {
			return err
		}
	}
	return r.cfg.Ingest(ctx, []*wire.Segment{s})
}

// outdated reports whether another session has resolved a fork since this one began. What this one knows of its peer's
// entries and receipts may then be of the losing history. So it ends, and the next one begins with the heads.
func (d *drive) outdated() bool { return d.forks != d.r.forks.Load() }

// noteFork is the name under which Notes stores the answer of gaveWayTo.
func noteFork(log crdt.LogID) string { return "fork/" + log.String() }

// gaveWayTo implements reconcile.Config.GaveWayTo. If the note can't be read, only receipts rank the history.
func (r *Replica) gaveWayTo(log crdt.LogID) (peer crdt.Device, upTo uint64) {
	if r.cfg.Notes == nil {
		return peer, 0
	}
	b, err := r.cfg.Notes.Note(r.own, noteFork(log))
	if err != nil || len(b) != len(peer)+8 {
		return peer, 0
	}
	return crdt.Device(b), binary.BigEndian.Uint64(b[len(peer):])
}

// offerFromFork has a log offered again, from the winning segment s on, to the devices that aren't connected. They may
// have the losing history, unlike the device by, which sent s.
func (r *Replica) offerFromFork(s *wire.Segment, by crdt.Device) error {
	for _, c := range r.cfg.Directory.All() {
		m, err := r.memory(c.Device)
		if err != nil {
			return err
		}
		if c.Device == by || m == nil || m.Given[s.Log].Seq < s.First {
			continue
		}
		err = r.amend(c.Device, func(m *reconcile.Memory) *reconcile.Memory {
			m.Given[s.Log] = reconcile.Known{Seq: s.First - 1}
			delete(m.Carried, s.Log)
			return m
		})
		if err != nil {
			return err
		}
	}
	return nil
}

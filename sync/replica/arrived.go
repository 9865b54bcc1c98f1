package replica

import (
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/sync/reconcile"
)

// mostUnsure is the most attachments for which a session asks at a time whether they have reached the province.
const mostUnsure = 256

// shared returns the scopes that the peer may read.
func (d *drive) shared() []crdt.Scope {
	peer, known := d.s.Peer()
	return slices.DeleteFunc(slices.Clone(d.r.cfg.Scopes), func(s crdt.Scope) bool { return !known || !peer.Covers(s) })
}

// wonder has the session ask the peer which attachments have reached the province, and report those in came that have.
func (d *drive) wonder(came [][32]byte) error {
	files := d.r.cfg.Files
	scopes := d.shared()
	if files == nil || len(scopes) == 0 || d.p.Terms.RecordsOnly {
		return nil
	}
	unsure, err := files.Unsure(scopes, mostUnsure)
	if err != nil {
		return err
	}
	d.s.Wonder(unsure)
	there, err := files.There(scopes, came)
	d.s.Arrived(there)
	return err
}

// whereabouts adds questions and answers about which attachments have reached the province to a bundle. It does so only
// in the first part of a bundle for a single reader.
func (r *Replica) whereabouts(o Order, w *reconcile.Writing) (err error) {
	files := r.cfg.Files
	if files == nil || o.From != nil || len(o.To) != 1 {
		return nil
	}
	scopes := r.readBy(o.To[0])
	if w.Unsure, err = files.Unsure(scopes, mostAsked); err != nil {
		return err
	}
	w.There, err = files.There(scopes, o.Answer.Unsure)
	return err
}

// arrived carries out a session's requests to look up, or to record, which attachments have reached the province.
func (d *drive) arrived(a reconcile.Action) {
	files := d.r.cfg.Files
	switch a := a.(type) {
	case reconcile.Tell:
		var there [][32]byte
		var err error
		if files != nil {
			there, err = files.There(a.Scopes, a.Hashes)
		}
		d.answer(err, func() { d.s.Told(there) })
	case reconcile.Note:
		var err error
		if files != nil {
			if err = files.Arrived(a.Hashes); err == nil {
				d.r.fetching.tell(a.Hashes)
			}
		}
		d.answer(err, d.s.Kept)
	}
}

// tell queues attachments that have reached the province for every running session, and wakes the sessions.
func (f *fetching) tell(hashes [][32]byte) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for d := range f.drives {
		f.drives[d] = append(f.drives[d], hashes...)
	}
	f.wake(nil)
}

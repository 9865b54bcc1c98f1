package replica

import (
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/sync/reconcile"
)

// owed is an attachment that must still be sent to a device, although its entries may have been.
type owed struct {
	_     struct{} `cbor:",toarray"`
	Hash  [32]byte
	Has   uint64 // bytes that the device says it has
	Sent  uint64 // bytes already written to bundles
	Asked bool   // the device asked for it; otherwise it didn't fit with its entries
	Whole bool   // it was written to its end
}

// Bounds of what is remembered of attachments that are owed to one device.
const (
	maxOwed   = 1024
	maxCounts = maxOwed*64 + 512
)

// parcel collects the attachments for one bundle.
type parcel struct {
	files Files // nil: none
	o     Order
	first []reconcile.Content
	r     *Replica
}

func newParcel(r *Replica, o Order) *parcel {
	return &parcel{files: r.cfg.Files, o: o, first: o.Enclosed, r: r}
}

// owed queues the attachments owed to a reader. With Order.After, they continue where the previous drive ended.
func (p *parcel) owed(all []owed) {
	if p.files == nil || p.o.From != nil { // an earlier part has begun with it
		return
	}
	for _, one := range all {
		switch {
		case len(p.o.To) > 1:
			p.first = append(p.first, reconcile.Content{Hash: one.Hash})
		case !p.o.After:
			p.first = append(p.first, reconcile.Content{Hash: one.Hash, Have: one.Has})
		case !one.Whole:
			p.first = append(p.first, reconcile.Content{Hash: one.Hash, Have: one.Sent})
		}
	}
}

// waiting queues the attachments that are kept off the connection to a reader. Their entries have gone that way, so
// nothing else would bring them into the bundle.
func (p *parcel) waiting(reader crdt.Device) error {
	if p.files == nil || p.o.From != nil || p.o.After || !p.r.filesWait(reader) {
		return nil
	}
	hashes, err := p.files.Unsure(p.r.readBy(reader), maxOwed)
	for _, hash := range hashes {
		p.first = append(p.first, reconcile.Content{Hash: hash})
	}
	return err
}

// mostAsked is how many attachments one reader is asked for at a time.
const mostAsked = 64

// lacked returns the attachments to request, in the first part of a bundle with a single reader.
func (p *parcel) lacked() (all []reconcile.Content, err error) {
	if p.files == nil || p.o.From != nil || p.o.After || len(p.o.To) != 1 {
		return nil, nil
	}
	scopes := p.r.readBy(p.o.To[0])
	if len(scopes) == 0 {
		return nil, nil
	}
	except := map[[32]byte]bool{}
	for len(all) < mostAsked {
		c, err := p.files.LacksForBundle(scopes, except)
		if err != nil || c == nil {
			return all, err
		}
		except[c.Hash] = true
		all = append(all, *c)
	}
	return all, nil
}

// readBy returns the scopes that a device may read, which are none without a certificate.
func (r *Replica) readBy(d crdt.Device) []crdt.Scope {
	reader, ok := r.cfg.Directory.ByDevice(d)
	return slices.DeleteFunc(slices.Clone(r.cfg.Scopes), func(s crdt.Scope) bool { return !ok || !reader.Covers(s) })
}

// enclose adds a segment's attachments to the bundle being written. It does nothing in a network session.
func (d *drive) enclose(seg *wire.Segment) error {
	files := d.r.cfg.Files
	if !d.alone || files == nil || seg == nil {
		return nil
	}
	named, err := files.Named(seg)
	for _, hash := range named {
		d.s.Enclose(reconcile.Content{Hash: hash})
	}
	return err
}

// keepEnclosed stores a piece of an attachment that came in a bundle, skipping the bytes that are already here.
func (d *drive) keepEnclosed(a reconcile.Append) error {
	files := d.r.cfg.Files
	if files == nil {
		return reconcile.Refuse(reconcile.Unavailable, "attachments")
	}
	a, err := unstored(files, a)
	if err != nil || len(a.Bytes) == 0 {
		return err
	}
	if !d.r.fetching.seize(d, a.Hash) {
		return reconcile.Refuse(reconcile.Unavailable, "another device is already sending it")
	}
	if a, err = unstored(files, a); err != nil || len(a.Bytes) == 0 { // A session may have stored more meanwhile.
		return err
	}
	err = d.r.fetching.append(d, files, a)
	if err == nil {
		d.pieces++
		_, _, err = files.Have(a.Hash) // That makes it durable. Asking for it again would take another journey.
	}
	return err
}

// unstored returns the part of a piece that isn't stored yet.
func unstored(files Files, a reconcile.Append) (reconcile.Append, error) {
	have, whole, err := files.Have(a.Hash)
	switch {
	case err != nil || whole || a.Offset+uint64(len(a.Bytes)) <= have:
		return reconcile.Append{}, err
	case a.Offset > have:
		return reconcile.Append{}, reconcile.Refuse(reconcile.Missing, "the pieces before it haven't come")
	}
	a.Bytes, a.Offset = a.Bytes[have-a.Offset:], have
	return a, nil
}

// seize claims one attachment for the bundle that is being read, unless another bundle is delivering it. A session
// gives way after the piece that it is storing: its peer may lack the file, and the drive would have to travel again.
func (f *fetching) seize(d *drive, hash [32]byte) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	for f.storing[hash] {
		f.stored.Wait()
	}
	if c := f.by[hash]; c.by != nil && c.by != d && c.by.alone {
		return false
	}
	f.by[hash] = claim{by: d, at: d.r.cfg.Now(), resumed: true}
	return true
}

// release drops the claim on an attachment that bundle import d holds, so that sessions can fetch the rest of it.
func (f *fetching) release(d *drive) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.drop(d)
}

// carriedOwed returns the attachments that must still be sent to a device once the bundle part w is on a USB drive.
func carriedOwed(before []owed, w *Written) (now []owed) {
	left := map[[32]byte]uint64{}
	for _, c := range w.Enclosed {
		left[c.Hash] = c.Have
	}
	for _, one := range before {
		sent, unfinished := left[one.Hash]
		delete(left, one.Hash)
		if one.Whole = !unfinished; unfinished {
			one.Sent = sent
		}
		if unfinished || one.Asked {
			now = append(now, one)
		}
	}
	for _, c := range w.Enclosed {
		if _, fresh := left[c.Hash]; fresh && len(now) < maxOwed {
			now = append(now, owed{Hash: c.Hash, Sent: c.Have})
		}
	}
	return now
}

// askedOwed returns the attachments to send to a device after reading its newest bundle: those it asks for, and those
// never written out. With again, the earlier requests came from another part of the same bundle, and are kept.
func askedOwed(before []owed, asked []reconcile.Content, again bool) (now []owed) {
	for _, c := range asked {
		now = append(now, owed{Hash: c.Hash, Has: c.Have, Sent: c.Have, Asked: true})
	}
	for _, one := range before {
		known := slices.ContainsFunc(now, func(n owed) bool { return n.Hash == one.Hash })
		if !known && (one.Asked && again || !one.Whole) {
			now = append(now, one)
		}
	}
	return now
}

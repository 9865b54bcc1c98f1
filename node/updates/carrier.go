package updates

import (
	"errors"
	"slices"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/firmware/update"
	"github.com/vungxa/vungxa/sync/reconcile"
)

// Carrier says which parts may travel between this node and its peers. It doesn't ask who signed a
// manifest: the machine that runs a program does.
type Carrier struct {
	Records Records
	Shelf   *update.Shelf
	Device  string
	Relays  bool   // it also fetches what the office's other machines need
	Metered bool   // ... but no whole file, unless the province is in a hurry
	Arrived func() // a part is whole

	mu       sync.Mutex // guards what follows
	revision [2]uint64  // of the records from which they were read
	offered  map[update.Hash]offeredPart
	needed   []update.Part
}

type offeredPart struct {
	update.Part
	scopes []crdt.Scope
	atOnce bool
}

// read brings offered and needed up to date. The caller holds mu. A province needs nothing, so
// the reports of a thousand machines don't make it read again.
func (c *Carrier) read() error {
	revision := [2]uint64{c.Records.Revision(Offers)}
	if c.Device != "" {
		revision[1] = c.Records.Revision(Reports)
	}
	if c.offered != nil && c.revision == revision {
		return nil
	}
	offers, err := readOffers(c.Records)
	if err != nil {
		return err
	}
	offered, manifests := map[update.Hash]offeredPart{}, map[string][]update.Part{}
	for _, o := range offers {
		if manifests[string(o.signed)] == nil {
			manifests[string(o.signed)] = o.parts()
		}
		for _, p := range manifests[string(o.signed)] {
			offered[p.Hash] = offeredPart{p, append(offered[p.Hash].scopes, o.record.Scope), o.atOnce}
		}
	}
	needed, err := c.needs(offers, offered)
	if err == nil {
		c.revision, c.offered, c.needed = revision, offered, needed
	}
	return err
}

func (o offer) parts() []update.Part {
	m, err := update.Peek(o.signed)
	if err != nil {
		return nil // the machines report it
	}
	return m.Parts()
}

func (c *Carrier) needs(offers []offer, offered map[update.Hash]offeredPart) (needed []update.Part, err error) {
	if c.Device == "" {
		return nil, nil
	}
	reports, err := readReports(c.Records)
	for _, r := range reports {
		var h update.Hash
		open := slices.ContainsFunc(offers, func(o offer) bool { return o.version == r.version && !o.withdrawn })
		if !open || r.State != Fetching || h.UnmarshalText([]byte(r.part)) != nil {
			continue
		}
		p, known := offered[h]
		if known && (r.Device == c.Device || c.Relays && (!c.Metered || !p.Whole() || p.atOnce)) {
			needed = append(needed, p.Part)
		}
	}
	return needed, err
}

// Part finds one that an offer names, and the scopes of the communes that were offered it.
// Records that can't be read name none: attachments go on travelling.
func (c *Carrier) Part(hash [32]byte) (update.Part, []crdt.Scope) {
	c.mu.Lock()
	defer c.mu.Unlock()
	_ = c.read() // the machine tells of it
	p := c.offered[hash]
	return p.Part, p.scopes
}

// Needed are the parts for which a machine waits that this one fetches for.
func (c *Carrier) Needed() ([]update.Part, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	err := c.read()
	return c.needed, err
}

// Lacks gives one of those that isn't here yet, other than except; nil: there is none.
func (c *Carrier) Lacks(except map[[32]byte]bool) (*reconcile.Content, error) {
	needed, err := c.Needed()
	if err != nil {
		return nil, err
	}
	return firstLacked(c.Shelf, needed, except)
}

func firstLacked(shelf *update.Shelf, needed []update.Part, except map[[32]byte]bool) (*reconcile.Content, error) {
	for _, p := range needed {
		if except[p.Hash] {
			continue
		}
		have, err := shelf.Have(p)
		if err != nil {
			return nil, err
		}
		if have < p.Size {
			return &reconcile.Content{Hash: p.Hash, Have: uint64(have)}, nil
		}
	}
	return nil, nil
}

// Append keeps a piece, or gives a *reconcile.Refusal; another error is the disk's.
func (c *Carrier) Append(p update.Part, offset, total uint64, b []byte) error {
	if total != uint64(p.Size) || offset > total {
		return reconcile.Refuse(reconcile.Malformed, "part %v of %d bytes", p.Hash, total)
	}
	whole, err := c.Shelf.Append(p, int64(offset), b)
	switch {
	case errors.Is(err, update.ErrContent):
		return reconcile.Refuse(reconcile.Malformed, "part %v", p.Hash)
	case errors.Is(err, update.ErrPlace):
		return reconcile.Refuse(reconcile.Order, "part %v at %d", p.Hash, offset)
	case whole:
		c.Arrived()
	}
	return err
}

// manifestField is the number of BanKe.
const manifestField = 2

// Enclosed are the deltas of the offers in an entry. They go on the same stick, which saves the
// courier a journey there and back.
func Enclosed(entry *crdt.Entry) (hashes [][32]byte) {
	for _, op := range entry.Ops {
		var signed string
		if op.Collection != Offers || op.Field != manifestField || wire.Unmarshal(op.Value, 2*update.MaxSigned, &signed) != nil {
			continue
		}
		for _, p := range (offer{signed: []byte(signed)}).parts() {
			if !p.Whole() {
				hashes = append(hashes, p.Hash)
			}
		}
	}
	return hashes
}

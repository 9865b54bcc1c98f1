package updates

import (
	"errors"
	"slices"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/firmware/update"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/sync/reconcile"
)

// Carrier decides which parts of releases are transferred between this node and its peers. It doesn't verify a
// manifest's signature; the machine that runs the program does.
type Carrier struct {
	Records Records
	Shelf   *update.Shelf
	Device  string
	Relays  bool   // it also fetches what the office's other machines need
	Metered bool   // but no whole file, unless the province's offer is urgent
	Arrived func() // called when a part is complete
	// Paused, unless nil, reports whether downloads wait for the monthly data allowance.
	Paused func() bool

	mu       sync.Mutex        // guards what follows
	revision memo.Mark[uint64] // of the records from which they were read
	offered  map[update.Hash]offeredPart
	needed   []update.Part
}

type offeredPart struct {
	update.Part
	scopes []crdt.Scope
	atOnce bool
}

// read reloads which parts of releases are offered and needed, if the records have changed. The caller holds mu. A
// province needs nothing, so the reports of a thousand machines don't make it read again.
func (c *Carrier) read() error {
	revision := c.Records.Revision(Offers)
	if c.Device != "" {
		revision += c.Records.Revision(Reports)
	}
	return c.revision.Do(revision, c.readParts)
}

func (c *Carrier) readParts() error {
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
		c.offered, c.needed = offered, needed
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

// Part returns the offered part with a hash, and the scopes of the communes that were offered it. Unreadable records
// are treated as naming no parts, so that attachments still sync.
func (c *Carrier) Part(hash [32]byte) (update.Part, []crdt.Scope) {
	c.mu.Lock()
	defer c.mu.Unlock()
	_ = c.read() // the Machine reports the error
	p := c.offered[hash]
	return p.Part, p.scopes
}

// Needed returns the parts that this machine, or one that it fetches for, is waiting for.
func (c *Carrier) Needed() ([]update.Part, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	err := c.read()
	return c.needed, err
}

// Lacks returns a needed part that isn't here yet and isn't in except, or nil if there is none.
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

// Append stores the bytes b at offset in a release's part, whose size the peer gives as total. It returns a
// *reconcile.Refusal for an invalid piece; other errors come from the disk.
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

// manifestField is the field number of BanKe, an offer's manifest.
const manifestField = 2

// Enclosed returns the hashes of the deltas that the offers in an entry name. They go on the same USB drive, which
// saves the courier a round trip.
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

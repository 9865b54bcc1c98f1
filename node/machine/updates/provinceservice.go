package updates

import (
	"context"
	"crypto/ed25519"
	"slices"
	"sync"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/sync/hub"
)

// ProvinceConfig is what a ProvinceService needs.
type ProvinceConfig struct {
	Transfer *Transfer
	Console  Console

	// Store holds the shared items, and StoreItem writes one on this server only.
	Store     *store.Store
	StoreItem func(kind, name string, value []byte) error

	// SaveIn saves records in the scopes of communes.
	SaveIn func(context.Context, []engine.Save) ([][]crdt.RecordID, error)
	// Communes are all communes of the province, and Joined returns those that have joined it.
	Communes []places.Commune
	Joined   func() ([]places.Commune, error)
	// Fleet returns the machines in use, by commune.
	Fleet func() (map[string][]FleetMachine, error)
	// WithdrawAll, unless nil, takes a release back from all communes, and ends its waves too.
	WithdrawAll func(ctx context.Context, by, version string) error
	// OpenKey opens the province's key. It looks in the folder too, unless that is empty.
	OpenKey func(folder, passphrase string) (ed25519.PrivateKey, error)
	// Cluster is nil if the province has one server.
	Cluster *Cluster

	Now func() time.Time
}

// ProvinceService keeps a province's releases, and offers them to its communes.
type ProvinceService struct {
	// Releases is for other features that make offers, such as the roadmap.
	Releases *Province

	cfg          ProvinceConfig
	itemsChanged loop.Signal
	copying      sync.Mutex // held while the shared items are copied to the shelf
}

// NewProvince returns the updater of a province's server.
func NewProvince(cfg ProvinceConfig) *ProvinceService {
	node := cfg.Transfer.cfg
	p := &ProvinceService{cfg: cfg, itemsChanged: loop.NewSignal(), Releases: &Province{
		Records: node.Records, SaveIn: cfg.SaveIn, Shelf: node.Shelf,
		Keys: []ed25519.PublicKey{node.Self.Authority}, Now: cfg.Now, Fleet: cfg.Fleet,
	}}
	if cfg.Cluster != nil {
		p.Releases.Share = p.share
	}
	return p
}

// Part returns what updates add to a province's server.
func (p *ProvinceService) Part() part.Part {
	result := part.Part{
		Name: partName,
		Jobs: []part.Job{p.cfg.Console.job(p.handle)},
		Items: []part.Item{{Kind: kindRelease, Apply: func(_ hub.Item, store func() error) error {
			defer p.itemsChanged.Notify()
			return store()
		}}},
	}
	if p.cfg.Cluster != nil {
		result.Loops = []loop.Loop{{
			Name: "updates.shelf", Run: p.followItems, Every: time.Hour, Wake: p.itemsChanged,
			Backoff: loop.Backoff{Min: time.Minute, Max: time.Minute},
		}}
	}
	return result
}

func (p *ProvinceService) handle(ctx context.Context, r Request) (response Response, err error) {
	if r.Do != "status" {
		if err := p.CatchUp(ctx); err != nil {
			return response, err
		}
	}
	switch r.Do {
	case "trust":
		var key ed25519.PrivateKey
		if key, err = p.cfg.OpenKey(r.Folder, r.Passphrase); err == nil {
			err = p.Releases.Trust(key, r.Keys)
		}
	case "add":
		response.Added = &Release{}
		if *response.Added, err = p.Releases.Add(r.Folder); err == nil && p.cfg.Cluster != nil {
			err = p.awaitCopy(ctx, response.Added.Version)
		}
	case "offer":
		if r.Communes, err = p.recipients(r.Communes); err == nil {
			err = p.Releases.Offer(ctx, p.cfg.Console.by(ctx), r.Version, r.Communes, r.AtOnce)
		}
	case "withdraw":
		if len(r.Communes) == 0 && p.cfg.WithdrawAll != nil {
			err = p.cfg.WithdrawAll(ctx, p.cfg.Console.by(ctx), r.Version)
		} else {
			err = p.Releases.Withdraw(ctx, p.cfg.Console.by(ctx), r.Version, r.Communes)
		}
	case "now":
		err = ErrNoUpdates
	}
	if err != nil {
		return response, err
	}
	if response.Releases, err = p.Releases.Releases(); err == nil {
		response.Outcomes, err = p.Releases.Outcomes(r.Version)
	}
	return response, err
}

// recipients returns the codes of the named communes, or of all that have joined if none is named.
func (p *ProvinceService) recipients(named []string) (codes []string, err error) {
	joined, err := p.cfg.Joined()
	if err != nil {
		return nil, err
	}
	for _, c := range joined {
		codes = append(codes, c.Code)
	}
	for _, code := range named {
		switch {
		case slices.Contains(codes, code):
		case slices.ContainsFunc(p.cfg.Communes, func(c places.Commune) bool { return c.Code == code }):
			return nil, node.Errorf(node.NotFound, "Xã %s chưa tham gia tỉnh, nên chưa gửi cho xã nào. Hãy bỏ xã đó ra.",
				"the commune %s hasn't joined the province, so nothing was offered; leave it out", code)
		default:
			return nil, node.Errorf(node.NotFound,
				"Xã %s không thuộc tỉnh này.", "the commune %s isn't in this province", code)
		}
	}
	if len(named) > 0 {
		return named, nil
	}
	return codes, nil
}

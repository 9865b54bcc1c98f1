package updates

import (
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"os"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/firmware/update"
	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/replica"
)

// recheckEvery is how often a machine that waits, for instance for the office to close, looks at the clock.
const recheckEvery = 5 * time.Minute

// Syncer is what an Office needs of the replica.
type Syncer interface {
	// Peers returns the state of each connection.
	Peers() []replica.State
	// Speak starts a round of syncing with all connected peers.
	Speak()
	// Came tells peers that a file has arrived by another way.
	Came(hash [32]byte)
}

// OfficeConfig is what an Office needs.
type OfficeConfig struct {
	Transfer *Transfer
	Dir      string // the data directory
	Version  string // of the running program
	Console  Console

	Save     func(context.Context, engine.Save) ([]crdt.RecordID, error)
	Syncer   func() Syncer
	Calendar func() (*deadline.Calendar, error)
	// PageURL returns the address of this node's page, which a program on trial has to serve.
	PageURL func() string
	// Unlock opens the key file with the secrets that this program was started with, as the next one will have to.
	Unlock func() error
	// Restart ends the program, so that the launcher starts the one that the shelf names. Nil means that nothing would.
	Restart func()
	// Slots is nil except on a machine that boots whole images.
	Slots update.Slots
	// NotProvince refuses the requests that only a province can carry out.
	NotProvince error

	Now func() time.Time
	Log *slog.Logger
}

// Office installs on this machine the releases that its province offers.
type Office struct {
	cfg     OfficeConfig
	host    host
	Machine *Machine

	proved, waiting bool // used only by the loop
}

// NewOffice returns the updater of an office's machine.
func NewOffice(cfg OfficeConfig) *Office {
	file, _ := os.Executable() // If this fails, the machine reports it when it needs the file.
	system := runtime.GOOS
	if cfg.Slots != nil {
		file, system = cfg.Slots.Image(), "image"
	}
	t := cfg.Transfer
	o := &Office{cfg: cfg, host: host{cfg: cfg, startedMS: cfg.Now().UnixMilli()}}
	o.Machine = &Machine{
		Records: t.cfg.Records, Save: cfg.Save, Carrier: t.offered, Node: o.host, Now: cfg.Now, Wake: t.arrived.Notify,
		Self: Report{
			Device: t.offered.Device, Name: t.cfg.Self.Claims.Name,
			System: system + "/" + runtime.GOARCH, MemoryMiB: memoryMiB(),
		},
		Dir: cfg.Dir, Version: cfg.Version, File: file, Format: StoreFormat(cfg.Dir),
		Slots: cfg.Slots, Fixed: cfg.Restart == nil, Log: cfg.Log,
	}
	return o
}

// memoryMiB returns the size of the machine's memory. It returns zero on other systems than Linux.
func memoryMiB() int64 {
	info, _ := os.ReadFile("/proc/meminfo")
	var kib int64
	_, _ = fmt.Sscanf(string(info), "MemTotal: %d", &kib)
	return kib >> 10
}

// Part returns what updates add to an office's machine.
func (o *Office) Part() part.Part {
	p := part.Part{
		Name: partName,
		Jobs: []part.Job{o.cfg.Console.job(o.handle)},
	}
	if o.cfg.Restart != nil {
		p.Loops = []loop.Loop{{
			Name: "updates.install", Run: o.followOffers, Next: o.nextCheck,
			Watch: []string{Offers, Reports}, Wake: o.cfg.Transfer.arrived,
			Backoff: loop.Backoff{Min: 30 * time.Second, Max: recheckEvery},
		}}
	}
	return p
}

// Standing returns the running version, and what has become of the newest that was offered.
func (o *Office) Standing() (Standing, error) { return o.Machine.Standing() }

// followOffers takes the next step of an update. Before the first, a program on trial has to prove itself.
func (o *Office) followOffers(ctx context.Context) (err error) {
	if !o.proved {
		o.proved = true
		stays, err := o.Machine.Prove(ctx, o.checkPage)
		if err != nil {
			o.cfg.Log.Error("the outcome of a new program's trial can't be recorded", "error", err)
		}
		if !stays {
			return loop.ErrDone
		}
	}
	o.waiting, err = o.Machine.Step(ctx)
	o.cfg.Syncer().Speak() // Other parts may be needed now.
	return err
}

func (o *Office) nextCheck() time.Duration {
	if o.waiting {
		return recheckEvery
	}
	return 0
}

// checkPage requests the node's page as a browser would.
func (o *Office) checkPage(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, o.cfg.PageURL(), nil)
	if err != nil {
		return err
	}
	response, err := (&http.Transport{DisableKeepAlives: true}).RoundTrip(request)
	if err != nil {
		return err
	}
	body, err := io.ReadAll(io.LimitReader(response.Body, 1<<20))
	if err = errors.Join(err, response.Body.Close()); err != nil {
		return err
	}
	if response.StatusCode != http.StatusOK || !strings.Contains(string(body), "<script") {
		return fmt.Errorf("the page answers %s, with %d bytes", response.Status, len(body))
	}
	return nil
}

// handle carries out a request. In an office without a province, whoever has the console decides what is installed.
func (o *Office) handle(ctx context.Context, r Request) (response Response, err error) {
	node := o.cfg.Transfer.cfg
	own := Province{Shelf: node.Shelf, Keys: o.host.ProvinceKeys(), Now: o.cfg.Now}
	switch standalone := len(o.host.provinces()) == 0; {
	case r.Do == "trust" && standalone:
		if check := o.cfg.Console.CheckTrust; check != nil {
			if err := check(ctx); err != nil {
				return Response{}, err
			}
		}
		err = own.Trust(node.Self.Keys.Seal, r.Keys)
	case r.Do == "add" && standalone:
		response.Added = &Release{}
		*response.Added, err = own.Add(r.Folder)
		o.Machine.Wake()
	case r.Do == "add":
		var parts []update.Part
		response.Added = &Release{}
		*response.Added, parts, err = o.Machine.Add(r.Folder)
		for _, p := range parts {
			o.cfg.Syncer().Came(p.Hash)
		}
	case r.Do == "now":
		err = o.Machine.Ask()
	case r.Do != "status":
		err = o.cfg.NotProvince
	}
	if err != nil {
		return response, err
	}
	standing, err := o.Machine.Standing()
	response.Office = &standing
	return response, err
}

// host implements [Node].
type host struct {
	cfg       OfficeConfig
	startedMS int64
}

func (h host) provinces() (keys []ed25519.PublicKey) {
	for _, authority := range h.cfg.Transfer.cfg.Self.Directory.Above(identity.AuthorityProvince) {
		keys = append(keys, authority.Key)
	}
	return keys
}

func (h host) ProvinceKeys() []ed25519.PublicKey {
	if keys := h.provinces(); len(keys) > 0 {
		return keys
	}
	return []ed25519.PublicKey{identity.Public(h.cfg.Transfer.cfg.Self.Keys.Seal)}
}

func (h host) Working() (bool, error) {
	calendar, err := h.cfg.Calendar()
	return err != nil || calendar.Works(h.cfg.Now(), Peace), err
}

func (h host) Reopens() bool { return h.cfg.Unlock() == nil }

func (h host) Connected() bool {
	return slices.ContainsFunc(h.cfg.Syncer().Peers(), func(p replica.State) bool {
		return p.Connected && p.LastContactMS != nil && *p.LastContactMS >= h.startedMS
	})
}

func (h host) Greet(ctx context.Context, p *update.Program) error {
	return h.cfg.Transfer.cfg.Shelf.Greet(ctx, p)
}

func (h host) Again() {
	h.cfg.Log.Info("the node stops to change to another version of the program")
	h.cfg.Restart()
}

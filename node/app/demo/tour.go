package demo

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/vungxa/vungxa/node/app/api"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/base/system/ports"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/sync/identity"
)

// Centre is the fourth node of a demo with a tour.
var Centre = Node{
	Name: "centre", Title: "Máy chủ trung ương", Role: identity.RoleHub,
	Officer: datadir.Officer{ID: "can-bo-trung-uong", Name: "Trần Quốc Toàn"},
}

// TourCommunes is the number of communes in a demo with a tour.
const TourCommunes = 12

// tourState is stored with a complete demo, so that the tour and its link are the same at every start.
type tourState struct {
	Secret     string `json:"secret"`
	Dossier    string `json:"dossier"`     // the one that a visitor edits on two machines
	LookupCode string `json:"lookup_code"` // on that dossier's slip
	HamletSlip string `json:"hamlet_slip"` // what stands after its #
	Report     string `json:"report"`      // the one for which the hamlets are asked
	Request    string `json:"request"`     // to the hamlets
}

// makeTour creates the nodes and their past.
func makeTour(ctx context.Context, dir string, o Order, opts daemon.Options) error {
	if err := makeHome(ctx, dir, o, opts); err != nil {
		return err
	}
	return makeCountry(ctx, dir, o, opts)
}

// makeHome creates [Nodes] and their past, and removes what an interrupted start has left of any node.
func makeHome(ctx context.Context, dir string, o Order, opts daemon.Options) error {
	o.Communes, o.Roadmap, opts.NoReserves = TourCommunes, nil, true
	further := []Node{Centre}
	for _, code := range otherProvinces {
		further = append(further, provinceNode(code))
	}
	if err := vacant(dir, further...); err != nil {
		return err
	}
	if err := provision(dir, commune, Nodes[founder:], opts); err != nil {
		return err
	}
	return makeOwnProvince(ctx, dir, o, opts)
}

// makeCountry creates [TourNodes] and their past. They know nothing of each other, or of [Nodes], until they run.
func makeCountry(ctx context.Context, dir string, o Order, opts daemon.Options) error {
	o.Communes, o.Roadmap, opts.NoReserves = TourCommunes, nil, true
	var group errgroup.Group
	group.Go(func() error { return foundServer(ctx, filepath.Join(dir, Centre.Name), Centre, places.Country, opts) })
	for i, code := range otherProvinces {
		group.Go(func() error { return makeOtherProvince(ctx, dir, code, uint64(1+i), o, opts) })
	}
	if err := group.Wait(); err != nil {
		return fmt.Errorf("make the other sample provinces and the centre: %w", err)
	}
	return nil
}

// makeOwnProvince founds the province of the tour's office, and gives all its communes their past.
func makeOwnProvince(ctx context.Context, dir string, o Order, opts daemon.Options) error {
	early := opts
	early.Now = func() time.Time { return o.Now.AddDate(0, 0, -foundedDaysAgo) }
	if err := joinProvince(ctx, dir, commune, early); err != nil {
		return fmt.Errorf("join the sample province: %w", err)
	}
	var group errgroup.Group
	group.Go(func() error { return replayOffice(ctx, dir, Scope(), o, opts) })
	if err := errors.Join(settle(ctx, dir, commune, o, opts), group.Wait()); err != nil {
		return fmt.Errorf("replay the sample communes' work: %w", err)
	}
	return lead(ctx, dir, commune, o, opts)
}

// HasTour reports whether the complete demo in dir was made with [Order.Tour].
func HasTour(dir string) (bool, error) {
	d, err := readDone(dir)
	return d.Tour != nil, err
}

// ListenTour opens the loopback port of the tour's page, which follows those of [Nodes]. It fails if the next port, the
// centre's, is taken.
func ListenTour(listen string) (net.Listener, error) {
	host, first, err := split(listen)
	if err != nil {
		return nil, err
	}
	page, centre := tourAddresses(host, first)
	l, err := ports.ListenPage(centre, "--listen")
	if err != nil {
		return nil, err
	}
	if err := l.Close(); err != nil {
		return nil, err
	}
	return ports.ListenPage(page, "--listen")
}

// tourAddresses returns where the tour's page and the centre's listen, given the demo's first port.
func tourAddresses(host string, first int) (page, centre string) {
	at := func(port int) string { return net.JoinHostPort(host, strconv.Itoa(port)) }
	if first == 0 {
		return at(0), at(0)
	}
	return at(first + portsWanted), at(first + portsWanted + 1)
}

// addressCentre assigns the port of the centre's page, if the directory has a demo's centre.
func addressCentre(dir, host string, first int) error {
	if !datadir.IsNode(dir) {
		return nil
	}
	c, err := datadir.ReadConfig(dir)
	if err != nil || !c.Demo {
		return err
	}
	_, c.HTTP = tourAddresses(host, first)
	return c.Write(dir)
}

// stage is how far the start of a tour has come.
type stage int

const (
	makingHome    stage = iota // no node runs yet
	playingOffice              // the laptop, the box and the province sync, and get today's work
	makingCountry              // their roles are open
	joiningCentre              // all nodes run
	complete
)

// Tour starts a demo with a tour, and serves its first page. That page answers from the beginning, and opens each role
// as soon as its machine is ready. It has a port of its own, and is no part of a node.
type Tour struct {
	dir    string
	opts   daemon.Options
	secret string
	isMade bool // an earlier start has completed the demo

	mu    sync.Mutex // guards stage and state
	stage stage
	state tourState

	visiting sync.Mutex // held while a visitor's request works on the nodes; guards sessions and devices
	sessions map[seat]*session
	devices  map[string]string // by data directory, relative to dir
}

// OpenTour returns the tour of the demo in dir, which need not exist yet. It writes nothing.
func OpenTour(dir string, opts daemon.Options) (*Tour, error) {
	t := &Tour{dir: dir, opts: opts, sessions: map[seat]*session{}, devices: map[string]string{}}
	d, err := readDone(dir)
	if errors.Is(err, os.ErrNotExist) {
		secret := make([]byte, 16)
		_, err = io.ReadFull(opts.Rand, secret)
		t.secret = hex.EncodeToString(secret)
		return t, err
	}
	if err != nil {
		return nil, err
	}
	if d.Tour == nil || d.Tour.Secret == "" {
		return nil, fmt.Errorf("the demo in %s has no tour", dir)
	}
	t.secret, t.isMade, t.stage, t.state = d.Tour.Secret, true, playingOffice, *d.Tour
	return t, nil
}

// Link returns the link of the first page on a listener. It signs anyone in.
func (t *Tour) Link(l net.Listener) string {
	return fmt.Sprintf("http://%s/tour#key=%s", l.Addr(), t.secret)
}

// Serve serves the first page until ctx ends.
func (t *Tour) Serve(ctx context.Context, l net.Listener) (err error) {
	server := api.Server(t.handler(l.Addr().String()), t.opts.Log)
	stopped := make(chan error, 1)
	go func() { stopped <- server.Serve(l) }()
	select {
	case <-ctx.Done():
	case err = <-stopped:
	}
	return errors.Join(err, server.Close())
}

// Start makes the demo unless it is complete, and returns when every role is open. It calls run to have nodes opened
// and run in the background: at the first start [Nodes] and later [TourNodes], and otherwise all together. listen is as
// for [Address].
func (t *Tour) Start(ctx context.Context, o Order, listen string, run func([]Node) error) error {
	making, first := o.options(t.opts.Rand, t.opts.Log), Nodes
	if t.isMade { // The centre has to listen before its provinces dial it.
		first = slices.Concat(Nodes, TourNodes(t.dir))
	} else if err := makeHome(ctx, t.dir, o, making); err != nil {
		return err
	}
	if err := Address(t.dir, listen); err != nil {
		return err
	}
	if err := run(first); err != nil {
		return err
	}
	return t.play(ctx, func() error {
		if err := makeCountry(ctx, t.dir, o, making); err != nil {
			return err
		}
		host, port, _ := split(listen) // Address has checked it.
		if err := addressCentre(filepath.Join(t.dir, Centre.Name), host, port); err != nil {
			return err
		}
		return run(TourNodes(t.dir))
	})
}

// play does today's work on [Nodes], which must be running, has [TourNodes] started, and marks the demo as complete. In
// a demo that is complete already, it only opens the roles.
func (t *Tour) play(ctx context.Context, startCountry func() error) error {
	if t.isMade {
		t.reach(complete, t.state)
		return nil
	}
	pack, err := packs.Commune()
	if err != nil {
		return err
	}
	// The limit is below that of the tests, so that a start that stalls there names the request that it waits for.
	const limit = 2 * time.Minute
	var work today
	var state tourState
	s := &script{dir: t.dir}
	t.reach(playingOffice, state)
	if err := s.within(ctx, limit, func() {
		work = beginToday(s, t.opts.Now().In(pack.Zone()))
		state = work.playOffice()
	}); err != nil {
		return fmt.Errorf("enter today's work: %w", err)
	}
	t.reach(makingCountry, state)
	if err := startCountry(); err != nil {
		return err
	}
	t.reach(joiningCentre, state)
	if err := s.within(ctx, limit, work.playCountry); err != nil {
		return fmt.Errorf("take the provinces into the centre: %w", err)
	}
	state.Secret = t.secret
	if err := finish(t.dir, done{Communes: TourCommunes, Tour: &state}); err != nil {
		return err
	}
	t.reach(complete, state)
	return nil
}

func (t *Tour) reach(s stage, state tourState) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.stage, t.state = s, state
}

func (t *Tour) progress() (stage, tourState) {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.stage, t.state
}

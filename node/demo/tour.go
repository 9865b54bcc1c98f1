package demo

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"net"
	"path/filepath"
	"strconv"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/vungxa/vungxa/node/api"
	"github.com/vungxa/vungxa/node/daemon"
	"github.com/vungxa/vungxa/node/internal/base/ports"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/places"
	"github.com/vungxa/vungxa/sync/identity"
)

// Centre is the fourth node of a demo with a tour.
var Centre = Node{
	Name: "centre", Title: "Máy chủ trung ương", Role: identity.RoleHub,
	Officer: daemon.Officer{Name: "Cán bộ trung ương"},
}

// TourCommunes is the number of communes in a demo with a tour.
const TourCommunes = 12

// tourState is stored with a complete demo, so that the tour and its link are the same at every start.
type tourState struct {
	Secret     string `json:"secret"`
	Dossier    string `json:"dossier"`     // the one that a visitor edits on two machines
	LookupCode string `json:"lookup_code"` // on that dossier's slip
}

// makeTour creates the nodes and their past.
func makeTour(ctx context.Context, dir string, o Order, opts daemon.Options) error {
	o.Communes, o.Roadmap = TourCommunes, nil
	further := []Node{Centre}
	for _, code := range otherProvinces {
		further = append(further, provinceNode(code))
	}
	if err := vacant(dir, further...); err != nil {
		return err
	}
	if err := provision(dir, commune, Nodes[founder:], opts.Rand); err != nil {
		return err
	}
	// These know nothing of each other until they run.
	var group errgroup.Group
	group.Go(func() error { return makeOwnProvince(ctx, dir, o, opts) })
	group.Go(func() error { return foundServer(ctx, filepath.Join(dir, Centre.Name), Centre, places.Country, opts) })
	for i, code := range otherProvinces {
		group.Go(func() error { return makeOtherProvince(ctx, dir, code, uint64(1+i), o, opts) })
	}
	if err := group.Wait(); err != nil {
		return fmt.Errorf("make the sample provinces and centre: %w", err)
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
	if !daemon.IsNode(dir) {
		return nil
	}
	c, err := daemon.ReadConfig(dir)
	if err != nil || !c.Demo {
		return err
	}
	_, c.HTTP = tourAddresses(host, first)
	return c.Write(dir)
}

// ServeTour serves the page that chooses a role, until ctx ends. The nodes in dir must be running, with [TourNodes].
// At the first start it completes the demo. It calls ready with the page's link, which signs anyone in.
func ServeTour(
	ctx context.Context, dir string, l net.Listener, opts daemon.Options, ready func(link string) error,
) error {
	if err := completeTour(ctx, dir, opts); err != nil {
		return fmt.Errorf("prepare the tour: %w", err)
	}
	d, err := readDone(dir)
	if err != nil {
		return err
	}
	if d.Tour == nil || d.Tour.Secret == "" {
		return fmt.Errorf("the demo in %s has no tour", dir)
	}
	server := api.Server(chooser{dir, *d.Tour}.handler(l.Addr().String(), opts), opts.Log)
	if err := ready(fmt.Sprintf("http://%s/tour#key=%s", l.Addr(), d.Tour.Secret)); err != nil {
		return err
	}
	stopped := make(chan error, 1)
	go func() { stopped <- server.Serve(l) }()
	select {
	case <-ctx.Done():
	case err = <-stopped:
	}
	return errors.Join(err, server.Close())
}

// completeTour plays today's work and marks the demo as complete, unless it is complete already.
func completeTour(ctx context.Context, dir string, opts daemon.Options) error {
	if ready, err := Ready(dir); ready || err != nil {
		return err
	}
	secret := make([]byte, 16)
	if _, err := io.ReadFull(opts.Rand, secret); err != nil {
		return err
	}
	pack, err := packs.Commune()
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, 5*time.Minute)
	defer cancel()
	state, err := playToday(&script{ctx: ctx, dir: dir}, opts.Now().In(pack.Zone()))
	if err != nil {
		return err
	}
	state.Secret = hex.EncodeToString(secret)
	return finish(dir, done{Communes: TourCommunes, Tour: &state})
}

package daemon

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/api"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/home"
	"github.com/vungxa/vungxa/node/internal/checkpoints"
	"github.com/vungxa/vungxa/node/internal/cluster"
	"github.com/vungxa/vungxa/node/internal/firewall"
	"github.com/vungxa/vungxa/node/internal/ports"
	"github.com/vungxa/vungxa/node/internal/submissions"
	"github.com/vungxa/vungxa/node/store"
	"github.com/vungxa/vungxa/node/store/durable"
	"github.com/vungxa/vungxa/sync/hub"
	"github.com/vungxa/vungxa/sync/identity"
)

// Changed is closed when Info may next differ.
func (d *Daemon) Changed() <-chan struct{} { return d.replica.Changed() }

func (d *Daemon) listenHTTP() (err error) {
	address, said := d.self.Config.HTTP, "node.json: http"
	if d.opts.Listen != "" {
		address, said = d.opts.Listen, "--listen"
	}
	if d.front == nil {
		l, err := ports.ListenPage(address, said)
		if err != nil {
			return err
		}
		d.front = newFront(l, d.opts.Log)
		d.onClose(d.closePage)
	}
	d.control.Secret, err = newSecret(d.opts.Rand)
	if err != nil {
		return err
	}
	d.page = api.New(d.apiConfig())
	return nil
}

func ignoreClosed(err error) error {
	if errors.Is(err, net.ErrClosed) {
		return nil
	}
	return err
}

func (d *Daemon) apiConfig() api.Config {
	cfg := api.Config{
		Hosts: hosts(d.front.listener),
		UI:    d.opts.UI, Engine: d.engine, Files: d.attached, Pack: d.Pack, Numbers: d.numbers, Node: d,
		Control: api.Control{Secret: d.control.Secret, Officer: d.opts.Importer, Jobs: d.jobs()},
		Proxy:   d.self.Config.Proxy,
		Now:     d.opts.Now, Log: d.opts.Log, Done: d.closing,
	}
	cfg.Adapters = submissions.Adapters()
	if d.self.Config.Demo {
		cfg.Lines = d
	}
	if d.desk == nil {
		cfg.Firewall = firewall.New(d.dir, d.self.Config.Sync)
	}
	for _, p := range d.parts {
		cfg.Routes = append(cfg.Routes, p.Routes...)
		if p.API != nil {
			p.API(&cfg)
		}
	}
	return cfg
}

// hosts are the names by which a browser on this machine may call a page.
func hosts(l net.Listener) []string {
	_, port, _ := net.SplitHostPort(l.Addr().String())
	return []string{l.Addr().String(), net.JoinHostPort("localhost", port)}
}

// Control is control.json, by which the command line finds a running node. Only the user
// who runs the node can read it.
type Control struct {
	URL    string `json:"url"`
	Secret string `json:"secret"`
}

func newSecret(rand io.Reader) (string, error) {
	b := make([]byte, 32)
	if _, err := io.ReadFull(rand, b); err != nil {
		return "", fmt.Errorf("draw a secret: %w", err)
	}
	return base64.RawURLEncoding.EncodeToString(b), nil
}

func (d *Daemon) writeControl() error {
	d.control.URL = d.URL()
	b, err := json.Marshal(d.control)
	if err != nil {
		return err
	}
	name := filepath.Join(d.dir, home.FileControl)
	d.onClose(func() error { return removed(name) })
	if err := removed(name); err != nil { // a node that was killed left it
		return err
	}
	return d.orLater(func() error { return durable.WriteFile(name, b) })
}

// ReadControl finds the node that runs in a directory; nil if none does. A node that was
// killed leaves the file behind: the caller notices when nothing answers.
func ReadControl(dir string) (*Control, error) {
	b, err := os.ReadFile(filepath.Join(dir, home.FileControl))
	if errors.Is(err, os.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read control.json: %w", err)
	}
	c := &Control{}
	if err := json.Unmarshal(b, c); err != nil {
		return nil, fmt.Errorf("read control.json: %w", err)
	}
	return c, nil
}

// URL is the node's page.
func (d *Daemon) URL() string { return "http://" + d.front.listener.Addr().String() + "/" }

// roleNames are the roles as the page calls them.
var roleNames = map[identity.Role]string{
	identity.RoleBox: "box", identity.RoleLaptop: "laptop", identity.RoleHub: "province",
}

// Info describes the node and its lines as they are at the moment.
func (d *Daemon) Info() api.Info {
	c := d.self.Claims
	info := api.Info{
		Name: c.Name, Role: roleNames[c.Role], Device: c.Device.String(), Scope: string(d.self.Config.Scopes[0]),
		Province: d.provinceName(), ReadOnly: c.Role == identity.RoleHub, Protection: d.protection(), Damage: d.damage(),
	}
	if commune := d.self.Config.Commune; commune != nil {
		info.Commune = &api.Commune{Code: commune.Code, Name: commune.Name}
	}
	info.Lost = d.checkpoints.RevokedAtMS(c) != 0
	info.Checking.Left, info.Checking.Total = d.store.Checking()
	for _, s := range d.cluster.VisiblePeers() {
		other, _ := d.self.Directory.ByDevice(s.Device)
		peer := api.Peer{
			Device: s.Device.String(), Name: d.called(other), Role: roleNames[other.Role],
			Connected: s.Connected, Cut: s.Cut, LastContactMS: s.LastContactMS,
			Lost: d.checkpoints.RevokedAtMS(other) != 0, Refuses: !s.Connected && d.refusals.RefusedBy(s.PeerKey),
		}
		if !s.Connected && s.Why.VI != "" {
			peer.WhyNot = &s.Why.VI
		}
		switch {
		case peer.Lost:
			peer.Cut, peer.WhyNot = false, &checkpoints.RevokedReason.VI
		case peer.Refuses:
			peer.WhyNot = &whyUnwelcome.VI
		}
		for _, log := range slices.SortedFunc(maps.Keys(s.Held), crdt.LogID.Compare) { // one is said, the rest goes on
			why := s.Held[log].Reason.VI
			peer.WhyNot = &why
			info.Stuck = append(info.Stuck, api.Stuck{
				Stuck: engine.Stuck{Log: log, UpTo: s.Held[log].UpTo}, Peer: d.called(other), Why: node.Text(s.Held[log].Reason),
			})
		}
		info.Peers = append(info.Peers, peer)
	}
	return info
}

// Certified lists the devices whose certificates are known here.
func (d *Daemon) Certified() []api.Certified {
	var out []api.Certified
	elsewhere := d.cluster.ConnectedElsewhere()
	for _, c := range d.self.Directory.All() {
		one := api.Certified{Device: c.Device.String(), Name: d.called(c), Role: roleNames[c.Role]}
		one.AtOtherMember = slices.Contains(elsewhere, c.Device)
		if at := d.checkpoints.RevokedAtMS(c); at != 0 {
			one.Lost = &api.Lost{AtMS: at, Reason: d.revocationReason(c.Device)}
		}
		out = append(out, one)
	}
	return out
}

// shutdown is how long requests under way may take when the node stops.
const shutdown = 5 * time.Second

// run is Run until the node is to be opened anew.
func (d *Daemon) run(ctx context.Context) (change func(dir string) error, err error) {
	ctx, stop := d.heartbeats.UntilGoodbye(ctx)
	defer stop()
	group, ctx := errgroup.WithContext(ctx)
	group.Go(func() error {
		select {
		case <-ctx.Done():
		case change = <-d.reopen:
			stop()
		}
		return nil
	})
	if d.hub != nil {
		group.Go(func() error { return d.watchHub(ctx) })
	}
	group.Go(func() error { return d.runner.Run(ctx, d.loops()...) })
	group.Go(func() error { return d.serveLines(ctx) })
	d.front.begin()
	d.front.show(d.page)
	group.Go(func() error {
		select {
		case <-d.front.served:
			return d.front.err
		case <-ctx.Done():
			return nil
		}
	})
	group.Go(func() error {
		<-ctx.Done()
		d.stopping.Do(func() { close(d.closing) }) // ends the event streams
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), shutdown)
		defer cancel()
		d.front.hide(ctx)
		return nil
	})
	err = group.Wait()
	return change, err
}

// shutDownServer gives requests some time to finish, and then closes the remaining connections. A browser opens
// connections before it needs them, so that is no failure.
func (d *Daemon) shutDownServer(s *http.Server) error {
	ctx, cancel := context.WithTimeout(context.Background(), shutdown)
	defer cancel()
	err := s.Shutdown(ctx)
	if !errors.Is(err, context.DeadlineExceeded) {
		return err
	}
	d.opts.Log.Debug("connections to the page were cut off")
	return ignoreClosed(s.Close())
}

func (d *Daemon) watchHub(ctx context.Context) error {
	select {
	case <-ctx.Done():
		return nil
	case err := <-d.hub.Fatal():
		if d.cluster.Clustered() && errors.Is(err, hub.ErrCommand) {
			return cluster.ProgramTooOld(err)
		}
		return fmt.Errorf("the hub can't go on: %w", err)
	}
}

// damage returns what the page says of the store's damage.
func (d *Daemon) damage() (out api.Damage) {
	for _, item := range d.store.Damage() {
		out.Count++
		out.ReadOnly = out.ReadOnly || item.Kind == store.DamagedRange
		if ms := item.Since.UnixMilli(); !item.Since.IsZero() && (out.SinceMS == nil || ms < *out.SinceMS) {
			out.SinceMS = &ms
		}
	}
	return out
}

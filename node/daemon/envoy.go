package daemon

import (
	"context"
	"path/filepath"
	"sync"

	"golang.org/x/sync/errgroup"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/centre"
	"github.com/vungxa/vungxa/node/home"
	"github.com/vungxa/vungxa/node/internal/cluster"
	"github.com/vungxa/vungxa/node/internal/founding"
	"github.com/vungxa/vungxa/node/internal/loop"
	"github.com/vungxa/vungxa/node/places"
	"github.com/vungxa/vungxa/node/store/keyring"
)

// dirEnvoy is where a province's envoy lies in the directory of its server.
const dirEnvoy = "centre"

// kindEnvoy is the local item with the key to the envoy's store, which is thereby as well
// protected as the province's own.
const kindEnvoy = "envoy"

// envoy is the office by which a province is in the centre: a node without a page, with its own
// keys, store and line. The centre is never a peer of the hub, and the hub doesn't believe its key.
type envoy struct {
	mu     sync.Mutex // guards node and post, which are set once
	node   *Daemon    // nil: no code was typed yet
	post   *centre.Post
	opened chan struct{} // closed when they are set
	itself bool          // this node is one, and lives in a hub's process

	noting  sync.Mutex // held while its joining is written down
	placing sync.Mutex // guards at and read
	at      string     // envoyAt, as of
	read    *uint64    // this revision of the log of administration
}

func (d *Daemon) isCentre() bool {
	p := d.self.Config.Province
	return p != nil && p.Code == places.Country.Code
}

// hasEnvoy says whether this node may have one: it is a province's server.
func (d *Daemon) hasEnvoy() bool { return d.self.Config.Province != nil && !d.isCentre() }

// openEnvoy prepares for one. It is opened when it is first wanted, so that trouble with it never
// keeps a province from its offices.
func (d *Daemon) openEnvoy() error {
	d.envoy.opened = make(chan struct{})
	d.onClose(func() error {
		d.envoy.mu.Lock()
		defer d.envoy.mu.Unlock()
		if d.envoy.node == nil {
			return nil
		}
		return d.envoy.node.Close()
	})
	return nil
}

// theEnvoy gives the open envoy; nil where there is none, and none is to be founded.
func (d *Daemon) theEnvoy(found bool) (*Daemon, error) {
	e, dir := &d.envoy, filepath.Join(d.dir, dirEnvoy)
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.node != nil || !d.hasEnvoy() {
		return e.node, nil
	}
	here, err := d.envoyHere()
	if err != nil || !here && !found {
		return nil, err
	}
	select {
	case <-d.closing:
		return nil, context.Canceled
	default:
	}
	if !here && home.IsNode(dir) { // without its key nobody can read it
		if err := cluster.RemoveDir(dir); err != nil {
			return nil, err
		}
	}
	secret, err := d.envoySecret()
	if err != nil {
		return nil, err
	}
	opts := d.opts
	opts.Secrets, opts.Log = []keyring.Secret{secret}, d.opts.Log.With("of", "envoy")
	if !here {
		if err := founding.Uplink(dir, *d.self.Config.Province, secret, opts.Rand); err != nil {
			return nil, err
		}
	}
	n := unopened(dir, opts)
	n.envoy.itself = true
	if _, err := n.open(n.lock, n.openKeys, n.readSelf, n.loadPack, n.openStore, n.openAttachments, n.openEngine, n.openHealth, n.listenSync, n.openReplica); err != nil {
		return nil, d.envoyAnew(err)
	}
	p := d.self.Config.Province
	e.node, e.post = n, &centre.Post{
		Province: places.Province{Code: p.Code, Name: p.Name}, Pack: d.Pack, From: d.engine, Machines: d.Writers, Envoy: n.engine, Now: d.opts.Now,
	}
	close(e.opened)
	return n, nil
}

// envoyAnew says how to get another envoy. It holds nothing that isn't made again or comes back.
func (d *Daemon) envoyAnew(why error) error {
	return node.Errorf(node.Unavailable,
		"Đường lên trung ương không dùng được nữa (%w). Hãy dừng máy chủ, xóa thư mục %s, rồi vào lại bằng một thư mời mới.",
		"the way to the centre can't be used any more (%w); stop the server, remove the directory %s, and join again by a new invitation", why, filepath.Join(d.dir, dirEnvoy))
}

func (d *Daemon) envoySecret() (keyring.Secret, error) {
	b, err := d.engine.Local(kindEnvoy, "key")
	text := string(b)
	if err == nil && text == "" {
		if text, err = keyring.NewKeyText(d.opts.Rand); err == nil {
			err = d.engine.StoreLocal(kindEnvoy, "key", []byte(text))
		}
	}
	if err != nil {
		return keyring.Secret{}, err
	}
	return keyring.KeySecret(keyring.KeyFile, text)
}

// runEnvoy keeps the envoy in touch with the centre, from when there is one until ctx ends.
func (d *Daemon) runEnvoy(ctx context.Context) error {
	if _, err := d.theEnvoy(false); err != nil {
		d.opts.Log.Error("nothing goes to the centre", "error", err)
	}
	select {
	case <-ctx.Done():
		return nil
	case <-d.envoy.opened:
	}
	n := d.envoy.node
	maintain := func(ctx context.Context) error {
		runner := loop.Runner{Log: n.opts.Log, Now: n.opts.Now}
		loops := append(n.newMaintenance().Part().Loops, n.stuckLogsPart().Loops...)
		return runner.Run(ctx, append(loops, n.provinceJoiner().Loop())...)
	}
	group, ctx := errgroup.WithContext(ctx)
	for _, run := range []func(context.Context) error{n.serveLines, maintain, d.keepSending} {
		group.Go(func() error { return run(ctx) })
	}
	if err := group.Wait(); err != nil {
		d.opts.Log.Error("nothing goes to the centre until the next start", "error", err)
	}
	return nil
}

package daemon

import (
	"sync"

	"github.com/vungxa/vungxa/node/internal/provincejoin"
	"github.com/vungxa/vungxa/sync/replica"
)

// enrolment holds the services by which offices and machines join. Each is constructed at its first use, because a
// node that is opened for a command may have no list of parts.
type enrolment struct {
	joinerOnce sync.Once
	joiner     *provincejoin.Joiner
}

func (d *Daemon) provinceJoiner() *provincejoin.Joiner {
	e := &d.enrolment
	e.joinerOnce.Do(func() {
		e.joiner = provincejoin.New(provincejoin.Config{
			Dir: d.dir, Self: d.self, Items: d.engine, Trust: d.believe, Connect: d.connect,
			Zone: d.pack.Zone(), Now: d.opts.Now, Rand: d.opts.Rand,
		})
	})
	return e.joiner
}

// connect starts syncing with a peer, which may be known already at another address.
func (d *Daemon) connect(peer replica.Peer) error {
	if d.replica == nil {
		return nil
	}
	if err := d.replica.Add(peer); err != nil {
		return err
	}
	return d.replica.Nearby(peer.PeerKey, peer.Address)
}

func (d *Daemon) provinceName() string { return provincejoin.ProvinceName(d.self) }

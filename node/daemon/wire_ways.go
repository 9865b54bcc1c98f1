package daemon

import (
	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/home"
	"github.com/vungxa/vungxa/node/internal/ways"
)

// makeRouter constructs what knows the ways to the servers above this node.
func (d *Daemon) makeRouter() {
	d.router = ways.New(ways.Config{
		Self: d.self, Settings: ways.Settings{Items: d.engine}, Peers: d.configuredPeers, Log: d.opts.Log,
		Announced: func(crdt.Device) ([][]string, error) { return nil, nil },
		Connected: func() {},
	})
}

// configuredPeers reads node.json again, because joining and new members change it while the node runs.
func (d *Daemon) configuredPeers() ([]home.Peer, error) {
	config, err := home.ReadConfig(d.dir)
	if err != nil {
		return nil, err
	}
	return config.Peers, nil
}

//go:build linux && integration

package systemtest

import (
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/node/peers/connections"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
)

// useOnlyThinLink takes away an office's other way to the province. The other offices use the thin link only after
// they have found the province down.
func (y *year) useOnlyThinLink(o *yearOffice) {
	y.say("%s reaches the province only by the thin link", o.code)
	y.thinOffice = o
	m := o.main()
	m.shutDown()
	config := testkit.Must(datadir.ReadConfig(m.dir))
	for i := range config.Peers {
		config.Peers[i].Address = ""
	}
	y.must(config.Write(m.dir))
	m.start()
}

// redialProvince has the offices call again whose links aren't cut. On the thin link, they would otherwise take minutes
// of real time to notice that the province was killed.
func (y *year) redialProvince() {
	for _, m := range y.officeMachines() {
		for _, p := range m.status().Peers {
			if p.Role == "province" && !p.Cut {
				m.setCut(p, true)
				m.setCut(p, false)
			}
		}
	}
}

// checkThinLink wants that office to have a session with the province, and still no other way to it.
func (y *year) checkThinLink() {
	for _, m := range y.thinOffice.machines {
		var connection connections.ConnectionSettings
		m.do("GET", "node/connection", nil, &connection)
		if slices.ContainsFunc(connection.Ways, func(way connections.Way) bool { return way.Kind != connections.Thin }) {
			y.Errorf("%s has other ways than the thin link: %+v", m.name, connection.Ways)
		}
	}
	eventually(y.T, "a session on the thin link", func() error {
		peers := y.thinOffice.main().status().Peers
		if !slices.ContainsFunc(peers, func(p peer) bool { return p.Role == "province" && p.Connected }) {
			return fmt.Errorf("the links are %+v", peers)
		}
		return nil
	})
}

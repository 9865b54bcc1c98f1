package demo

import (
	"cmp"
	"context"
	"errors"
	"path/filepath"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/server/centre/uplink"
	"github.com/vungxa/vungxa/node/storage/datadir"
)

// linkEnd is a node that can cut a link, and the data directory of its peer there.
type linkEnd struct {
	at   seat
	peer string
}

// links are named after their lower machine. The first end reports a link's state. A link is cut where it is dialled,
// so that it is dialled again at once. The uplink that dials the centre has no page, and forgets a cut at a restart, so
// the centre cuts that link too.
var links = map[string][]linkEnd{
	"laptop":   {{atLaptop, atBox.node}},
	"box":      {{atBox, atProvince.node}},
	"province": {{atCentre, filepath.Join(atProvince.node, uplink.NodeDir)}, {atProvince, atCentre.node}},
}

// opens reports whether a visitor may use a node. Until then, the start may depend on its records and its links.
func (s stage) opens(node string) bool {
	return s == complete || s >= makingCountry && node != Centre.Name
}

func (s stage) hasLink(name string) bool { return s.opens(links[name][0].at.node) }

// machineState is what the tour's first page shows of a machine, as the nodes report it.
type machineState struct {
	Link      string `json:"link,omitempty" enum:"connected,connecting,cut" doc:"To the next level, if that is ready."`
	Waiting   int    `json:"waiting" doc:"Saves that the province lacks; at the province, that the centre lacks."`
	Attention int    `json:"attention" doc:"At the province: communes that need attention."`
	Provinces int    `json:"provinces" doc:"At the centre: provinces that are connected."`
}

// nodeState has the fields that the tour reads of a node's description.
type nodeState struct {
	Peers  []peer
	Unsent struct{ Count int }
}

// visit is a script that answers one request of the tour's first page.
type visit struct {
	*script
	tour  *Tour
	stage stage
}

// visit plays one script at a time, and again with new sessions if one has ended. A page that is left doesn't interrupt
// it, so that no link is left half cut.
func (t *Tour) visit(ctx context.Context, reached stage, play func(visit)) error {
	t.visiting.Lock()
	defer t.visiting.Unlock()
	try := func() error {
		v := visit{&script{dir: t.dir}, t, reached}
		return v.within(context.WithoutCancel(ctx), 30*time.Second, func() { play(v) })
	}
	if err := try(); !errors.Is(err, errSignedOut) {
		return err
	}
	clear(t.sessions)
	return try()
}

// at returns the tour's own session at a node. It is kept, because each sign-in saves an audit event, which the visitor
// would take for her unsent work.
func (v visit) at(where seat) *session {
	s := v.tour.sessions[where]
	if s == nil {
		if s = v.signIn(where); v.err == nil {
			v.tour.sessions[where] = s
		}
	}
	s.script = v.script
	return s
}

func (v visit) device(dir string) string {
	if v.tour.devices[dir] == "" {
		device, err := datadir.ReadDevice(filepath.Join(v.dir, dir))
		if v.err = cmp.Or(v.err, err); err == nil {
			v.tour.devices[dir] = device.String()
		}
	}
	return v.tour.devices[dir]
}

func (v visit) setLink(name string, cut bool) {
	ends := slices.Clone(links[name])
	if cut { // The end that dials is cut first and restored last, so that it is never refused.
		slices.Reverse(ends)
	}
	for _, end := range ends {
		v.at(end.at).do("POST demo/lines/"+v.device(end.peer), `{"cut": %t}`, cut)
	}
}

// arrange sets the links as a stop of the tour needs them. Before it cuts the laptop's, it gives the audit event of the
// visitor's sign-in code some seconds to reach the province.
func (v visit) arrange(offline bool) {
	for name := range links {
		if v.stage.hasLink(name) && (name != atLaptop.node || !offline) {
			v.setLink(name, false)
		}
	}
	if !offline || !v.stage.hasLink(atLaptop.node) {
		return
	}
	patience, cancel := context.WithTimeout(v.ctx, 5*time.Second)
	defer cancel()
	for v.err == nil && patience.Err() == nil {
		laptop := read[nodeState](v.at(atLaptop), "node")
		if laptop.Unsent.Count == 0 || v.describe(atLaptop.node, laptop).Link == "cut" {
			break
		}
		loop.Sleep(patience, 100*time.Millisecond)
	}
	v.setLink(atLaptop.node, true)
}

// machines returns the state of the machines that are ready.
func (v visit) machines() map[string]machineState {
	if !v.stage.opens(atProvince.node) {
		return nil
	}
	all := map[string]machineState{}
	for _, at := range []seat{atLaptop, atBox} {
		all[at.node] = v.describe(at.node, read[nodeState](v.at(at), "node"))
	}
	var province machineState
	if v.stage.opens(Centre.Name) {
		centre := read[nodeState](v.at(atCentre), "node")
		if province = v.describe(atProvince.node, centre); province.Link != "connected" {
			province.Waiting = read[struct{ Unsent int }](v.at(atProvince), "province/centre").Unsent
		}
		connected := slices.DeleteFunc(centre.Peers, func(p peer) bool { return !p.Connected })
		all[Centre.Name] = machineState{Provinces: len(connected)}
	}
	type item struct{ Gravity trouble.Gravity }
	type office struct {
		State     string
		Attention []item
	}
	isGrave := func(i item) bool { return i.Gravity != trouble.Advisory }
	for _, o := range read[struct{ Offices []office }](v.at(atProvince), "province/offices").Offices {
		if slices.ContainsFunc(o.Attention, isGrave) || o.State == "silent" {
			province.Attention++
		}
	}
	all[atProvince.node] = province
	return all
}

// describe returns a machine's state, given that of the node that reports its link.
func (v visit) describe(name string, n nodeState) machineState {
	m := machineState{Link: "connecting", Waiting: n.Unsent.Count}
	for _, p := range n.Peers {
		if p.Device != v.device(links[name][0].peer) {
			continue
		}
		if p.Cut {
			m.Link = "cut"
		} else if p.Connected {
			m.Link = "connected"
		}
	}
	return m
}

package demo

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/app/demo/sample"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/officestatus"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/sync/fleet"
	"github.com/vungxa/vungxa/sync/identity"
)

// neighbour is another commune of the demo's province. It has no running node: the province receives the heartbeats and
// records that it would have sent until now, produced by the real code.
type neighbour struct {
	habit
	office   founding.OfficeKey
	joined   time.Time
	ends     time.Time
	machines []*machine
	phase    int // the phase of the roadmap that its work is meant to prove
	workload sample.Workload
	sent     map[crdt.LogID]uint64 // how far the province has the first machine's logs
}

// daysKnown is how many days ago the first neighbours joined the province.
const daysKnown = fleet.KeepDays - 1

// homeOf picks the demo's own commune for a province of the given size: the default commune if its province is large
// enough, or else the first commune of the smallest province that is.
func homeOf(communes int) (datadir.Commune, error) {
	var best []places.Commune
	most := 0
	own, _ := places.Find(commune.Code)
	for _, of := range provinces() {
		most = max(most, len(of))
		if len(of) < communes {
			continue
		}
		if of[0].Province == own.Province {
			return commune, nil
		}
		if best == nil || len(of) < len(best) {
			best = of
		}
	}
	if best == nil {
		return datadir.Commune{}, node.Errorf(node.Invalid,
			"Không tỉnh nào có %d xã; tỉnh nhiều nhất có %d. Hãy chọn --communes nhỏ hơn.", "no province has %d communes; the largest has %d: choose a smaller --communes", communes, most)
	}
	return datadir.Commune{Code: best[0].Code, Name: best[0].Name}, nil
}

// provinces returns all communes, grouped by province.
func provinces() (all [][]places.Commune) {
	for c := range places.All() {
		if len(all) == 0 || all[len(all)-1][0].Province != c.Province {
			all = append(all, nil)
		}
		all[len(all)-1] = append(all[len(all)-1], c)
	}
	return all
}

// settle adds the simulated neighbouring offices to the province of the demo in dir.
func settle(ctx context.Context, dir string, home datadir.Commune, o Order, opts daemon.Options) (err error) {
	pack, err := packs.Commune()
	if err != nil {
		return err
	}
	draw := rand.New(rand.NewPCG(o.Seed, neighbourStream))
	all, err := found(home, o, draw, opts.Rand, pack)
	if err != nil {
		return err
	}
	clock := o.Now.AddDate(0, 0, -daysKnown) // what the province writes is never dated before its last entry
	if o.Roadmap == nil {
		opts.Roadmap = o.Phases
	}
	opts.Now = func() time.Time { return clock }
	p, err := daemon.OpenPast(ctx, filepath.Join(dir, Nodes[0].Name), Passphrase, opts)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, p.Close()) }()
	s := &story{past: p, clock: &clock, now: o.Now.In(pack.Zone()), draw: draw}
	if err := s.ownPast(dir); err != nil {
		return err
	}
	if o.Roadmap != nil {
		return s.travel(ctx, all, o, pack, opts.Rand)
	}
	if err := s.populate(ctx, all, home, o, pack, opts.Rand); err != nil || !o.Tour {
		return err
	}
	return sendRegister(ctx, p)
}

// neighbourStream is the neighbours' random stream, distinct from those of package sample.
const neighbourStream = 120

// othersOf are the other communes of a province; the first of them become neighbours.
func othersOf(home datadir.Commune) []places.Commune {
	at, _ := places.Find(home.Code)
	_, communes, _ := places.FindProvince(at.Province.Code)
	return slices.DeleteFunc(communes, func(c places.Commune) bool { return c.Code == home.Code })
}

// found creates the neighbouring offices with their keys and machines.
func found(home datadir.Commune, o Order, draw *rand.Rand, random io.Reader, pack *schema.Pack) (all []*neighbour, err error) {
	dealt := tourHabits
	if !o.Tour {
		dealt = deal(o.Communes-1, draw)
	}
	return foundOffices(othersOf(home), dealt, o.Now.In(pack.Zone()), draw, random)
}

// foundOffices creates one office for each habit, in the first of the communes.
func foundOffices(
	communes []places.Commune, dealt []habit, now time.Time, draw *rand.Rand, random io.Reader,
) (all []*neighbour, err error) {
	for i, h := range dealt {
		n := &neighbour{habit: h, ends: h.until(now, draw), joined: midnight(now).AddDate(0, 0, -30-draw.IntN(daysKnown-30)).Add(9 * time.Hour)}
		if h.newFor > 0 {
			n.joined = midnight(now).AddDate(0, 0, -h.newFor).Add(9 * time.Hour)
		}
		n.office.Commune = datadir.Commune{Code: communes[i].Code, Name: communes[i].Name}
		if n.office.Key, err = identity.NewKey(random); err != nil {
			return nil, err
		}
		if err := n.equip(draw, random); err != nil {
			return nil, err
		}
		all = append(all, n)
	}
	return all, nil
}

// equip gives an office its box and, in half of the cases, a laptop.
func (n *neighbour) equip(draw *rand.Rand, random io.Reader) error {
	for _, of := range Nodes[founder:][:1+draw.IntN(2)] {
		keys, err := identity.NewKeys(random)
		if err != nil {
			return err
		}
		m := &machine{keys: keys, full: 25 + draw.IntN(40), protected: among(draw, fleet.KeysNone, fleet.KeysPassword, fleet.KeysPassword, fleet.KeysFile)}
		if m.certificate, err = n.office.Certify(keys, of.Title, of.Role, random); err != nil {
			return err
		}
		n.machines = append(n.machines, m)
	}
	return nil
}

func among[T any](draw *rand.Rand, options ...T) T { return options[draw.IntN(len(options))] }

// lastContact returns the latest moment at which the office can have been in touch during office hours.
func (n *neighbour) lastContact() time.Time {
	const opens, closes = 8 * time.Hour, 16*time.Hour + 30*time.Minute
	day := midnight(n.ends)
	for !n.on(day) || n.ends.Before(day.Add(opens)) {
		day = day.AddDate(0, 0, -1)
	}
	return slices.MinFunc([]time.Time{n.ends, day.Add(closes)}, time.Time.Compare)
}

// expected returns the administrator's notes on a simulated office, with a made-up telephone number.
func (n *neighbour) expected(draw *rand.Rand) officestatus.Expected {
	return officestatus.Expected{Usual: true, Phone: fmt.Sprintf("0000 %03d %03d", draw.IntN(1000), draw.IntN(1000)), Note: n.note}
}

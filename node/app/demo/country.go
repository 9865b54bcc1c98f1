package demo

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/app/demo/sample"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/sync/identity"
)

// otherProvinces has the codes of the tour's further provinces, Điện Biên and Lai Châu. Their servers run, and their
// communes are simulated.
var otherProvinces = []string{"11", "12"}

// otherHabits returns those of a further province's communes. Two of the three are in region III. They were often late
// until the centre's directive, and the earlier a province is in [otherProvinces], the more they have improved since.
// The centre compares two periods of 30 days and allows three standard errors, so a change has to be this large to
// show in so few records. More records would slow the first start.
func otherHabits(place int, now time.Time) []habit {
	town, remote := alwaysOn, alwaysOn
	town.newFor, town.work = 66, &sample.Workload{Dossiers: 3, Petitions: 0.6, Late: 0.02}
	remote.newFor, remote.region, remote.work = 66, 3, &sample.Workload{
		Dossiers: 3.5, Petitions: 0.6, Late: 0.5,
		Turn: now.AddDate(0, 0, -directedDaysAgo-1), LateAfterTurn: 0.1 * float64(place),
	}
	return []habit{town, remote, remote}
}

func provinceNode(code string) Node {
	return Node{Name: "province-" + code, Title: Nodes[0].Title, Role: identity.RoleHub, Officer: Nodes[0].Officer}
}

// TourNodes returns the nodes that the tour in dir runs besides [Nodes]. A tour from an earlier release has only
// [Centre].
func TourNodes(dir string) []Node {
	nodes := []Node{Centre}
	for _, code := range otherProvinces {
		if n := provinceNode(code); datadir.IsNode(filepath.Join(dir, n.Name)) {
			nodes = append(nodes, n)
		}
	}
	return nodes
}

// makeOtherProvince founds a further province, and gives its communes their past. stream tells the provinces' random
// numbers apart.
func makeOtherProvince(ctx context.Context, dir, code string, stream uint64, o Order, opts daemon.Options) (err error) {
	pack, err := packs.Commune()
	if err != nil {
		return err
	}
	province, communes, _ := places.FindProvince(code)
	server, clock := provinceNode(code), o.Now.AddDate(0, 0, -daysKnown)
	dir = filepath.Join(dir, server.Name)
	opts.Now, opts.Roadmap = func() time.Time { return clock }, o.Phases
	if err := foundServer(ctx, dir, server, province, opts); err != nil {
		return err
	}
	past, err := daemon.OpenPast(ctx, dir, Passphrase, opts)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, past.Close()) }()
	o.Seed, o.Tour = o.Seed+stream, false
	s := &story{past: past, clock: &clock, now: o.Now.In(pack.Zone()), draw: rand.New(rand.NewPCG(o.Seed, stream))}
	offices, err := foundOffices(communes, otherHabits(int(stream), s.now), s.now, s.draw, opts.Rand)
	if err != nil {
		return err
	}
	s.keepRunning(nil)
	return s.populate(ctx, offices, datadir.Commune{}, o, pack, opts.Rand)
}

// joinCountry takes all provinces into the centre, and has them pass on a directive that is old enough to be measured.
// The tour's own province also sends up half of the records that wait.
func (t today) joinCountry() {
	own, _ := places.Find(commune.Code)
	provinces := map[string]*session{own.Province.Code: t.province}
	for _, code := range otherProvinces {
		provinces[code] = t.centre.signIn(seat{node: provinceNode(code).Name})
	}
	t.joinCentre(provinces)
	// A directive keeps the baseline that is known when it is issued, so all provinces' figures have to arrive first.
	allArrived := func(a answer) bool { return a.Reach.Cover.Provinces == len(provinces) }
	t.centre.until(allArrived, "GET figures/dossiers.on_time", "")
	t.centre.do("POST directives", `{"text": "Giảm hồ sơ trễ hẹn ở các xã khu vực III", "owner": "Chủ tịch UBND các cấp",
		"issued": %q, "deadline": %q, "units": [], "aims": [{"figure": "dossiers.on_time", "target": 95}]}`,
		dayAfter(t.now, -directedDaysAgo-1), dayAfter(t.now, 30))
	for _, province := range provinces {
		arrived := func(a answer) bool { return len(a.Messages) > 0 }
		for _, m := range province.until(arrived, "GET province/from-centre", "").Messages {
			province.do("POST province/from-centre", `{"id": %q, "edition": %q}`, m.ID, m.Edition)
		}
	}
	marks := []string{}
	for _, record := range t.province.do("GET province/centre", "").Waiting {
		marks = append(marks, strconv.Quote(record.Mark))
	}
	t.province.do("POST province/centre", `{"marks": [%s]}`, strings.Join(marks[:len(marks)/2], ","))
}

var codeOnLetter = lazyregexp.New(`[^<>]+/<br>[A-Z0-9-]+`)

// joinCentre takes provinces into the centre, each by its invitation.
func (t today) joinCentre(provinces map[string]*session) {
	requests := map[*session]string{}
	for code, province := range provinces {
		t.centre.do("POST province/invitations", `{"communes": [%q], "days": 1}`, code)
		letter := t.centre.do("POST province/letters", `{"communes": [%q]}`, code).HTML
		requests[province] = fmt.Sprintf(`{"code": %q}`, strings.Replace(codeOnLetter.FindString(letter), "<br>", "", 1))
		province.do("POST office/province", "%s", requests[province])
	}
	t.centre.do("POST province/certify", `{"passphrase": %q}`, Passphrase)
	for province, request := range requests {
		province.do("PUT office/province", `{"province": %s}`, province.do("POST office/province", "%s", request).Offer)
	}
}

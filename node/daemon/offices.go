package daemon

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"golang.org/x/mod/semver"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/acts"
	"github.com/vungxa/vungxa/node/api"
	"github.com/vungxa/vungxa/node/province"
	"github.com/vungxa/vungxa/sync/fleet"
	"github.com/vungxa/vungxa/sync/identity"
)

// kindExpected is the local items that say when offices are expected, by commune.
const kindExpected = "expected"

// expected is what people have said of an office.
type expected struct {
	api.Expected
	Set  bool   `json:"set"` // days, hours and silence too
	By   string `json:"by"`
	AtMS int64  `json:"at_ms"`
}

// overview is what the province knows at a moment.
type overview struct {
	d         *Daemon
	now       time.Time
	machines  map[crdt.Device]fleet.Machine
	connected map[crdt.Device]bool
	held      map[crdt.Device]uint64 // entries, by who made them
	claims    map[string][]identity.Claims
	cut       map[crdt.Device]time.Time
	on        fleet.Hours // when the province itself ran
}

func (d *Daemon) overview() (*overview, error) {
	o := &overview{
		d: d, now: d.opts.Now().In(d.Pack().Zone()), machines: d.health.Machines(), connected: map[crdt.Device]bool{}, held: map[crdt.Device]uint64{},
		claims: map[string][]identity.Claims{}, cut: map[crdt.Device]time.Time{},
	}
	o.on = o.machines[d.self.Claims.Device].Touched
	for _, p := range d.replica.Peers() {
		o.connected[p.Device] = p.Connected
	}
	devices, err := d.engine.Devices()
	if err != nil {
		return nil, err
	}
	for _, of := range devices {
		o.held[of.Device] = of.Entries
	}
	done, err := d.acts().List()
	for _, c := range d.self.Directory.All() {
		if d.wasCut(c.Device) {
			o.cut[c.Device] = time.UnixMilli(1) // long ago, unless it is known
			if i := slices.IndexFunc(done, func(a acts.Act) bool { return a.Kind == acts.Cut && a.Device == c.Device.String() }); i >= 0 {
				o.cut[c.Device] = time.UnixMilli(done[i].AtMS)
			}
		}
		for _, scope := range c.Scopes {
			if code, ok := strings.CutPrefix(string(scope), "c/"); ok && c.Role != identity.RoleHub {
				o.claims[code] = append(o.claims[code], c)
			}
		}
	}
	return o, err
}

// Offices implements api.Offices.
func (d *Daemon) Offices() (out api.ProvinceOffices, err error) {
	o, err := d.overview()
	if err != nil {
		return out, err
	}
	out.NowMS = o.now.UnixMilli()
	all, err := d.desk.List()
	if err != nil {
		return out, err
	}
	for _, s := range all {
		if s.JoinedMS == 0 {
			continue
		}
		one, _, err := o.office(s)
		if err != nil {
			return out, err
		}
		out.Offices = append(out.Offices, one)
	}
	out.Unsent = o.unsent(out.Offices)
	return out, nil
}

// unsentDays is for how many days the page shows what had not reached the province.
const unsentDays = 30

// unsent adds up the offices. An office's machines count the same saves.
func (o *overview) unsent(offices []api.Office) []int {
	days := make([]int, unsentDays)
	today := uint64(o.now.Unix() / 86400)
	for _, office := range offices {
		for n := range days[:unsentDays-1] {
			most := uint64(0)
			for _, c := range o.claims[office.Code] {
				if _, gone := o.cut[c.Device]; !gone {
					most = max(most, o.machines[c.Device].UnsentOn(today-uint64(unsentDays-1-n)))
				}
			}
			days[n] += int(most)
		}
		days[unsentDays-1] += office.Unsent
	}
	return days
}

// office judges one office. touched are its machines' hours together.
func (o *overview) office(s province.Standing) (out api.Office, touched fleet.Hours, err error) {
	out = api.Office{Code: s.Code, Name: s.Name}
	known := fleet.Known{Joined: time.UnixMilli(s.JoinedMS)}
	var bye, cut time.Time
	alive := 0
	for _, c := range o.claims[s.Code] {
		m := o.machines[c.Device]
		touched = touched.With(m.Touched)
		if at := time.UnixMilli(m.TouchMS); m.TouchMS > 0 && at.After(known.Last) {
			known.Last = at
		}
		if at, gone := o.cut[c.Device]; gone {
			cut = latest(cut, at)
			continue
		}
		alive++
		out.Connected = out.Connected || o.connected[c.Device]
		if ms := m.FarewellMS(); ms > 0 {
			bye = latest(bye, time.UnixMilli(ms))
		}
		o.add(&out, c, m)
	}
	out.Machines = alive
	if out.Connected {
		known.Last = o.now
	}
	if !known.Last.IsZero() {
		ms := known.Last.UnixMilli()
		out.LastMS = &ms
	}
	if alive == 0 && len(o.claims[s.Code]) > 0 {
		known.Cut = cut
	}
	if !bye.IsZero() && !bye.Add(farewellSlack).Before(known.Last) {
		known.Reason = bye
	}
	contract, err := o.contract(s.Code, touched, &out)
	if err != nil {
		return out, touched, err
	}
	known.Set = out.Set
	standing := contract.Judge(known, o.now)
	out.State, out.SinceMS = string(standing.State), standing.Since.UnixMilli()
	if standing.State == fleet.Silent {
		out.Needs = append([]api.OfficeNeed{{Kind: "silent", SinceMS: out.SinceMS}}, out.Needs...)
	}
	return out, touched, nil
}

// farewellSlack is how long a line may hold after the last word.
const farewellSlack = 2 * time.Minute

func latest(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}

// contract is what is expected of an office: what people said, else what it does, else what is
// usual.
func (o *overview) contract(code string, touched fleet.Hours, out *api.Office) (fleet.Contract, error) {
	said, err := o.d.expectedOf(code)
	if err != nil {
		return fleet.Contract{}, err
	}
	c := fleet.Usual
	if proposed, ok := fleet.Propose(touched, o.on, o.now); ok {
		c = proposed
	}
	if said.Set {
		c, out.Set = said.Contract(), true
	}
	out.Expected = expectedAs(c)
	out.Expected.Phone, out.Expected.Note = said.Phone, said.Note
	return c, nil
}

func expectedAs(c fleet.Contract) api.Expected {
	return api.Expected{Days: int(c.Days), From: c.From, To: c.To, SilentHours: c.SilentHours}
}

func (d *Daemon) expectedOf(code string) (e expected, err error) {
	b, err := d.engine.Local(kindExpected, code)
	if err != nil || b == nil {
		return e, err
	}
	if err := json.Unmarshal(b, &e); err != nil {
		return e, fmt.Errorf("when the office %s is expected: %w", code, err)
	}
	return e, nil
}

// add adds up what an office's machines said.
func (o *overview) add(out *api.Office, c identity.Claims, m fleet.Machine) {
	last := m.Last
	if last.Number == 0 {
		return
	}
	if unsent := o.unsentOf(c.Device, last); unsent > 0 {
		out.Unsent = max(out.Unsent, unsent) // colleagues count the same saves
		oldest := minMS(last.AtMin - min(last.AtMin, last.OldestMin))
		if out.OldestMS == nil || oldest < *out.OldestMS {
			out.OldestMS = &oldest
		}
	}
	out.Full = max(out.Full, int(last.Full))
	out.Conflicts = max(out.Conflicts, int(last.Conflicts))
	if at := backupMS(last); at != nil && (out.BackupMS == nil || *at > *out.BackupMS) {
		out.BackupMS = at
	}
	if out.Version == "" || semver.Compare(last.Version, out.Version) < 0 {
		out.Version = last.Version
	}
	needs := m.Needs(o.now)
	for _, kind := range fleet.Order {
		since, there := needs[kind]
		if !there {
			continue
		}
		need := api.OfficeNeed{Kind: string(kind), Device: c.Device.String(), Machine: c.Name, SinceMS: since}
		switch kind {
		case fleet.TroubleDisk:
			need.Value = int(last.Full)
			if days, ok := m.DiskDays(); ok {
				need.Days = &days
			}
		case fleet.TroubleClock:
			need.Value = int(last.AheadMin)
		case fleet.TroubleBackup:
			need.Value = int(last.BackupDay) - 1
		case fleet.TroubleRefused:
			need.Value = int(last.Refused)
		}
		out.Needs = append(out.Needs, need)
	}
	slices.SortStableFunc(out.Needs, func(a, b api.OfficeNeed) int {
		return cmp.Compare(slices.Index(fleet.Order, fleet.Trouble(a.Kind)), slices.Index(fleet.Order, fleet.Trouble(b.Kind)))
	})
}

// unsentOf is what a machine had not sent, unless the province has all that it made by now.
func (o *overview) unsentOf(d crdt.Device, last fleet.Heard) int {
	if last.Unsent <= last.Saves && o.held[d] >= last.Saves {
		return 0
	}
	return int(last.Unsent)
}

func minMS(min uint64) int64 { return int64(min) * time.Minute.Milliseconds() }

func backupMS(last fleet.Heard) *int64 {
	if last.BackupDay == 0 {
		return nil
	}
	ms := minMS(last.AtMin) - int64(last.BackupDay-1)*(24*time.Hour).Milliseconds()
	return &ms
}

// Office implements api.Offices.
func (d *Daemon) Office(commune string) (out api.OfficeHistory, err error) {
	s, err := d.joined(commune)
	if err != nil {
		return out, err
	}
	o, err := d.overview()
	if err != nil {
		return out, err
	}
	one, touched, err := o.office(s)
	if err != nil {
		return out, err
	}
	out.Office, out.NowMS = one, o.now.UnixMilli()
	if proposed, ok := fleet.Propose(touched, o.on, o.now); ok {
		e := expectedAs(proposed)
		out.Propose(&e)
	}
	touched.Each(func(t time.Time) { out.Touched = append(out.Touched, t.UnixMilli()) })
	for _, c := range o.claims[commune] {
		m, err := o.machine(c)
		if err != nil {
			return out, err
		}
		out.Machines = append(out.Machines, m)
	}
	return out, nil
}

func (d *Daemon) joined(commune string) (province.Standing, error) {
	all, err := d.desk.List()
	if err != nil {
		return province.Standing{}, err
	}
	at := slices.IndexFunc(all, func(s province.Standing) bool { return s.Code == commune && s.JoinedMS != 0 })
	if at < 0 {
		return province.Standing{}, node.Errorf(node.NotFound, "Không có xã nào mang mã %q đã vào tỉnh.", "no office with the code %q has joined the province", commune)
	}
	return all[at], nil
}

// mostPoints is how many points of a graph a machine has at most.
const mostPoints = 180

func (o *overview) machine(c identity.Claims) (out api.OfficeMachine, err error) {
	m := o.machines[c.Device]
	last := m.Last
	_, cut := o.cut[c.Device]
	out = api.OfficeMachine{
		Device: c.Device.String(), Name: c.Name, Role: roleNames[c.Role], Connected: o.connected[c.Device], Cut: cut, LastMS: since(m.TouchMS), SaidMS: since(minMS(last.GotMin)),
		Bye: m.FarewellMS() > 0, Unsent: o.unsentOf(c.Device, last), Full: int(last.Full), FreeMiB: int(last.FreeMiB), BackupMS: backupMS(last), Cuts: int(last.Cuts),
		Keys: "unknown", Version: last.Version,
	}
	for class, keys := range protections {
		if keys == last.Keys {
			out.Keys = string(class)
		}
	}
	beats, err := o.d.health.Beats(c.Device)
	if err != nil {
		return out, err
	}
	nowMin, touchMin := uint64(o.now.Unix()/60), uint64(m.TouchMS/time.Minute.Milliseconds())
	if out.Connected {
		touchMin = nowMin
	}
	for _, s := range fleet.Timeline(beats, touchMin, nowMin) {
		out.Stretches = append(out.Stretches, api.OfficeStretch{Kind: string(s.Kind), FromMS: minMS(s.FromMin), UntilMS: minMS(s.UntilMin)})
	}
	slices.SortFunc(beats, func(a, b fleet.Heard) int { return cmp.Compare(a.Number, b.Number) })
	for some := range slices.Chunk(beats, len(beats)/mostPoints+1) {
		p := api.OfficePoint{AtMS: minMS(some[len(some)-1].AtMin)}
		for _, b := range some {
			p.Unsent, p.Full = max(p.Unsent, int(b.Unsent)), max(p.Full, int(b.Full))
		}
		out.Points = append(out.Points, p)
	}
	return out, nil
}

// Expect implements api.Offices.
func (d *Daemon) Expect(by, commune string, e api.Expected) error {
	if _, err := d.joined(commune); err != nil {
		return err
	}
	if !e.Usual && !e.Contract().Good() {
		return node.Errorf(node.Invalid, "Giờ bắt đầu phải trước giờ kết thúc.", "the first hour has to be before the last")
	}
	said := expected{Expected: e, Set: !e.Usual, By: by, AtMS: d.opts.Now().UnixMilli()}
	said.Usual = false
	b, err := json.Marshal(said)
	if err != nil {
		return err
	}
	return d.engine.StoreLocal(kindExpected, commune, b)
}

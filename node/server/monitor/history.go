package monitor

import (
	"cmp"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/feature/officestatus"
	"github.com/vungxa/vungxa/sync/fleet"
)

// Office returns one office's status and history. It assesses all, since the reason for a silence depends on others.
func (w *Watch) Office(commune string) (out officestatus.OfficeHistory, err error) {
	s, err := w.survey()
	if err != nil {
		return out, err
	}
	at := slices.IndexFunc(s.offices, func(o *office) bool { return o.Code == commune })
	if at < 0 {
		return out, s.level.Select(level.Errorf(node.NotFound, "Không có {xã} nào mang mã %q đã tham gia {tỉnh}.",
			"no {office} with the code %q has joined the {province}", commune))
	}
	o := s.offices[at]
	out.Office, out.NowMS = o.Office, s.Now.UnixMilli()
	out.Propose(o.proposed)
	o.known.Touched.Each(func(t time.Time) { out.Touched = append(out.Touched, t.UnixMilli()) })
	for _, m := range o.all {
		beats, err := w.cfg.Beats(m.Device)
		if err != nil {
			return out, err
		}
		machine := s.history(m, beats)
		known := fleet.Known{Joined: o.known.Joined, Last: time.UnixMilli(m.lastMS(s.Now)), Touched: m.Touched}
		machine.ContactDays = contactDays(known, s.Now)
		out.Machines = append(out.Machines, machine)
	}
	return out, nil
}

// mostPoints is how many points of a graph a machine has at most.
const mostPoints = 180

var keyNames = map[fleet.Keys]string{fleet.KeysNone: "none", fleet.KeysEnvironment: "environment", fleet.KeysFile: "key-file", fleet.KeysPassword: "password"}

func (s *survey) history(m Machine, beats []fleet.Heard) officestatus.OfficeMachine {
	last := m.Last
	out := officestatus.OfficeMachine{
		Device: m.Device.String(), Name: m.Name, Role: m.Role, Connected: m.Connected, Cut: m.CutMS != 0, Lost: s.Lost[m.Device.String()] != 0,
		LastMS: orNil(m.TouchMS), SaidMS: orNil(minMS(last.GotMin)), Bye: m.FarewellMS() > 0, Unsent: m.unsent(), Full: int(last.Full), FreeMiB: int(last.FreeMiB),
		BackupMS: m.backupMS(), Cuts: int(last.Cuts), Keys: cmp.Or(keyNames[last.Keys.Class()], "unknown"), Version: last.Version,
		Protected: last.Keys.Protected(), NotInUse: m.NotInUse,
	}
	for i, b := range beats {
		beats[i] = b.Dated()
	}
	for _, part := range fleet.Timeline(beats, uint64(m.lastMS(s.Now)/minMS(1)), uint64(s.Now.Unix()/60)) {
		out.Stretches = append(out.Stretches, officestatus.OfficeStretch{Kind: string(part.Kind), FromMS: minMS(part.FromMin), UntilMS: minMS(part.UntilMin)})
	}
	slices.SortFunc(beats, func(a, b fleet.Heard) int { return cmp.Compare(a.Number, b.Number) })
	for some := range slices.Chunk(beats, len(beats)/mostPoints+1) {
		p := officestatus.OfficePoint{AtMS: minMS(some[len(some)-1].AtMin)}
		for _, b := range some {
			p.Unsent, p.Full = max(p.Unsent, int(b.Unsent)), max(p.Full, int(b.Full))
		}
		out.Points = append(out.Points, p)
	}
	return out
}

func orNil(ms int64) *int64 {
	if ms == 0 {
		return nil
	}
	return &ms
}

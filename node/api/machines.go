package api

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/engine"
	"github.com/vungxa/vungxa/node/internal/base/roster"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/internal/machine/attendance"
	"github.com/vungxa/vungxa/node/schema"
)

func (s *server) registerMachines() {
	add := s.group(route.TagOfficers, route.Everywhere)
	add(route.New(route.Get("/office/machines", schema.Manage, "office-machines",
		"The machines that have a certificate here, and when they were last heard from."),
		s.machines))
	add(route.New(route.Put("/office/machines/{id}/digit", schema.Manage, "machine-digit",
		"Give a machine the digit with which its numbers begin. A machine that was copied or restored needs a new one."),
		s.giveDigit))
}

func (s *server) machines(context.Context, route.Caller, *struct{}) (list[roster.CoveredDevice], error) {
	all, _, err := s.devices()
	if err != nil {
		return nil, err
	}
	digits, err := s.Numbers.Digits()
	for i := range all {
		all[i].Digit = digits[all[i].Device]
	}
	return all, err
}

type digitInput struct {
	ID   string `path:"id" maxLength:"64"`
	Body struct {
		Digit int `json:"digit" minimum:"0" maximum:"9" doc:"One that no other machine has; 0: none."`
	}
}

func (s *server) giveDigit(
	ctx context.Context, caller route.Caller, in *digitInput,
) (list[roster.CoveredDevice], error) {
	if !slices.ContainsFunc(s.Node.Certified(), func(c Certified) bool { return c.Device == in.ID && c.Role != "province" }) {
		return nil, node.Errorf(node.NotFound, "Văn phòng không có máy này.", "the office has no such machine")
	}
	if err := s.Numbers.Give(ctx, caller.Officer.Name, in.ID, in.Body.Digit); err != nil {
		return nil, err
	}
	return s.machines(ctx, caller, nil)
}

// coverage lists the devices whose saves the figures may include: all that are known here, except provinces. It is
// complete only while all others that are in use are connected to this node or to another member of its province, since
// a disconnected device may have saves that are unknown here. After a rollback, a whole device may be unknown.
func (s *server) coverage() (roster.Coverage, error) {
	all, machines, err := s.devices()
	if err != nil {
		return roster.Coverage{}, err
	}
	out, spare := roster.Coverage{Complete: s.RolledBack == nil || !s.RolledBack()}, map[string]bool{}
	for _, m := range machines {
		if spare[m.Device.String()] = m.NotInUse; !m.Certified {
			all = append(all, roster.CoveredDevice{Device: m.Device.String(), Name: m.Name, Role: "laptop"})
		}
	}
	for _, d := range all {
		if d.Role != "province" {
			out.Complete = out.Complete && (d.Self || d.Connected || d.Lost != nil || spare[d.Device])
			out.Devices = append(out.Devices, d)
		}
	}
	return out, nil
}

// roster returns the offices' machines. It is empty if the Config has no Attendance.
func (s *server) roster() ([]attendance.Machine, error) {
	if s.Attendance == nil {
		return nil, nil
	}
	return s.Attendance()
}

func (s *server) colleagues() ([]roster.Colleague, error) {
	all, err := s.roster()
	return attendance.ColleaguesIn(all), err
}

// devices lists all devices that are certified here. It also returns the roster, which says when they were heard.
func (s *server) devices() (all list[roster.CoveredDevice], machines []attendance.Machine, err error) {
	held, err := s.status.Devices()
	if err == nil {
		machines, err = s.roster()
	}
	if err != nil {
		return nil, nil, err
	}
	heardMS := map[string]int64{}
	for _, m := range machines {
		heardMS[m.Device.String()] = m.LastMS
	}
	info := s.Node.Info()
	for _, d := range s.Node.Certified() {
		row := roster.CoveredDevice{
			Device: d.Device, Name: d.Name, Role: d.Role, Self: d.Device == info.Device, Cut: d.Lost != nil,
			Lost: d.Lost,
		}
		for _, p := range info.Peers {
			if p.Device == d.Device {
				row.LastHeardMS, row.Connected = p.LastContactMS, p.Connected
			}
		}
		row.Connected = row.Connected || d.AtOtherMember
		for _, h := range held {
			if h.Device.String() == d.Device {
				addHeld(&row, h)
			}
		}
		if ms := heardMS[d.Device]; ms != 0 && !row.Self {
			row.LastHeardMS = &ms
		}
		all = append(all, row)
	}
	return all, machines, nil
}

// addHeld fills in the device's number of entries, newest entry and last contact from what the engine has stored.
func addHeld(d *roster.CoveredDevice, held engine.Device) {
	d.Entries, d.NewestEntryMS = held.Entries, held.NewestEntryMS
	if held.LastHeardMS != nil && (d.LastHeardMS == nil || *d.LastHeardMS < *held.LastHeardMS) {
		d.LastHeardMS = held.LastHeardMS
	}
}

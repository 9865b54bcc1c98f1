package lastseen

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/roster"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
)

// MachineHandlers has what the routes of an office's machines need.
type MachineHandlers struct {
	// Certified returns the devices with a certificate here, including this one, and their connections.
	Certified func() []roster.CoveredDevice
	// Held returns what the engine has stored of each device.
	Held func() ([]engine.Device, error)
	// Attendance says which machines aren't in use, and which have joined and sent nothing.
	Attendance func() ([]Machine, error)
	// RolledBack reports whether this machine has gone back in time, and nobody has checked it yet.
	RolledBack func() bool
	Numbers    *reception.Numbers
}

// Routes returns the routes that list the machines and give them their digits.
func (h MachineHandlers) Routes() []route.Route {
	return route.Group(route.TagOfficers, route.Everywhere,
		route.New(route.Get("/office/machines", schema.Manage, "office-machines",
			"The machines that have a certificate here, and when they were last heard from."), h.machines),
		route.New(route.Put("/office/machines/{id}/digit", schema.Manage, "machine-digit",
			"Give a machine the digit with which its numbers begin. A machine that was copied or restored needs a "+
				"new one."), h.giveDigit),
	)
}

// NameOf returns a device's name, and reports whether it is this machine, which "" also stands for. An unknown device
// gets this machine's name.
func (h MachineHandlers) NameOf(device string) (self bool, name string) {
	for _, d := range h.Certified() {
		if d.Device == device || d.Self && device == "" {
			return d.Self, d.Name
		}
		if d.Self {
			name = d.Name
		}
	}
	return false, name
}

func (h MachineHandlers) machines(
	context.Context, route.Caller, *struct{},
) (jsontype.List[roster.CoveredDevice], error) {
	all, _, err := h.devices()
	if err != nil {
		return nil, err
	}
	digits, err := h.Numbers.Digits()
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

func (h MachineHandlers) giveDigit(
	ctx context.Context, caller route.Caller, in *digitInput,
) (jsontype.List[roster.CoveredDevice], error) {
	isNamed := func(d roster.CoveredDevice) bool { return d.Device == in.ID && d.Role != "province" }
	if !slices.ContainsFunc(h.Certified(), isNamed) {
		return nil, node.Errorf(node.NotFound, "Văn phòng không có máy này.", "the office has no such machine")
	}
	if err := h.Numbers.Give(ctx, caller.Officer.Name, in.ID, in.Body.Digit); err != nil {
		return nil, err
	}
	return h.machines(ctx, caller, nil)
}

// Coverage lists the devices whose saves the figures may include: all that are known here, except provinces. It is
// complete only while all others that are in use are connected to this node or to another member of its province, since
// a disconnected device may have saves that are unknown here. After a rollback, a whole device may be unknown.
func (h MachineHandlers) Coverage() (roster.Coverage, error) {
	all, machines, err := h.devices()
	if err != nil {
		return roster.Coverage{}, err
	}
	out, spare := roster.Coverage{Complete: !h.RolledBack()}, map[string]bool{}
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

// devices lists all devices that are certified here. It also returns the roster, which says when they were heard.
func (h MachineHandlers) devices() (all jsontype.List[roster.CoveredDevice], machines []Machine, err error) {
	held, err := h.Held()
	if err == nil {
		machines, err = h.Attendance()
	}
	if err != nil {
		return nil, nil, err
	}
	heardMS := map[string]int64{}
	for _, m := range machines {
		heardMS[m.Device.String()] = m.LastMS
	}
	for _, row := range h.Certified() {
		for _, stored := range held {
			if stored.Device.String() == row.Device {
				addHeld(&row, stored)
			}
		}
		if ms := heardMS[row.Device]; ms != 0 && !row.Self {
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

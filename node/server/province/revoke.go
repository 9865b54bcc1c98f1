package province

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/roster"
	"github.com/vungxa/vungxa/node/machine/accounts/cmdguard"
	"github.com/vungxa/vungxa/node/machine/heartbeat"
	"github.com/vungxa/vungxa/node/peers/checkpointsync"
	"github.com/vungxa/vungxa/node/peers/discovery"
	"github.com/vungxa/vungxa/node/server/members"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/sync/identity"
	"github.com/vungxa/vungxa/sync/replica"
)

const jobRevoke = "revoke"

// Revoker revokes lost machines. It implements api.Cutting.
type Revoker struct {
	part.Env
	Self        *datadir.Self
	Cluster     *members.Cluster
	Checkpoints *checkpointsync.Follower
	Signer      *Signer
	Desk        *Desk
	AuditLog    *audit.Log
	Console     string // the audit log's name for whoever uses the command line
	// ReportLost puts a machine among the things that need attention.
	ReportLost func(device string) error

	// These are opened after the Revoker is constructed.
	Replica func() *replica.Replica
	Health  func() *heartbeat.Keeper
}

// Part returns the command and the API for revoking.
func (r *Revoker) Part() part.Part {
	revoke := func(ctx context.Context, request RevokeOrder) (Revoked, error) {
		return r.Revoke(ctx, cmp.Or(cmdguard.OperatorOf(ctx).Name, r.Console), request)
	}
	return part.Part{
		Name:  "revocation",
		Jobs:  []part.Job{part.NewJob(jobRevoke, revoke)},
		Loops: []loop.Loop{r.blocksLoop(), r.forgottenLoop()},
	}
}

// NoRevoker returns the part of a node that can't revoke. province is asked at each command, since an office may join
// one while it runs.
func NoRevoker(province func() string) part.Part {
	refuse := func(context.Context, RevokeOrder) (Revoked, error) {
		return Revoked{}, CannotRevoke(province())
	}
	return part.Part{Name: "revocation", Jobs: []part.Job{part.NewJob(jobRevoke, refuse)}}
}

// CannotRevoke tells an office what to do about a lost machine. province is the name of its province, or empty.
func CannotRevoke(province string) error {
	if province != "" {
		return node.Errorf(node.Conflict, "Máy mất do tỉnh cắt. Hãy gọi ngay cho quản trị viên của %s và đọc tên máy.",
			"only the province revokes lost machines; call the administrator of %s at once, and say the machine's name",
			province)
	}
	return node.Errorf(node.Conflict,
		"Văn phòng chưa tham gia tỉnh thì chưa cắt được máy. Hãy chặn máy đó ở trang của máy chính, "+
			"trong Cài đặt › Các máy; tỉnh sẽ cắt nó sau khi kết nối (vungxa join).",
		"an office that is in no province can't revoke a machine; block it on the main machine's page, under "+
			"Settings › Machines, and the province revokes it after the office has joined (vungxa join)")
}

// Revoke revokes a machine for good, and the office's key too if the machine holds it. by is who asks for it.
func (r *Revoker) Revoke(
	ctx context.Context, by string, request RevokeOrder,
) (result Revoked, err error) {
	reason := strings.TrimSpace(request.Reason)
	if reason == "" {
		return result, node.Errorf(node.Invalid, "Hãy ghi lý do, ví dụ: mất ở bến xe ngày 3/12.",
			"give a reason, such as: lost at the bus station on 3 December")
	}
	if err := r.Cluster.CatchUp(ctx); err != nil {
		return result, err
	}
	machine, err := r.findMachine(request.Machine)
	if err != nil {
		return result, err
	}
	result = Revoked{Machine: machine.Name, Office: machine.Issuer}
	officeKey, devices, err := r.Desk.keyHolders(machine)
	if err != nil {
		return result, err
	}
	if officeKey != nil {
		devices, result.OfficeKey = append(devices, identity.DeviceOf(officeKey)), true
	}
	event := audit.Act{By: by, Kind: audit.Cut, About: fullName(machine), Why: reason, Device: machine.Device.String()}
	if err := r.AuditLog.Note(ctx, event); err != nil {
		return result, err
	}
	for _, scope := range machine.Scopes {
		if !slices.Contains(r.Self.Config.Scopes, scope) {
			continue
		}
		// The audit log has the revocation by now, so it goes on even if the caller stops waiting.
		if err := r.Signer.Sign(context.WithoutCancel(ctx), scope, devices...); err != nil {
			return result, err
		}
	}
	return result, r.revokeLateUplinks(context.WithoutCancel(ctx), machine)
}

// findMachine returns the one machine that a person means by a name or a device ID. Of servers, only former members can
// be revoked.
func (r *Revoker) findMachine(text string) (none identity.Claims, err error) {
	var found []identity.Claims
	for _, c := range r.Self.Directory.All() {
		today := r.Desk.renamed(c)
		meant := c.Device.String() == strings.TrimSpace(text) ||
			discovery.IsNamed(text, c) || discovery.IsNamed(text, today)
		if meant && (c.Role != identity.RoleHub || r.Cluster.IsFormer(c.Device)) {
			found = append(found, today)
		}
	}
	isRevoked := func(c identity.Claims) bool { return r.Checkpoints.IsRevoked(c.Device) }
	if working := slices.DeleteFunc(slices.Clone(found), isRevoked); len(working) > 0 {
		found = working // A replacement often has the name of the machine before it.
	}
	if len(found) > 1 && r.Desk.isCentre() { // A province's name means all of its uplinks.
		_, together, err := r.Desk.keyHolders(found[0])
		if err != nil {
			return none, err
		}
		isApart := func(c identity.Claims) bool { return !isRevoked(c) && !slices.Contains(together, c.Device) }
		if !slices.ContainsFunc(found, isApart) {
			found = found[:1]
		}
	}
	switch {
	case len(found) == 0:
		return none, level.Errorf(node.NotFound, "{Tỉnh} không có máy nào của {xã} mang tên hoặc mã %q.",
			"the {province} knows no {office}'s machine by the name or number %q", text)
	case len(found) > 1:
		return none, r.ambiguous(text, found)
	case r.Checkpoints.IsRevoked(found[0].Device):
		return none, node.Errorf(node.Conflict, "%s đã bị cắt rồi.", "%s is revoked already", found[0].Name)
	}
	return found[0], nil
}

// ambiguous returns the error that lists the machines of one name. A main machine and its replacement differ in when
// they were certified. The last contact doesn't tell them apart, since the new one has none at first.
func (r *Revoker) ambiguous(text string, found []identity.Claims) error {
	certified, err := r.Desk.Certified()
	if err != nil {
		return err
	}
	several := node.Errorf(node.Invalid, "%q là tên của nhiều máy. Hãy dùng mã của máy:",
		"%q is the name of several machines; use the number of the one that you mean:", text)
	for _, c := range found {
		name := node.Text{VI: fullName(c), EN: fullName(c)}
		if ms := certified[c.Device]; ms != 0 {
			at := time.UnixMilli(ms).In(deadline.Vietnam)
			name.VI += ", chứng nhận lúc " + at.Format("15:04 02/01/2006")
			name.EN += ", certified " + at.Format("2006-01-02 15:04")
		}
		several.Fields = append(several.Fields, node.FieldError{Field: c.Device.String(), Message: name})
	}
	return several
}

func fullName(c identity.Claims) string { return c.Name + ", " + c.Issuer }

// communeOf returns the code of a machine's commune, or "" if it belongs to none.
func communeOf(c identity.Claims) string {
	for _, scope := range c.Scopes {
		if code, ok := strings.CutPrefix(string(scope), "c/"); ok && c.Role != identity.RoleHub {
			return code
		}
	}
	return ""
}

// Machines lists the offices' machines. For a revoked one, it says which others of its office know that.
func (r *Revoker) Machines() (machines []ProvinceMachine, err error) {
	devices, err := r.Unfiltered.Devices()
	if err != nil {
		return nil, err
	}
	lastHeard := roster.AllLastHeard(devices, r.Health().Machines(), r.Now())
	events, err := r.AuditLog.List()
	if err != nil {
		return nil, err
	}
	certified, err := r.Desk.Certified()
	if err != nil {
		return nil, err
	}
	for _, c := range r.Self.Directory.All() {
		if c.Role == identity.RoleHub {
			continue
		}
		machine := ProvinceMachine{
			Device: c.Device.String(), Name: c.Name, Office: r.Desk.renamed(c).Issuer,
			Commune: communeOf(c), Main: c.Role == identity.RoleBox, CertifiedMS: certified[c.Device],
		}
		if atMS := lastHeard[c.Device]; atMS != 0 {
			machine.LastHeardMS = &atMS
		}
		if r.Checkpoints.IsRevoked(c.Device) {
			heard, waiting, err := r.whoHasHeard(c)
			if err != nil {
				return nil, err
			}
			event := checkpointsync.RevocationEvent(events, c.Device)
			atMS := checkpointsync.RevocationTime(r.Checkpoints.RevokedAtMS(c), event)
			machine.CutOff(atMS, event.By, event.Why, heard, waiting)
		}
		machines = append(machines, machine)
	}
	return machines, nil
}

// whoHasHeard names the other machines of an office that are known to have heard of a revocation, and the rest.
func (r *Revoker) whoHasHeard(revoked identity.Claims) (heard, waiting []string, err error) {
	scope := revoked.Scopes[0]
	since := r.Unfiltered.Authority(scope).CutSince(revoked.Device)
	cited, err := r.Unfiltered.Cited(scope)
	if err != nil {
		return nil, nil, err
	}
	for _, c := range r.Self.Directory.All() {
		if c.Role == identity.RoleHub || !c.Covers(scope) || r.Checkpoints.IsRevoked(c.Device) {
			continue
		}
		here, err := r.Replica().HasHeard(c.Device, scope)
		if err != nil {
			return nil, nil, err
		}
		atOtherMember := r.Health().Checkpoint(c.Device, scope)
		if here.Compare(since) >= 0 || atOtherMember.Compare(since) >= 0 || cited[c.Device].Compare(since) >= 0 {
			heard = append(heard, c.Name)
		} else {
			waiting = append(waiting, c.Name)
		}
	}
	return heard, waiting, nil
}

package daemon

import (
	"context"

	"github.com/vungxa/vungxa/node/internal/server/members"
	"github.com/vungxa/vungxa/node/internal/server/province"
)

// MemberOrder is a request to add a server to a province's cluster, remove one, or recover with this one alone.
type MemberOrder struct {
	Passphrase string `json:"passphrase"` // of the province's key
	Stick      string `json:"stick"`      // a USB drive or folder that may hold the key
	Address    string `json:"address"`    // to add a member: this server's name or IP address, without a port
	Member     string `json:"member"`     // to remove a member: its name or device ID
}

// MemberInvited holds the invitation code with which a new server joins a province's cluster.
type MemberInvited struct {
	Code    string `json:"code"`
	UntilMS int64  `json:"until_ms"` // when the code expires
}

// MemberRemoved is the outcome of removing a member.
type MemberRemoved struct {
	Name   string `json:"name"`
	Device string `json:"device"`
	Done   bool   `json:"done"`  // if false, the removal goes on in the background
	Stay   int    `json:"stay"`  // how many members remain
	Envoy  bool   `json:"envoy"` // whether it had the uplink, so that nothing goes to the centre now
}

// MemberJoining describes a server that is to join a province's members.
type MemberJoining struct {
	Code    string // as `vungxa province member add` printed it
	Machine string // the name that people know it by
	Listen  string // as in ProvinceFounding
	Address string // the name or IP address at which offices and members reach it; empty means its own address
}

// JoinMembers creates the data directory of a further member. An error leaves the directory empty.
func JoinMembers(ctx context.Context, dir string, j MemberJoining, opts Options) error {
	return members.Join(ctx, dir, members.NewMember(j), opts.Rand)
}

// Members describes the province's members, this one first.
func (d *Daemon) Members(ctx context.Context) (members.ProvinceMembers, error) {
	if d.admin == nil {
		return members.ProvinceMembers{}, province.ErrNoProvince
	}
	return d.admin.Members(ctx)
}

// AddMember returns the code with which one server can join the members. It replaces any earlier code.
func (d *Daemon) AddMember(ctx context.Context, o MemberOrder) (MemberInvited, error) {
	if d.admin == nil {
		return MemberInvited{}, province.ErrNoProvince
	}
	code, err := d.admin.Invite(ctx, members.ChangeRequest(o))
	return MemberInvited(code), err
}

// RemoveMember takes a member out, whether or not it is running.
func (d *Daemon) RemoveMember(ctx context.Context, o MemberOrder) (MemberRemoved, error) {
	if d.admin == nil {
		return MemberRemoved{}, province.ErrNoProvince
	}
	removal, err := d.admin.Remove(ctx, members.ChangeRequest(o))
	return MemberRemoved(removal), err
}

// RecoverAlone makes this server the only member after the majority is lost for good, and reopens the node.
func (d *Daemon) RecoverAlone(ctx context.Context, o MemberOrder) (members.ProvinceMembers, error) {
	if d.admin == nil {
		return members.ProvinceMembers{}, province.ErrNoProvince
	}
	return d.admin.Recover(ctx, members.ChangeRequest(o))
}

// Share writes a local item on every member of a province. When it returns, the item is durable.
func (d *Daemon) Share(ctx context.Context, kind, name string, value []byte) error {
	return d.cluster.Share(ctx, kind, name, value)
}

// Leads reports whether this node does the work that only one member may do. A node on its own always does.
func (d *Daemon) Leads() bool { return d.hub == nil || d.cluster.Leads() }

// WhileLeading runs a job whenever this node leads, until ctx ends or the job returns by itself. For a moment two
// members can both believe that they lead, so work that must happen only once is first noted by SaveIn or Share.
func (d *Daemon) WhileLeading(ctx context.Context, job func(context.Context) error) error {
	return d.cluster.WhileLeading(ctx, job)
}

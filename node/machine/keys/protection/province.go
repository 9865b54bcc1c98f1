package protection

import (
	"context"
	"crypto/ed25519"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/sync/identity"
)

// Province is what only a province's server can do: require protection of its offices, and recover their machines.
type Province struct {
	Communes []places.Commune // whether or not they have joined
	SaveIn   downlink.SaveIn
	// OpenKey opens the province's key, on this machine or on a USB drive.
	OpenKey func(passphrase string) (ed25519.PrivateKey, error)
	Revoked func(identity.Claims) bool
}

const (
	policyCollection = "protection_policy"
	policyKey        = "policy"
)

// policy has one record in each commune of a province that has ever required protection.
var policy = fields.Declare[struct {
	fields.Collection
	Required fields.Flag `field:"BatBuoc"`
	By       fields.Text `field:"NguoiGui"`
}](policyCollection, "protection")

var errNoProvince = node.Errorf(node.NotFound, "Việc này chỉ làm được ở máy chủ tỉnh.",
	"only a province's server can do this")

// provinceRequires reports whether the province requires protection. At the province it is true only once every commune
// has been told, so that an interrupted attempt is made again.
func (s *Service) provinceRequires() (bool, error) {
	required, err := policy.Where(s.cfg.Unfiltered, func(p engine.Placed) bool { return policy.Required.Get(p.Values) })
	if s.cfg.Province != nil {
		return len(required) == len(s.cfg.Province.Communes), err
	}
	return len(required) > 0, err
}

// ProtectionPolicy is what a province asks of its offices.
type ProtectionPolicy struct {
	Required bool `json:"required" doc:"Unprotected machines ask everyone who signs in to have them converted."`
}

func (s *Service) setPolicy(ctx context.Context, caller route.Caller, in *struct{ Body ProtectionPolicy }) (
	ProtectionPolicy, error,
) {
	if s.cfg.Province == nil {
		return in.Body, errNoProvince
	}
	by, about := caller.Officer.Name, "thôi yêu cầu các xã bật bảo vệ"
	if in.Body.Required {
		about = "yêu cầu các xã bật bảo vệ"
	}
	if err := s.cfg.AuditLog.Note(ctx, audit.Act{Kind: audit.Keys, By: by, About: about}); err != nil {
		return in.Body, err
	}
	out := downlink.NewOutbox(policy, by)
	for _, commune := range s.cfg.Province.Communes {
		out.Add(downlink.ScopeOf(commune.Code),
			policy.Put(policyKey, policy.Required.Set(in.Body.Required), policy.By.Set(by)))
	}
	return in.Body, out.Send(ctx, s.cfg.Province.SaveIn)
}

// EscrowQuestion is an office's request, with the passphrase of the province's key.
type EscrowQuestion struct {
	Request    string `json:"request" maxLength:"400"`
	Passphrase string `json:"passphrase" maxLength:"256"`
}

// EscrowReply opens one machine. The administrator decides whether to pass it on, since a thief can ask too.
type EscrowReply struct {
	Code    string `json:"code"`
	Machine string `json:"machine" doc:"The only machine that the code opens, with its office."`
	Revoked bool   `json:"revoked" doc:"That machine was reported lost."`
}

// SubjectOf returns what names a machine in its request to the province.
func SubjectOf(device crdt.Device) keyring.Subject { return keyring.Subject(device[:]) }

func (s *Service) answer(ctx context.Context, caller route.Caller, in *struct{ Body EscrowQuestion }) (
	reply EscrowReply, err error,
) {
	if s.cfg.Province == nil {
		return reply, errNoProvince
	}
	key, err := s.cfg.Province.OpenKey(in.Body.Passphrase)
	if err != nil {
		return reply, err
	}
	code, subject, err := keyring.AnswerEscrow(key, in.Body.Request)
	if err != nil {
		return reply, err
	}
	all := s.cfg.Self.Directory.All()
	i := slices.IndexFunc(all, func(c identity.Claims) bool { return SubjectOf(c.Device) == subject })
	if i < 0 {
		return reply, node.Errorf(node.NotFound, "Mã yêu cầu này không phải của máy nào mà tỉnh biết.",
			"this request isn't from any machine that the province knows")
	}
	machine := fmt.Sprintf("%s, %s", all[i].Name, all[i].Issuer)
	event := audit.Act{
		Kind: audit.Recover, By: caller.Officer.Name, About: machine, Why: "mã của tỉnh", Device: all[i].Device.String(),
	}
	if err := s.cfg.AuditLog.Note(ctx, event); err != nil {
		return reply, err
	}
	return EscrowReply{Code: code, Machine: machine, Revoked: s.cfg.Province.Revoked(all[i])}, nil
}

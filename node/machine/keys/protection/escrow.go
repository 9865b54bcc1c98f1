package protection

import (
	"context"
	"crypto/ed25519"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/sync/identity"
)

// Province is what a province's server needs in order to recover its offices' machines.
type Province struct {
	// OpenKey opens the province's key, on this machine or on a USB drive.
	OpenKey func(passphrase string) (ed25519.PrivateKey, error)
	Revoked func(identity.Claims) bool
}

var errNoProvince = node.Errorf(node.NotFound, "Việc này chỉ làm được ở máy chủ tỉnh.",
	"only a province's server can do this")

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

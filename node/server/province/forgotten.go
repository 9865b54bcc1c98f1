package province

import (
	"context"
	"errors"
	"time"

	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/peers/checkpointsync"
)

// kindListed is the kind of the shared items that name the machines which were reported lost on an office's word. An
// administrator who takes such a report back isn't asked again.
const kindListed = "watch"

// forgottenLoop repeats the revocations that this province has forgotten by being restored from a backup.
func (r *Revoker) forgottenLoop() loop.Loop {
	return loop.Loop{
		Name: "revocations.repeat", LeaderOnly: true, Watch: []string{checkpointsync.Collection}, Every: time.Hour,
		Backoff: loop.Backoff{Max: time.Minute}, Run: r.repeatForgotten,
	}
}

func (r *Revoker) repeatForgotten(ctx context.Context) error {
	all, err := r.Checkpoints.HandedBack()
	for _, forgotten := range append(all, r.Checkpoints.ForgottenHere()...) {
		switch {
		case r.Checkpoints.IsRevoked(forgotten.Machine): // Several machines may hand the same one back.
		case forgotten.Cuts != nil:
			err = errors.Join(err, r.repeat(ctx, forgotten))
		default:
			err = errors.Join(err, r.list(ctx, forgotten))
		}
	}
	return err
}

// repeat revokes a machine again. Its logs end where they ended the first time.
func (r *Revoker) repeat(ctx context.Context, forgotten checkpointsync.Forgotten) error {
	if err := r.Signer.Repeat(ctx, forgotten.Scope, forgotten.Cuts); err != nil {
		return err
	}
	event := audit.Act{
		Kind: audit.Cut, Device: forgotten.Machine.String(),
		Why: "Cắt lại sau khi khôi phục máy chủ, theo lệnh cắt đã ký mà cấp dưới còn giữ",
	}
	if machine, known := r.Self.Directory.ByDevice(forgotten.Machine); known {
		event.About = fullName(machine)
	}
	return r.AuditLog.Note(ctx, event)
}

// list reports a machine as lost, once, so that an administrator decides about it.
func (r *Revoker) list(ctx context.Context, forgotten checkpointsync.Forgotten) error {
	name := "handed-back/" + forgotten.Machine.String()
	if listed, err := r.Unfiltered.Local(kindListed, name); err != nil || len(listed) > 0 {
		return err
	}
	if err := r.ReportLost(forgotten.Machine.String()); err != nil {
		return err
	}
	return r.Cluster.Share(ctx, kindListed, name, []byte("true"))
}

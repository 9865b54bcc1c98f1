package officejoin

import (
	"context"
	"errors"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/machine/usbdrive"
	"github.com/vungxa/vungxa/sync/join"
)

// A newcomer's request is a small file in the root of a USB drive. The inviter replaces it by the answer.
var requestPattern = lazyregexp.New(`^VM[A-Z2-9]{4}\.ASK$`)

func answerFile(requestFile string) string {
	return strings.TrimSuffix(strings.ToUpper(requestFile), ".ASK") + ".ANS"
}

// The purposes are authenticated with the files, so that one can't be passed off as the other.
const (
	purposeRequest = "machine request"
	purposeAnswer  = "machine answer"
)

// InviteByStick admits the machine whose request on a USB drive matches the code. Without a path, it searches all
// drives that are plugged in.
func (v *Inviter) InviteByStick(
	ctx context.Context, officer string, r StickInvite,
) (Invitation, error) {
	if state, ready, err := v.prepare(ctx); !ready {
		return state, err
	}
	drives := []usbdrive.StickPlace{{Path: r.Path}}
	if r.Path == "" {
		drives = usbdrive.Mounted()
	}
	failure := errNoRequest
	for _, drive := range drives {
		names, err := usbdrive.Files(drive.Path, requestPattern)
		if err != nil {
			return Invitation{}, usbdrive.Explain(err)
		}
		for _, name := range names {
			result, err := v.answerRequest(ctx, officer, r.Code, drive.Path, name)
			switch {
			case err == nil:
				v.replace(finishedInvitation(result))
				return result, nil
			case errors.Is(err, join.ErrWrong): // The request may be another newcomer's.
				failure = errWrongDriveCode
			case errors.Is(err, join.ErrMistyped):
				return result, errWrongDriveCode
			case errors.Is(err, join.ErrFormat):
				return result, explain(err)
			default:
				return result, usbdrive.Explain(err)
			}
		}
	}
	return Invitation{}, failure
}

// answerRequest admits one machine. It writes the records before the answer, so a drive with an answer is complete.
func (v *Inviter) answerRequest(
	ctx context.Context, officer, code, path, name string,
) (_ Invitation, err error) {
	var none Invitation
	drive, err := usbdrive.Open(v.cfg.Dir, path)
	if err != nil {
		return none, err
	}
	defer func() { err = errors.Join(err, drive.Close()) }()
	b, err := drive.Read(name)
	if err != nil {
		return none, err
	}
	var request join.MachineRequest
	if err := join.Read(b, code, purposeRequest, &request); err != nil {
		return none, err
	}
	claims, err := request.Claims()
	if err != nil {
		return none, err
	}
	if request.IsPractice() && !v.cfg.Self.Config.IsPractice() { // Over the network, such a machine hangs up.
		return none, errRealOffice
	}
	answer, slip, err := v.admit(ctx, officer, claims, v.describeOffice(request.Format))
	if err != nil {
		return none, err
	}
	exported, err := v.cfg.Export(ctx, usbdrive.Request{Path: path, To: []string{claims.Device.String()}})
	if err != nil {
		return none, err
	}
	for _, written := range exported.Written {
		if problem, failed := written.Problem.Get(); failed {
			return none, &node.Error{Code: node.Unavailable, Message: node.Text(problem)}
		}
	}
	if b, err = join.Carry(v.cfg.Rand, code, purposeAnswer, answer); err != nil {
		return none, err
	}
	if err := drive.Write(answerFile(name), b); err != nil {
		return none, err
	}
	joined := Invitation{State: stateJoined, Machine: claims.Name, Device: claims.Device.String(), Slip: slip}
	joined.Shared = answer.Office.BaseFormat() == join.SharedFormat
	return joined, drive.Remove(name)
}

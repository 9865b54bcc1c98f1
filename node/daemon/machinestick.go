package daemon

import (
	"context"
	"errors"
	"os"
	"regexp"
	"strings"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/api"
	"github.com/vungxa/vungxa/node/internal/ports"
	"github.com/vungxa/vungxa/sync/join"
)

// A machine that joins its office by a stick writes a small file in the stick's root. The office's
// machine puts an answer in its place, with the records beside it. Both are proved by a code that
// the new machine shows, and that isn't on the stick.
var isMachineRequest = regexp.MustCompile(`^VM[A-Z2-9]{4}\.ASK$`)

const (
	purposeRequest = "machine request"
	purposeAnswer  = "machine answer"
)

// InviteByStick implements api.Inviting.
func (d *Daemon) InviteByStick(ctx context.Context, officer string, o api.StickInvite) (out api.Invitation, err error) {
	if err := d.mayInvite(); err != nil {
		return out, err
	}
	if d.self.Config.Sync == ports.LocalOnly {
		return api.Invitation{State: "opening"}, d.openToOffice(ctx)
	}
	paths := []string{o.Path}
	if o.Path == "" {
		paths = nil
		for _, place := range removable() {
			paths = append(paths, place.Path)
		}
	}
	seen := false
	for _, path := range paths {
		names, err := machineRequests(path)
		if err != nil {
			return out, stickTrouble(err)
		}
		for _, name := range names {
			seen = true
			out, err = d.answerMachine(ctx, officer, o.Code, path, name)
			if err == nil {
				d.invitedBy(out)
			}
			if !errors.Is(err, join.ErrWrong) {
				return out, joinTroubleOfStick(err)
			}
		}
	}
	if seen {
		return out, errOtherStickCode
	}
	return out, errNoRequest
}

var (
	errOtherStickCode = node.Errorf(node.Invalid, "Mã không khớp với tệp trên USB. Hãy xem lại 12 chữ và số trên máy mới và gõ lại.",
		"the code doesn't fit the file on the stick; look at the 12 letters and digits on the new machine and type them again")
	errNoRequest = node.Errorf(node.NotFound, "Không thấy USB nào có tệp của máy mới. Trên máy mới, hãy cắm USB và bấm “Dùng USB” trước, rồi mang USB đó sang đây.",
		"no stick has the new machine's file; on the new machine plug a stick in and press “Use a stick” first, then bring it here")
)

// invitedBy puts a machine that has joined by stick in the place of the invitation that was open.
func (d *Daemon) invitedBy(joined api.Invitation) {
	d.Uninvite()
	over := make(chan struct{})
	close(over)
	d.invited.mu.Lock()
	defer d.invited.mu.Unlock()
	d.invited.now = &invitation{d: d, end: func() {}, ended: over, told: make(chan struct{}), shown: joined}
}

// joinTroubleOfStick is what a person is told of an error with a stick.
func joinTroubleOfStick(err error) error {
	if errors.Is(err, join.ErrMistyped) {
		return errOtherStickCode
	}
	if errors.Is(err, join.ErrFormat) {
		return joinTrouble(err)
	}
	return stickTrouble(err)
}

func machineRequests(path string) (names []string, err error) {
	entries, err := os.ReadDir(path)
	for _, e := range entries {
		if isMachineRequest.MatchString(strings.ToUpper(e.Name())) && e.Type().IsRegular() {
			names = append(names, e.Name())
		}
	}
	return names, err
}

// answerMachine takes one request in, and writes the records and the answer; the answer last, so
// that who finds it has all.
func (d *Daemon) answerMachine(ctx context.Context, officer, code, path, name string) (out api.Invitation, err error) {
	s, err := d.openStick(path)
	if err != nil {
		return out, err
	}
	defer func() { err = errors.Join(err, s.Close()) }()
	b, err := s.Read(name)
	if err != nil {
		return out, err
	}
	var r join.MachineRequest
	if err := join.Read(b, code, purposeRequest, &r); err != nil {
		return out, err
	}
	claims, err := r.Claims()
	if err != nil {
		return out, err
	}
	answer, err := d.admit(ctx, officer, claims)
	if err != nil {
		return out, err
	}
	written, err := d.ExportStick(ctx, StickOrder{Path: path, To: []string{claims.Device.String()}})
	if err != nil {
		return out, err
	}
	for _, w := range written.Written {
		if problem, is := w.Problem.Get(); is {
			return out, &node.Error{Code: node.Unavailable, Message: node.Text(problem)}
		}
	}
	if b, err = join.Carry(d.opts.Rand, code, purposeAnswer, answer); err != nil {
		return out, err
	}
	if err := s.Write(answerName(strings.ToUpper(name)), b); err != nil {
		return out, err
	}
	return api.Invitation{State: "joined", Machine: claims.Name, Device: claims.Device.String()}, s.Remove(name)
}

func answerName(request string) string { return strings.TrimSuffix(request, ".ASK") + ".ANS" }

package provincejoin

import (
	"context"
	"errors"
	"io/fs"
	"strings"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/machine/usbdrive"
	"github.com/vungxa/vungxa/node/peers/joining/invitations"
	"github.com/vungxa/vungxa/sync/bundle"
	"github.com/vungxa/vungxa/sync/join"
)

// On a USB drive, the request and the answer are small files in the root, named after the public part of the code.
// They hold public keys and certificates, and no secrets.
var (
	requestPattern = lazyregexp.New(`^VX[A-Z2-9]{4}\.ASK$`)
	answerPattern  = lazyregexp.New(`^VX[A-Z2-9]{4}\.ANS$`)
)

func requestFile(id [4]byte) string { return "VX" + string(id[:]) + ".ASK" }

func answerFile(id [4]byte) string { return "VX" + string(id[:]) + ".ANS" }

// idOf returns the code's ID in the name of a request. Some file systems change the case of names.
func idOf(requestFile string) [4]byte {
	return [4]byte([]byte(strings.ToUpper(requestFile)[len("VX"):]))
}

// JoinByStick takes the province's answer from a USB drive. If there is none, it writes the request to the drive.
func (j *Joiner) JoinByStick(_ context.Context, path string) (JoiningState, error) {
	j.mu.Lock()
	defer j.mu.Unlock()
	p, err := j.pending()
	if err != nil {
		return JoiningState{}, err
	}
	if p == nil {
		return JoiningState{}, errNoCode
	}
	_, code, err := ParseLetter(p.Code)
	if err != nil {
		return JoiningState{}, err
	}
	answer, err := j.swapFiles(path, code)
	if err != nil {
		return JoiningState{}, usbdrive.Explain(err)
	}
	p.OnDrive = true
	if answer != nil {
		if err := j.receive(p, code, answer); err != nil {
			return JoiningState{}, err
		}
		return j.Joining()
	}
	p.Why, p.Refused, p.Offer = textAwaitingDrive, false, nil
	if err := j.setPending(p); err != nil {
		return JoiningState{}, err
	}
	state, err := j.Joining()
	state.OnStick = path
	return state, err
}

// swapFiles returns the answer on a drive, or writes the request there and returns nil.
func (j *Joiner) swapFiles(path string, code join.Code) (answer []byte, err error) {
	drive, err := usbdrive.Open(j.cfg.Dir, path)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, drive.Close()) }()
	if answer, err := drive.Read(answerFile(code.ID)); !errors.Is(err, fs.ErrNotExist) {
		return answer, err
	}
	request, err := j.request(code)
	if err != nil {
		return nil, err
	}
	return nil, drive.Write(requestFile(code.ID), request)
}

// answerOnDrives returns the answer to a request that has travelled, if a drive that is plugged in has brought it.
func (j *Joiner) answerOnDrives(p *pending, code join.Code) []byte {
	if !p.OnDrive || j.cfg.Drives == nil {
		return nil
	}
	for _, place := range j.cfg.Drives() {
		drive, err := usbdrive.Open(j.cfg.Dir, place.Path)
		if err != nil {
			continue // The page's button says what is wrong with a drive.
		}
		answer, err := drive.Read(answerFile(code.ID))
		if errors.Join(err, drive.Close()) == nil {
			return answer
		}
	}
	return nil
}

// AnswersOn returns the names of the answers on a drive, whichever office they are for.
func AnswersOn(path string) []string {
	names, _ := usbdrive.Files(path, answerPattern) // The error is reported when the drive is opened.
	return names
}

// The rest of this file is the province's half of the exchange of files.

// RequestsOn returns the names of the requests on a drive.
func RequestsOn(path string) []string {
	names, _ := usbdrive.Files(path, requestPattern) // The error is reported when the drive is opened.
	return names
}

// CommunesOn returns the communes whose requests are on a drive. Requests to other provinces are left out.
func CommunesOn(path string, desk *invitations.Desk) (communes []string) {
	for _, name := range RequestsOn(path) {
		if commune, err := desk.InvitedBy(idOf(name)); err == nil {
			communes = append(communes, commune)
		}
	}
	return communes
}

// AnswerRequests hands the requests on the given drives to a province, and replaces each by its answer once there is
// one. It counts the answers in report, and lists there the requests that failed.
func AnswerRequests(
	dataDir string, desk *invitations.Desk, drives []usbdrive.StickPlace, report *Certifying,
) error {
	for _, place := range drives {
		names := RequestsOn(place.Path)
		if len(names) == 0 {
			continue
		}
		drive, err := usbdrive.Open(dataDir, place.Path)
		if err != nil {
			return err
		}
		for _, name := range names {
			if answered, err := answerRequest(desk, drive, name); err != nil {
				why := node.Reason(usbdrive.Explain(err))
				report.Told(node.Text{VI: name + ": " + why.VI, EN: name + ": " + why.EN})
			} else if answered {
				report.Answers++
			}
		}
		if err := drive.Close(); err != nil {
			return err
		}
	}
	return nil
}

// answerRequest returns false, and leaves the request in place, while the province's key is sealed.
func answerRequest(desk *invitations.Desk, drive *bundle.Stick, name string) (answered bool, err error) {
	request, err := drive.Read(name)
	if err != nil {
		return false, err
	}
	answer, waits, err := desk.Answer(request)
	if err != nil || waits {
		return false, err
	}
	if err := drive.Write(answerFile(idOf(name)), answer); err != nil {
		return false, err
	}
	return true, drive.Remove(name)
}

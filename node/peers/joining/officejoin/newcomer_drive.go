package officejoin

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/vungxa/vungxa/internal/atomicfile"
	"github.com/vungxa/vungxa/node/machine/usbdrive"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/sync/bundle"
	"github.com/vungxa/vungxa/sync/join"
)

// fileSent holds a sentRequest. It lies in the data directory beside the machine's sealed keys, because the machine may
// be turned off while the USB drive travels.
const fileSent = "newcomer.json"

// sentRequest is what a newcomer remembers of its request. One over the network has no code and no file.
type sentRequest struct {
	Code    string `json:"code"` // authenticates the request and the answer
	Machine string `json:"machine"`
	File    string `json:"file"`
	// Confirmed is the office whose words a person has last confirmed over the network.
	Confirmed *join.Office `json:"confirmed,omitempty"`
}

// DriveCode returns the code of the newcomer's request on a USB drive, or "" if it has written none.
func DriveCode(n *Newcomer) string {
	if n.sent == nil {
		return ""
	}
	return n.sent.Code
}

// ByStick joins the office if its answer is on a USB drive. Otherwise it writes the request to the drive, and returns
// the code to type on the inviter.
func (n *Newcomer) ByStick(_ context.Context, path, machine string) (code string, joined bool, err error) {
	if usbdrive.Inside(n.Dir, path) || !filepath.IsAbs(path) {
		return "", false, errNotDrive
	}
	drive, err := bundle.OpenStick(path)
	if err != nil {
		return "", false, usbdrive.Explain(err)
	}
	defer func() { err = errors.Join(err, drive.Close()) }()
	if DriveCode(n) == "" {
		err = n.saveSent(machine)
	} else {
		joined, err = n.takeAnswer(drive)
	}
	if err != nil || joined {
		return "", joined, err
	}
	request, err := n.request(n.sent.Machine)
	if err != nil {
		return "", false, err
	}
	b, err := join.Carry(n.cfg.Rand, n.sent.Code, purposeRequest, request)
	if err == nil {
		err = drive.Write(n.sent.File, b)
	}
	return n.sent.Code, false, usbdrive.Explain(err)
}

// takeAnswer enrols the machine if the office's answer is on the drive.
func (n *Newcomer) takeAnswer(drive *bundle.Stick) (joined bool, err error) {
	name := answerFile(n.sent.File)
	b, err := drive.Read(name)
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	if err != nil {
		return false, usbdrive.Explain(err)
	}
	var answer join.MachineAnswer
	if err := join.Read(b, n.sent.Code, purposeAnswer, &answer); err != nil {
		return false, errDamagedAnswer(err)
	}
	if err := n.enrol(&answer.Office, &answer, ""); err != nil {
		return false, err
	}
	if err := drive.Remove(name); err != nil { // The machine has joined, and the answer is of no use to any other.
		n.cfg.Log.Warn("the office's answer can't be removed from the USB drive", "error", err)
	}
	return true, nil
}

// saveSent chooses the code and file name of a request, and writes them and the keys to the data directory. The
// directory stays marked as unfinished, so a person can still found an office in it instead.
func (n *Newcomer) saveSent(machine string) error {
	if err := errors.Join(founding.CheckMachineName(machine), datadir.MayFound(n.Dir)); err != nil {
		return err
	}
	code, err := newCode(n.cfg.Rand, join.Carried)
	if err != nil {
		return err
	}
	name, err := newCode(n.cfg.Rand, 4)
	if err != nil {
		return err
	}
	return n.saveKeys(sentRequest{Code: code, Machine: machine, File: "VM" + name + ".ASK"})
}

// saveKeys writes the machine's keys and its request to the data directory.
func (n *Newcomer) saveKeys(sent sentRequest) (err error) {
	b, err := json.Marshal(sent)
	if err != nil {
		return err
	}
	unlock, err := datadir.Lock(n.Dir)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, unlock()) }()
	if err := founding.Begin(n.Dir); err != nil {
		return err
	}
	ring, err := keyring.Create(n.Dir, keyring.BesideSecret(), "", n.cfg.Rand)
	if err != nil {
		return err
	}
	if err := datadir.WriteKeys(n.Dir, n.keys, ring.Keys()); err != nil {
		return err
	}
	if err := atomicfile.WriteFile(filepath.Join(n.Dir, fileSent), b); err != nil {
		return err
	}
	n.sent = &sent
	return nil
}

// loadSent reads what saveKeys has written, if anything.
func (n *Newcomer) loadSent() error {
	b, err := os.ReadFile(filepath.Join(n.Dir, fileSent))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	var sent sentRequest
	if err == nil {
		err = json.Unmarshal(b, &sent)
	}
	if err != nil {
		return fmt.Errorf("read the request that was sent by USB drive: %w", err)
	}
	ring, err := keyring.Open(n.Dir, n.cfg.Rand)
	if err != nil {
		return err
	}
	if n.keys, err = datadir.KeysThere(n.Dir, ring.Keys()); err != nil {
		return err
	}
	n.sent = &sent
	return nil
}

package daemon

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/home"
	"github.com/vungxa/vungxa/node/internal/founding"
	"github.com/vungxa/vungxa/node/store/durable"
	"github.com/vungxa/vungxa/node/store/keyring"
	"github.com/vungxa/vungxa/sync/bundle"
	"github.com/vungxa/vungxa/sync/join"
)

// fileNewcomer lies in the directory of a machine whose stick is under way to the office, with its
// sealed keys: the machine may be turned off meanwhile.
const fileNewcomer = "newcomer.json"

// underWay is what a machine remembers of the stick that it has sent.
type underWay struct {
	Code    string `json:"code"` // which proves what is on the stick
	Machine string `json:"machine"`
	File    string `json:"file"`
}

// recall reads what a stick was sent with; nothing where none was.
func (n *Newcomer) recall() error {
	b, err := os.ReadFile(filepath.Join(n.Dir, fileNewcomer))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	var sent underWay
	if err == nil {
		err = json.Unmarshal(b, &sent)
	}
	if err != nil {
		return fmt.Errorf("read what was sent by stick: %w", err)
	}
	ring, err := keyring.Open(n.Dir, n.opts.Rand)
	if err != nil {
		return err
	}
	if n.keys, err = home.KeysThere(n.Dir, ring.Keys()); err == nil {
		n.sent = &sent
	}
	return err
}

// remember writes the machine's keys and what is sent.
func (n *Newcomer) remember(machine string) (err error) {
	sent := underWay{Machine: machine}
	if sent.Code, err = join.NewCode(n.opts.Rand, join.Carried, func([4]byte) bool { return false }); err != nil {
		return err
	}
	name, err := join.NewCode(n.opts.Rand, 4, func([4]byte) bool { return false })
	if err != nil {
		return err
	}
	sent.File = "VM" + name + ".ASK"
	b, err := json.Marshal(sent)
	if err != nil {
		return err
	}
	unlock, err := Lock(n.Dir)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, unlock()) }()
	if err := home.Begin(n.Dir, home.FileFounding); err != nil {
		return err
	}
	ring, err := keyring.Create(n.Dir, keyring.BesideSecret(), "", n.opts.Rand)
	if err != nil {
		return err
	}
	if err := home.WriteKeys(n.Dir, n.keys, ring.Keys()); err != nil {
		return err
	}
	n.sent = &sent
	return durable.WriteFile(filepath.Join(n.Dir, fileNewcomer), b)
}

// ByStick takes the office's answer from a stick. Where there is none, it writes the request there,
// and gives the code to be typed on the office's machine.
func (n *Newcomer) ByStick(_ context.Context, path, machine string) (code string, joined bool, err error) {
	if inside(n.Dir, path) || !filepath.IsAbs(path) {
		return "", false, node.Errorf(node.Invalid, "Đó không phải là USB. Hãy chọn USB đã cắm.", "that isn't a stick; choose one that is plugged in")
	}
	s, err := bundle.OpenStick(path)
	if err != nil {
		return "", false, stickTrouble(err)
	}
	defer func() { err = errors.Join(err, s.Close()) }()
	if n.sent != nil {
		joined, err := n.takeAnswer(s)
		if err != nil || joined {
			return "", joined, err
		}
	} else if err := errors.Join(founding.CheckMachineName(machine), MayFound(n.Dir)); err != nil {
		return "", false, err
	} else if err := n.remember(machine); err != nil {
		return "", false, err
	}
	r, err := join.NewMachineRequest(n.keys, n.sent.Machine)
	if err != nil {
		return "", false, err
	}
	b, err := join.Carry(n.opts.Rand, n.sent.Code, purposeRequest, r)
	if err == nil {
		err = s.Write(n.sent.File, b)
	}
	return n.sent.Code, false, stickTrouble(err)
}

// takeAnswer reads the office's answer; false: it isn't there.
func (n *Newcomer) takeAnswer(s *bundle.Stick) (joined bool, err error) {
	name := answerName(n.sent.File)
	b, err := s.Read(name)
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	if err != nil {
		return false, stickTrouble(err)
	}
	var a join.MachineAnswer
	if err := join.Read(b, n.sent.Code, purposeAnswer, &a); err != nil {
		return false, node.Errorf(node.Damaged, "Tệp trả lời trên USB hỏng hoặc bị sửa (%w). Hãy làm lại từ đầu trên máy của văn phòng.",
			"the answer on the stick is damaged, or was changed (%w); do it again at the office's machine", err)
	}
	if err := n.enrol(&a.Office, &a, ""); err != nil {
		return false, err
	}
	return true, s.Remove(name)
}

package rollback

import (
	"context"
	"encoding/json"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/sync/identity"
)

const nameDigits = "digits"

// Digit gives an office's machine a digit again when its own has lapsed with a new incarnation.
//
// The machine can't know the last number that it gave, which may be only on a citizen's slip, so it prefers another
// digit. It waits for a peer, since the office may have given that one away meanwhile.
type Digit struct {
	Engine  *engine.Engine
	Numbers *reception.Numbers
	Scope   crdt.Scope
	// Alone reports whether the office knows of no other machine and no province.
	Alone func() bool
	// Announce saves something under the current incarnation, for which a peer then signs.
	Announce func() error

	announced crdt.Incarnation
}

// digitHistory is the stored memory of earlier renewals.
type digitHistory struct {
	Former []int `json:"former"`
	// Renewed is the incarnation that last took a digit. It takes no second one, or else two running copies of a
	// machine would take turns for ever.
	Renewed string `json:"renewed"`
}

// Renew takes a digit if the machine's has lapsed and that is safe now. Calls must not overlap.
func (d *Digit) Renew(ctx context.Context) error {
	former, history, err := d.lapsed()
	incarnation := d.Engine.Incarnation()
	if err != nil || former == 0 || history.Renewed == incarnation.String() {
		return err
	}
	if d.announced != incarnation {
		if err := d.Announce(); err != nil {
			return err
		}
		d.announced = incarnation
	}
	if caughtUp, err := hasCaughtUp(d.Engine, d.Scope); err != nil || !caughtUp && !d.Alone() {
		return err
	}
	taken, err := d.Numbers.Digits()
	if err != nil {
		return err
	}
	history.Former = append(slices.DeleteFunc(history.Former, func(n int) bool { return n == former }), former)
	digit := chooseDigit(taken, history.Former, int(incarnation[0]))
	if digit == 0 {
		return nil
	}
	if err := d.Numbers.Give(ctx, "vungxa", d.Numbers.Device, digit); err != nil {
		return err
	}
	value, err := json.Marshal(digitHistory{history.Former, incarnation.String()})
	if err != nil {
		return err
	}
	return d.Engine.StoreLocal(Kind, nameDigits, value)
}

// chooseDigit returns a digit that no other machine has, or 0. Of those that this machine never had it draws one, so
// that a backup which is restored twice hardly leads to the same. Otherwise it returns the one unused for longest.
func chooseDigit(taken map[string]int, former []int, random int) int {
	fresh := []int{1, 2, 3, 4, 5, 6, 7, 8, 9}
	fresh = slices.DeleteFunc(fresh, func(n int) bool { return slices.Contains(former, n) })
	former = slices.Clone(former)
	for _, digit := range taken {
		isTaken := func(n int) bool { return n == digit }
		fresh, former = slices.DeleteFunc(fresh, isTaken), slices.DeleteFunc(former, isTaken)
	}
	switch {
	case len(fresh) > 0:
		return fresh[random%len(fresh)]
	case len(former) > 0:
		return former[0]
	}
	return 0
}

func (d *Digit) lapsed() (former int, history digitHistory, err error) {
	if former, err = d.Numbers.Lapsed(); err != nil || former == 0 {
		return 0, history, err
	}
	value, err := d.Engine.Local(Kind, nameDigits)
	if err == nil && value != nil {
		err = json.Unmarshal(value, &history)
	}
	return former, history, err
}

// WhyTemporary returns why the machine gives temporary codes although it had a digit, or nil if it doesn't.
func (d *Digit) WhyTemporary() (*node.Text, error) {
	former, history, err := d.lapsed()
	if err != nil || former == 0 {
		return nil, err
	}
	caughtUp, err := hasCaughtUp(d.Engine, d.Scope)
	if caughtUp || history.Renewed == d.Engine.Incarnation().String() {
		return new(node.Textf(
			"Máy này cấp mã TẠM vì đầu số của nó đang do máy khác hoặc một bản sao của nó dùng. "+
				"Quản trị viên hãy chọn đầu số ở Cài đặt › Các máy.",
			"This machine gives TẠM codes, because another machine or a copy of this one has its digit. "+
				"An administrator can choose one under Settings › Machines.")), err
	}
	return new(node.Textf(
		"Máy này đang cấp mã TẠM vì không chắc đã cấp tới số nào. Nó tự lấy đầu số mới ngay khi đồng bộ với máy khác "+
			"hoặc tỉnh. Nếu không chờ được, quản trị viên chọn đầu số chưa máy nào dùng ở Cài đặt › Các máy.",
		"This machine gives TẠM codes, because it can't be sure of its last number. It takes a new digit as soon as it "+
			"has synced with another machine or the province. If that can't wait, an administrator chooses one that no "+
			"machine has had, under Settings › Machines.")), err
}

// hasCaughtUp reports whether a peer has signed for a save of the current incarnation. A receipt comes only after all
// that it names, so this machine then holds what that peer held.
func hasCaughtUp(e *engine.Engine, scope crdt.Scope) (bool, error) {
	receipts, err := e.Receipts(scope)
	incarnation := e.Incarnation()
	return slices.ContainsFunc(receipts, func(r *identity.Receipt) bool {
		return slices.ContainsFunc(r.Heads, func(h identity.LogHead) bool {
			return h.Log.Incarnation == incarnation && h.Log.Device != r.Signer
		})
	}), err
}

package reception

import (
	"cmp"
	"context"
	"strings"
	"sync"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/memo"
	"github.com/vungxa/vungxa/node/base/text/fold"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
)

const (
	desksCollection  = "desks"
	officeCollection = "office"
)

// Numbers determines the prefix of the dossier numbers that this machine assigns. An administrator gives each machine
// that receives citizens its own digit, so that machines needn't coordinate. The digit is tied to the machine's current
// incarnation: a copied or restored machine could assign a number twice, so it has no digit until it takes or is given
// one again.
type Numbers struct {
	Engine interface {
		EachRecord(collection string, f func(id crdt.RecordID, madeMS int64, values map[string]any) error) error
		Save(context.Context, engine.Save) ([]crdt.RecordID, error)
		Revision(collection string) uint64
		Incarnation() crdt.Incarnation
	}
	Device  string // this machine
	Commune string // its name, whose initials start a number unless the office sets letters
	Founder bool   // the office was founded at this machine: it has the digit 1

	mu     sync.Mutex        // guards what follows
	read   memo.Mark[uint64] // the revision that was read
	desks  map[string]desk
	letter string
}

type desk struct {
	digit       int
	incarnation string // empty: the machine hasn't taken it yet
}

// refresh reads what the office has set, if that has changed. The caller holds mu.
func (n *Numbers) refresh() error {
	return n.read.Do(memo.Revision(n.Engine, desksCollection, officeCollection), n.readDesks)
}

func (n *Numbers) readDesks() error {
	desks, letters := map[string]desk{}, ""
	err := n.Engine.EachRecord(desksCollection, func(_ crdt.RecordID, _ int64, values map[string]any) error {
		digit := fields.Number("So").Get(values)
		desks[fields.Text("May").Get(values)] = desk{int(digit), fields.Text("LanGhi").Get(values)}
		return nil
	})
	if err == nil {
		err = n.Engine.EachRecord(officeCollection, func(_ crdt.RecordID, _ int64, values map[string]any) error {
			letters = lettersField.Get(values)
			return nil
		})
	}
	if node.CodeOf(err) == node.Damaged {
		desks, err = nil, nil // no number is better than a duplicate, and the dossier is still saved
	}
	if err != nil {
		return err
	}
	n.desks, n.letter = desks, lettersInForce(letters, n.Commune)
	return nil
}

const lettersField fields.Text = "KyHieu"

// lettersInForce returns the letters with which an office's dossier numbers begin, given those that it has set.
func lettersInForce(set, commune string) string {
	return cmp.Or(lettersOf(set), initials(commune), "X")
}

// Series returns this machine's number series. The engine calls it before it assigns a number.
func (n *Numbers) Series() (engine.Series, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if err := n.refresh(); err != nil {
		return engine.Series{}, err
	}
	here := n.desks[n.Device]
	if here.incarnation != n.Engine.Incarnation().String() {
		here.digit = 0
	}
	for device, d := range n.desks { // if two offline administrators gave out one digit, the first by name keeps it
		if device < n.Device && d.digit == here.digit {
			here.digit = 0
		}
	}
	return engine.Series{Letters: n.letter, Digit: here.digit}, nil
}

// Digits returns the machines' digits, by device. It omits this machine's if that has lapsed.
func (n *Numbers) Digits() (map[string]int, error) {
	own, err := n.Series()
	if err != nil {
		return nil, err
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	digits := map[string]int{}
	for device, d := range n.desks {
		if d.digit != 0 {
			digits[device] = d.digit
		}
	}
	if delete(digits, n.Device); own.Digit != 0 {
		digits[n.Device] = own.Digit
	}
	return digits, nil
}

// Lapsed returns the digit that this machine had under another incarnation and can't use now, or 0.
func (n *Numbers) Lapsed() (digit int, err error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if err := n.refresh(); err != nil {
		return 0, err
	}
	if here := n.desks[n.Device]; here.incarnation != "" && here.incarnation != n.Engine.Incarnation().String() {
		return here.digit, nil
	}
	return 0, nil
}

// Give assigns a machine a digit that no other has. The digit 0 removes the assignment.
func (n *Numbers) Give(ctx context.Context, officer, device string, digit int) error {
	digits, err := n.Digits()
	if err != nil {
		return err
	}
	for other, d := range digits {
		if digit != 0 && d == digit && other != device {
			return node.Errorf(node.Conflict, "Đầu số %d đang là của máy khác; hãy chọn số khác.", "the digit %d is another machine's; choose another one", digit)
		}
	}
	n.mu.Lock()
	lapsed := n.desks[n.Device]
	n.mu.Unlock()
	if device != n.Device && digit != 0 && lapsed.digit == digit { // which this machine had before it was restored
		if err := n.save(ctx, officer, n.Device, desk{}); err != nil {
			return err
		}
	}
	incarnation := "" // the machine fills it in when it receives the record
	if device == n.Device {
		incarnation = n.Engine.Incarnation().String()
	}
	return n.save(ctx, officer, device, desk{digit, incarnation})
}

// Take claims for this machine the digit that it was assigned elsewhere, or the founder's. A founder that replaces a
// lost main machine moves to a free digit when it learns that the founder's digit was used before.
func (n *Numbers) Take(ctx context.Context) error {
	n.mu.Lock()
	err := n.refresh()
	here, given := n.desks[n.Device]
	shared, free := n.othersUse(here.digit), 1
	for n.othersUse(free) {
		free++
	}
	n.mu.Unlock()
	switch {
	case err != nil:
		return err
	case !given && n.Founder && n.desks != nil:
		here.digit = free % 10
	case n.Founder && here.digit == 1 && shared && free <= 9:
		here.digit = free
	case here.digit == 0 || here.incarnation != "":
		return nil
	}
	return n.save(ctx, "vungxa", n.Device, desk{here.digit, n.Engine.Incarnation().String()})
}

// othersUse reports whether another machine has a digit. The caller holds mu.
func (n *Numbers) othersUse(digit int) bool {
	for device, d := range n.desks {
		if device != n.Device && d.digit == digit {
			return true
		}
	}
	return false
}

func (n *Numbers) save(ctx context.Context, officer, device string, d desk) error {
	_, err := n.Engine.Save(ctx, engine.Save{Officer: officer, Class: crdt.ClassRecords, Keeper: desksCollection, Changes: []engine.Change{{
		Collection: desksCollection, Key: device, Values: map[string]any{"May": device, "So": int64(d.digit), "LanGhi": orNothing(d.incarnation)},
	}}})
	return err
}

func orNothing(s string) any {
	if s == "" {
		return nil
	}
	return s
}

// kinds are the words before a commune's own name.
var kinds = lazyregexp.New(`^(xa|phuong|dac khu|thi tran) `)

// initials returns the first letters of a commune's name: BL for Xã Bảo Lâm.
func initials(commune string) string {
	name, _, _ := strings.Cut(commune, "(")
	letters := ""
	for _, w := range strings.Fields(kinds.ReplaceAllString(fold.Text(name), "")) {
		letters += lettersOf(w[:1])
	}
	return letters[:min(len(letters), 6)]
}

// lettersOf returns the unaccented capital letters of a text.
func lettersOf(s string) string {
	return strings.Map(func(r rune) rune {
		if r < 'A' || r > 'Z' {
			return -1
		}
		return r
	}, strings.ToUpper(fold.Text(s)))
}

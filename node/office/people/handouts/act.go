package handouts

import (
	"cmp"
	"context"
	"encoding/base64"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/office/people/households"
	"github.com/vungxa/vungxa/node/records/engine"
)

// HandoutAction is something that an officer does to some rows, or to a whole hand-out. It may safely be repeated.
type HandoutAction struct {
	Action string           `json:"action" enum:"add,change,remove,pay,again,back,one,two,keep,close,reopen,sheet"`
	Rows   map[string]int64 `json:"rows,omitempty" doc:"The versions that she saw, by row. To add: 0, by record."`
	Seen   int              `json:"seen,omitempty" doc:"To close: the hand-out's version that she saw."`
	Reason string           `json:"reason,omitempty" maxLength:"300"`

	Tick     string `json:"tick,omitempty" maxLength:"64" doc:"The tick to take back, or the one that is the payment."`
	Receiver string `json:"receiver,omitempty" maxLength:"200" doc:"Who receives instead, has signed, or has no record."`
	Hamlet   string `json:"hamlet,omitempty" maxLength:"64" doc:"Of a sheet, or of someone who has no record."`
	Money    string `json:"money,omitempty" maxLength:"32" doc:"Of a changed row, as typed."`
	Quantity string `json:"quantity,omitempty" maxLength:"32" doc:"Of a changed row, as typed."`
}

var (
	errChanged error = node.Errorf(node.Conflict, "Danh sách vừa thay đổi, nên chưa ghi gì. Hãy xem lại.",
		"the list has just changed, so nothing was saved; look at it again")
	errClosed error = node.Errorf(node.Conflict, "Đợt này đã khóa. Hãy mở lại đợt trước.",
		"this hand-out is closed; reopen it first")
	errNoReason = invalid("Hãy ghi lý do.", "give a reason")
)

// writes has the kinds of entry that each action on rows makes.
var writes = map[string][]string{
	"add": {listed}, "change": {listed}, "remove": {removed}, "pay": {paid}, "again": {paid}, "back": {back, dropped},
	"one": {one}, "two": {two}, "keep": {kept},
}

// acting is an action while it is checked.
type acting struct {
	HandoutAction
	*survey
	officer       string
	amount        amount
	begun, isShut bool
}

// Act checks an action for all its rows, and then saves it.
func (s *Service) Act(ctx context.Context, officer, id string, in HandoutAction) (HandoutSaved, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	saved := HandoutSaved{id}
	typed, err := s.parse(Entries, map[string]any{
		"LyDo": in.Reason, "TenNguoiNhan": in.Receiver, FieldHamlet: in.Hamlet, "Tien": in.Money, "Luong": in.Quantity,
	})
	if err != nil {
		return saved, err
	}
	in.Reason, in.Receiver, in.Hamlet = text(typed, "LyDo"), text(typed, "TenNguoiNhan"), text(typed, FieldHamlet)
	s.keepOpen(id)
	now, err := s.survey(id)
	if err != nil {
		return saved, err
	}
	if in.Action == "sheet" {
		key, values := id+"/"+in.Hamlet, map[string]any{FieldHandout: id, FieldHamlet: typed[FieldHamlet]}
		saved.ID = households.IDOf(s.Scope, Sheets, key).String()
		return saved, s.save(ctx, officer, crdt.ClassRecords, []engine.Change{{Collection: Sheets, Key: key, Values: values}})
	}
	a := acting{in, now, officer, amountIn(typed), len(ofKind(now.all, paid)) > 0, len(now.closings()) > 0}
	entries, err := a.entries()
	if err != nil {
		return saved, err
	}
	key, err := s.random()
	if err != nil {
		return saved, err
	}
	var changes []engine.Change
	write := func(e *entry) {
		own := digest(key, e.row, e.kind)
		e.id, e.officer, e.day = households.IDOf(s.Scope, Entries, own).String(), officer, s.today()
		changes = append(changes, engine.Change{Collection: Entries, Key: own, Values: e.values(id)})
	}
	for _, e := range entries {
		e.reason = in.Reason
		if write(e); in.Action == "again" && len(now.rows[e.row].ticks) > 0 {
			write(now.rows[e.row].separately(e))
		}
	}
	return saved, s.save(ctx, officer, crdt.ClassRecords, changes)
}

func (a acting) entries() (all []*entry, err error) {
	if a.Action == "close" || a.Action == "reopen" {
		return a.closing()
	}
	if len(a.Rows) == 0 || len(a.Rows) > 1 && a.Receiver != "" && a.Action != "pay" {
		return nil, invalid("Hãy chọn dòng cần ghi.", "choose the row")
	}
	for id, seen := range a.Rows {
		var e *entry
		r := a.rows[id]
		isRepeat := func(e *entry) bool {
			proxy, name := a.receiver(r)
			return e.step == seen && e.officer == a.officer && slices.Contains(writes[a.Action], e.kind) &&
				(a.Action != "change" || e.amount == a.amount && e.proxy == proxy && e.proxyName == name) &&
				(a.Action != "back" || slices.Contains(e.about, a.Tick))
		}
		switch {
		case a.Action == "add":
			e, err = a.add(id)
		case r != nil && int64(len(r.entries)) == seen:
			e, err = a.on(r)
		case r == nil || !slices.ContainsFunc(r.entries, isRepeat):
			err = errChanged
		}
		if err != nil {
			return nil, err
		}
		if e != nil {
			all = append(all, e)
		}
	}
	return all, nil
}

// mayChange refuses a change to the list that needs a reason and has none.
func (a acting) mayChange(to amount) error {
	switch {
	case a.isShut:
		return errClosed
	case a.begun && a.Reason == "":
		return errNoReason
	}
	return cmp.Or(to.check(), a.checkGoods(to))
}

// add lists a household or a person. For someone who has no record, id is a random one.
func (a acting) add(id string) (*entry, error) {
	e := a.listing(a.roll, id)
	if e == nil && (a.Receiver == "" || idOf(id) == households.ID{}) {
		return nil, errChanged
	} else if e == nil {
		e = &entry{kind: listed, row: id, name: a.Receiver, share: share{hamlet: a.Hamlet, people: 1, amount: a.due(1)}}
	}
	if r := a.rows[e.row]; r != nil && !r.removed {
		return nil, nil
	} else if r != nil {
		e.step, e.about, e.name = int64(len(r.entries)), ids(r.listings), ""
	}
	return e, a.mayChange(e.amount)
}

// on returns the entry that the action makes in a row.
func (a acting) on(r *row) (*entry, error) {
	e := &entry{row: r.id, kind: a.Action, step: int64(len(r.entries))}
	warnings := a.warnings[r.id]
	if a.isShut && (len(warnings) == 0 || a.Action == "pay" || a.Action == "again") {
		return nil, errClosed
	}
	switch a.Action {
	case "change":
		e.kind, e.share, e.about = listed, r.share, ids(r.listings)
		e.amount, e.people = a.amount, cmp.Or(a.membersFor(a.amount), r.people)
		e.proxy, e.proxyName = a.receiver(r)
		return e, a.mayChange(e.amount)
	case "remove":
		e.kind, e.share, e.about = removed, r.share, ids(r.listings)
		return e, a.mayChange(amount{})
	case "pay", "again":
		return a.pay(r, e)
	case "back":
		return e, a.takeBack(r, e)
	case "keep":
		for _, w := range warnings {
			e.about = append(e.about, w.facts)
		}
		e.kind = kept
		return e, nil
	}
	return e, a.settle(r, e)
}

// pay fills in a tick. A tick of several rows passes over those that lack someone to sign.
func (a acting) pay(r *row, e *entry) (*entry, error) {
	e.kind, e.share = paid, r.share
	if a.Receiver != "" || a.receiverOf(r.share).status != households.Present {
		e.proxy, e.proxyName = a.receiver(r)
	}
	isGone := func(w warning) bool {
		return slices.Contains([]households.Status{households.Died, households.Left, households.Unlisted, mayHaveDied},
			households.Status(w.kind))
	}
	lacksSigner := a.Receiver == "" && slices.ContainsFunc(a.warnings[r.id], isGone) ||
		e.proxy+e.proxyName == "" && a.heads[r.id].status == households.Died
	switch {
	case r.removed || a.Action == "pay" && len(r.ticks) > 0:
		return nil, errChanged
	case a.Action == "again" && a.Reason == "":
		return nil, errNoReason
	case r.isUnsettled():
		return nil, invalid("Hãy chốt các lần ghi của dòng này trước.", "settle this row's ticks first")
	case lacksSigner && len(a.Rows) > 1:
		return nil, nil
	case lacksSigner:
		return nil, invalid("Người nhận có thể đã mất hoặc không còn ở xã. Hãy mở dòng đó và ghi tên người đã ký nhận.",
			"the recipient may be dead or gone; open the row, and name who has signed")
	}
	return e, nil
}

// separately returns the settlement that makes a new tick a payment beside those that its row has.
func (r *row) separately(tick *entry) *entry {
	return &entry{
		row: r.id, kind: two, step: tick.step + 1, about: append(ids(slices.Concat(r.ticks, r.settlements)), tick.id),
		counted: append(ids(slices.Concat(r.sure, r.open)), tick.id),
	}
}

// takeBack takes a row's only payment back together with its repeats, one of which would otherwise count instead.
func (a acting) takeBack(r *row, e *entry) error {
	if !slices.Contains(ids(r.ticks), a.Tick) {
		return errChanged
	}
	if e.about = []string{a.Tick}; slices.Equal(ids(r.sure), e.about) {
		e.about = append(e.about, ids(where(r.ticks, func(tick *entry) bool {
			return tick.id != a.Tick && !slices.Contains(r.open, tick)
		}))...)
	}
	if len(e.about) < len(r.ticks) {
		e.kind = dropped
	}
	return nil
}

// settle says which ticks are payments. What was settled before stays, unless nothing else is in doubt or she chooses
// another tick. Without her choice, no tick that has its own amount or a reason becomes a repeat.
func (a acting) settle(r *row, e *entry) error {
	sure, open := r.sure, r.open
	if !r.isUnsettled() {
		sure, open = nil, r.ticks
	}
	if len(r.ticks) < 2 || a.Tick != "" && !slices.Contains(ids(r.ticks), a.Tick) {
		return errChanged
	}
	if len(sure) == 0 {
		sure, open = open[:1], open[1:]
	}
	standsOut := func(tick *entry) bool {
		return tick.reason != "" || !slices.ContainsFunc(sure, func(s *entry) bool { return s.amount == tick.amount })
	}
	e.about, e.counted = ids(slices.Concat(r.ticks, r.settlements)), ids(sure)
	switch {
	case a.Action == two:
		e.counted = append(e.counted, ids(open)...)
	case a.Tick == "" && slices.ContainsFunc(open, standsOut):
		return invalid("Có dòng mà các lần ghi khác số tiền hoặc có lý do riêng. Hãy mở dòng đó và chọn lần ghi đúng.",
			"a row's ticks have different amounts, or a reason; open it, and choose the right one")
	case a.Tick == "" || slices.Contains(e.counted, a.Tick):
	case len(sure) > 1:
		return invalid("Dòng này đã chốt là có nhiều lần phát. Hãy hủy lần ghi sai, rồi chốt lại.",
			"this row was settled as several payments; take the wrong tick back, and settle it again")
	default:
		e.counted = []string{a.Tick}
	}
	return nil
}

// receiver returns the member of a row's household who has the typed name, or else that name. Someone who has no
// record doesn't sign instead of herself.
func (a acting) receiver(r *row) (resident, name string) {
	if names.SameWithAccents(r.typedName(), a.Receiver) {
		return "", ""
	}
	home := a.roll.Homes[idOf(r.household)]
	if p := a.roll.People[idOf(r.resident)]; home == nil && p != nil {
		home = a.roll.Homes[p.Household]
	}
	if home != nil && a.Receiver != "" {
		isOther := func(p *households.Person) bool { return !names.SameWithAccents(p.Name, a.Receiver) }
		if found := slices.DeleteFunc(slices.Clone(home.Members), isOther); len(found) == 1 {
			return found[0].ID.String(), ""
		}
	}
	return "", a.Receiver
}

func (a acting) closing() ([]*entry, error) {
	e := &entry{kind: closed, step: int64(len(a.own))}
	switch {
	case a.isShut == (a.Action == "close"):
		return nil, nil
	case a.isShut && a.Reason == "":
		return nil, errNoReason
	case a.isShut:
		e.kind, e.about = reopened, ids(a.closings())
		return []*entry{e}, nil
	case a.Seen != len(a.all):
		return nil, errChanged
	case len(a.warnings) > 0:
		return nil, invalid("Còn dòng cần xem lại, nên chưa khóa được.", "some rows still need a look, so it can't be closed")
	}
	var writes []crdt.Write
	for _, known := range a.all {
		for _, at := range known.at {
			writes = append(writes, crdt.Write{Dot: crdt.Dot{Log: at.Log, Seq: at.Seq}})
		}
	}
	positions, err := wire.EncodePositions(crdt.Cell{Writes: writes}.Known())
	e.known = base64.RawURLEncoding.EncodeToString(positions)
	return []*entry{e}, err
}

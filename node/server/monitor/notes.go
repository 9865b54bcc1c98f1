package monitor

import (
	"slices"
	"strconv"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/officestatus"
	"github.com/vungxa/vungxa/sync/fleet"
)

// notes holds what the administrator has entered about the offices: their sites, lost machines and announced outages.
type notes struct {
	Sites   map[string]site       `json:"sites"` // by commune
	Lost    map[string]int64      `json:"lost"`  // when it was reported, by device
	Notices []officestatus.Notice `json:"notices"`
	LastID  int                   `json:"last_id"`
}

// Limits of notices.
const (
	mostNotices = 200
	noticeStays = 30 // days after its end
	dayMS       = 24 * 60 * 60 * 1000
)

func (w *Watch) read() (Facts, notes, error) {
	n := notes{Sites: map[string]site{}, Lost: map[string]int64{}}
	f, err := w.cfg.Facts()
	if err == nil {
		err = w.load(KindWatch, nameNotes, &n)
	}
	age := w.cfg.Clock.Or(func() time.Time { return f.Now }).Age
	n.Notices = slices.DeleteFunc(n.Notices, func(old officestatus.Notice) bool {
		return age(time.UnixMilli(old.UntilMS)).Milliseconds() > noticeStays*dayMS
	})
	return f, n, err
}

// edit applies change to the notes, and stores them unless it fails.
func (w *Watch) edit(change func(Facts, *notes) error) error {
	w.editing.Lock()
	defer w.editing.Unlock()
	f, n, err := w.read()
	if err != nil {
		return err
	}
	if err := change(f, &n); err != nil {
		return err
	}
	return w.save(KindWatch, nameNotes, n)
}

// has returns an error unless all codes are communes of this province.
func (f Facts) has(codes ...string) error {
	for _, code := range codes {
		if !slices.ContainsFunc(f.Communes, func(c Commune) bool { return c.Code == code }) {
			return node.Errorf(node.NotFound, "Tỉnh không có xã nào mang mã %.8q.", "the province has no commune with the code %.8q", code)
		}
	}
	return nil
}

func (n notes) notice(id string) int {
	return slices.IndexFunc(n.Notices, func(one officestatus.Notice) bool { return one.ID == id })
}

var errNoNotice = node.Errorf(node.NotFound, "Thông báo này không còn nữa.", "this notice no longer exists")

// Announce stores a notice that some communes will be out of contact for a period, or replaces the one with its ID.
func (w *Watch) Announce(notice officestatus.Notice) error {
	return w.edit(func(f Facts, n *notes) error {
		switch at := n.notice(notice.ID); {
		case len(notice.Communes) == 0:
			return node.Errorf(node.Invalid, "Hãy chọn ít nhất một xã.", "choose at least one commune")
		case notice.UntilMS <= notice.FromMS || notice.UntilMS-notice.FromMS > fleet.KeepDays*dayMS:
			return node.Errorf(node.Invalid, "Lúc kết thúc phải sau lúc bắt đầu, không quá %d ngày.", "the end must be after the start, by at most %d days", fleet.KeepDays)
		case at >= 0:
			n.Notices[at] = notice
		case notice.ID != "":
			return errNoNotice
		case notice.UntilMS < f.Now.UnixMilli():
			return node.Errorf(node.Invalid, "Lúc kết thúc đã qua. Hãy ghi lúc mà các xã sẽ nối lại.", "the end is in the past; enter when the offices should be back")
		case len(n.Notices) >= mostNotices:
			return node.Errorf(node.Invalid, "Đã có %d thông báo. Hãy xóa bớt.", "there are %d notices already; delete some", mostNotices)
		default:
			n.LastID++
			notice.ID = strconv.Itoa(n.LastID)
			n.Notices = append(n.Notices, notice)
		}
		return f.has(notice.Communes...)
	})
}

// Withdraw deletes a notice that Announce has stored.
func (w *Watch) Withdraw(id string) error {
	return w.edit(func(_ Facts, n *notes) error {
		at := n.notice(id)
		if at < 0 {
			return errNoNotice
		}
		n.Notices = slices.Delete(n.Notices, at, at+1)
		return nil
	})
}

func (n notes) outages() (all []fleet.Notice) {
	for _, one := range n.Notices {
		all = append(all, fleet.Notice{ID: one.ID, From: time.UnixMilli(one.FromMS), Until: time.UnixMilli(one.UntilMS), Codes: one.Communes})
	}
	return all
}

// ReportLost marks an office's machine as lost, or clears that mark.
func (w *Watch) ReportLost(device string, lost bool) error {
	owns := func(c Commune) bool {
		return slices.ContainsFunc(c.Machines, func(m Machine) bool { return m.Device.String() == device })
	}
	return w.edit(func(f Facts, n *notes) error {
		switch {
		case !slices.ContainsFunc(f.Communes, owns):
			return node.Errorf(node.NotFound, "Không xã nào của tỉnh có máy này.", "no office of the province has this machine")
		case !lost:
			delete(n.Lost, device)
		case n.Lost[device] == 0:
			n.Lost[device] = f.Now.UnixMilli()
		}
		return nil
	})
}

// expected is the contact schedule that an administrator has entered for an office.
type expected struct {
	officestatus.Expected
	Set  bool   `json:"set"` // days, hours and silence too
	By   string `json:"by"`
	AtMS int64  `json:"at_ms"`
}

// Expect sets when a commune's office is expected to contact the province, on behalf of the officer by.
func (w *Watch) Expect(by, commune string, e officestatus.Expected) error {
	if !e.Usual && !e.Contract().Good() {
		return node.Errorf(node.Invalid, "Giờ bắt đầu phải trước giờ kết thúc.", "the first hour has to be before the last")
	}
	said := expected{Expected: e, Set: !e.Usual, By: by, AtMS: w.cfg.Now().UnixMilli()}
	said.Usual = false
	return w.save(KindExpected, commune, said)
}

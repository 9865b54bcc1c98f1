package lookup

import (
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/feature/visible/visibletest"
	"github.com/vungxa/vungxa/node/office/dossiers/reception/receptionapi"
	. "github.com/vungxa/vungxa/node/testkit"
)

const (
	promisedDay = "2026-11-26"
	closedThen  = "Ngày hẹn trùng ngày xã nghỉ."
)

// inboxOf returns a function that lists a machine's questions about days off.
func (s *scene) inboxOf(n *Node) func() []findings.Finding {
	rule := receptionapi.DaysOffPart(part.Env{Unfiltered: n.Engine, Pack: s.pack, Now: s.Now}).Findings[0]
	return func() []findings.Finding { return Must(rule(s.t.Context())) }
}

func TestAPromiseForADayThatAnotherMachineDeclaredOffIsAskedAbout(t *testing.T) {
	s := newScene(t).announce(address)
	laptop := s.Laptop(commune)
	inboxes := map[*Node]func() []findings.Finding{s.box: s.inboxOf(s.box), laptop: s.inboxOf(laptop)}
	id := s.receive()
	code := s.print(s.box, id).LookupCode
	for _, day := range []string{promisedDay, "2026-11-27"} {
		laptop.Create("office_days", map[string]any{"Ngay": day, "Ten": "Mưa lũ"})
	}
	for _, inbox := range inboxes {
		Equal(t, "questions while apart", len(inbox()), 0)
	}
	s.Sync(s.box, laptop)
	s.Sync(s.box, s.hub)
	Equal(t, "the citizen is promised a day", strings.Contains(s.wantPage(code, 200, closedThen), "Hẹn trả"), false)

	for n, inbox := range inboxes { // Both move it, again apart.
		Equal(t, "questions", len(inbox()), 1)
		caller := route.Caller{Officer: auth.Officer{Name: "Lan"}, Records: visibletest.All(n.Engine)}
		Check(t, findings.Settle(t.Context(), caller, inbox(), inbox()[0].ID(), "move"))
	}
	s.Sync(s.box, laptop)
	s.Sync(s.box, s.hub)
	for n, inbox := range inboxes {
		Equal(t, "questions afterwards", len(inbox())+len(s.view(n, id).Conflicts), 0)
	}
	Equal(t, "she is still warned", strings.Contains(s.wantPage(code, 200, "thứ Hai 30/11/2026"), closedThen), false)
}

func TestADayOffAsksNothingAboutAPromiseThatNeedsNoMoving(t *testing.T) {
	for name, change := range map[string]map[string]any{
		"finished":           {"TrangThaiHoSo": "9", "NgayKetThucXuLy": Start.UnixMilli()},
		"waiting for papers": {"TrangThaiHoSo": "5", "NgayYeuCauBoSung": Start.UnixMilli()},
		"due a day later":    {"NgayHenTra": Start.Add(96 * time.Hour).UnixMilli()},
		"open after all":     nil,
	} {
		s := newScene(t).announce(address)
		id, inbox := s.receive(), s.inboxOf(s.box)
		code := s.print(s.box, id).LookupCode
		s.box.Create("office_days", map[string]any{"Ngay": promisedDay, "Ten": "Mưa lũ"})
		Equal(t, "questions before", len(inbox()), 1)
		if s.Advance(time.Minute); change == nil {
			s.box.Create("office_days", map[string]any{"Ngay": promisedDay, "Ten": "Làm bù", "LamViec": true})
		} else {
			s.box.Edit("dossiers", id, change)
		}
		s.Sync(s.box, s.hub)
		Equal(t, name, len(inbox()), 0)
		Equal(t, name+": she is warned", strings.Contains(s.wantPage(code, 200), closedThen), false)
	}
}

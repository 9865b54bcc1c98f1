//go:build linux && integration && ondemand

package systemtest

import (
	"fmt"
	"net/http"
	"path"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node/office/reports"
	"github.com/vungxa/vungxa/node/testkit"
)

// deadCell has the number of the dead in the form for disasters.
const deadCell = "D8"

func (m *upgradeMachine) is(other *upgradeMachine) bool { return m.name == other.name }

// direct sends a directive from the province.
func (u *upgrade) direct(member, office *upgradeMachine) {
	u.sendDirective(member, smallCommunes[:]...)
	u.acknowledge(u.text(member), office)
}

// directFromCentre sends a directive from the centre, which a member passes on.
func (u *upgrade) directFromCentre(member, office *upgradeMachine) {
	u.sendDirective(u.centre, smallProvince)
	u.passOn(member, "directive")
	u.acknowledge(u.text(u.centre), office)
}

type upgradeDirective struct {
	ID, Text string
	Copies   []struct {
		By string `json:"acknowledged_by"`
	}
}

func (u *upgrade) sendDirective(server *upgradeMachine, units ...string) {
	server.do("POST", "directives", values{
		"text": u.text(server), "owner": "Văn phòng", "units": units,
		"aims":     []values{{"figure": "dossiers.punctual", "target": 95}},
		"deadline": time.Now().AddDate(0, 1, 0).Format(time.DateOnly),
	}, nil)
}

// acknowledge has both offices acknowledge a directive, and expects that at the province.
func (u *upgrade) acknowledge(text string, office *upgradeMachine) {
	pathAt := func(m *upgradeMachine) (path string) {
		waitForAnswer(u, "directives?limit=20", m.is, func(list struct{ Directives []upgradeDirective }) bool {
			for _, d := range list.Directives {
				if d.Text == text {
					path = "directives/" + d.ID
				}
			}
			return path != ""
		})
		return path
	}
	for _, m := range []*upgradeMachine{office, u.second} {
		m.do("PATCH", pathAt(m), values{"step": "acknowledge"}, nil)
	}
	expectAnswer(u, pathAt(u.members[0]), isMember, func(d upgradeDirective) bool {
		return len(d.Copies) == 2 && d.Copies[0].By != "" && d.Copies[1].By != ""
	})
}

// passOn waits for the centre's next message of a kind, and sends it to both communes.
func (u *upgrade) passOn(member *upgradeMachine, kind string) {
	type list struct {
		Messages []struct{ ID, Edition, Kind, State string }
	}
	var decision values
	waitForAnswer(u, "province/from-centre", member.is, func(l list) bool {
		for _, message := range l.Messages {
			if message.Kind == kind && message.State == "waiting" {
				decision = values{"id": message.ID, "edition": message.Edition, "communes": smallCommunes}
			}
		}
		return decision != nil
	})
	member.do("POST", "province/from-centre", decision, nil)
}

// report has the centre ask for two numbers. The laptop corrects one of the box's, and the province adds up both
// offices.
func (u *upgrade) report(passer, approver *upgradeMachine) {
	var asked struct{ ID string }
	u.centre.do("POST", "reports", values{
		"title": u.text(u.centre), "from": "2026-01-01", "to": "2026-01-31", "due": time.Now().AddDate(0, 1, 0),
		"workbook": (&workingDay{cluster: &cluster{T: u.T}}).reportForm(), "communes": []string{smallProvince},
	}, &asked)
	u.passOn(passer, "report")
	report := "reports/" + asked.ID
	u.box.sendReport(report, 0, values{"C2": "5", "C3": "1.200"})
	u.laptop.sendReport(report, 1, values{"C2": "3"})
	u.second.sendReport(report, 0, values{"C2": "10", "C3": "20"})
	total := cellsCheck(report, map[string]string{"C2": "13", "C3": "1220"})
	u.approve(approver, report, total)
	u.expect(report, isServer, total)
}

func isServer(m *upgradeMachine) bool { return !isOffice(m) }

func cellsCheck(report string, want map[string]string) func(*upgradeMachine) error {
	return func(m *upgradeMachine) error {
		var page reports.ReportPage
		if err := m.ask("GET", report, nil, &page); err != nil {
			return err
		}
		for ref, text := range want {
			if got := reportCells(page)[ref].Text; got != text {
				return fmt.Errorf("%s is %q, want %q", ref, got, text)
			}
		}
		return nil
	}
}

// approve sends a total to the centre, once it is right.
func (u *upgrade) approve(member *upgradeMachine, report string, check func(*upgradeMachine) error) {
	u.await(expectation{report, member.is, check})
	id := path.Base(report)
	testkit.Check(u.T, approveTotal(member.place, id, previewTotal(u.T, member.place, id, 2)))
	expectAnswer(u, report+"/total", isMember, func(total struct{ Approved struct{ Outdated bool } }) bool {
		return !total.Approved.Outdated
	})
}

// sendReport waits for a report and the office's earlier answers to it, and sends another.
func (m *upgradeMachine) sendReport(report string, earlier int, cells values) {
	var page reports.ReportPage
	eventually(m.t, "the report at "+m.name, func() error {
		err := m.ask("GET", report, nil, &page)
		if err == nil && len(page.Sendings) != earlier {
			err = fmt.Errorf("it has %d answers", len(page.Sendings))
		}
		return err
	})
	m.do("PATCH", report, values{"cells": cells}, &page)
	m.do("POST", report+"/send", values{"version": page.Version}, nil)
}

// beginDisaster returns the path of a new disaster's report, and its day. A server asks the given units for it.
func (u *upgrade) beginDisaster(m *upgradeMachine, units ...string) (report, day string) {
	u.disasters++
	began := time.Now().In(vietnam).AddDate(0, 0, -4*u.disasters) // The release f83b1fc takes three days for one.
	request := values{"began": began}
	if len(units) > 0 {
		request["communes"] = units
	}
	if m.atLeastV1() {
		request["kind"] = "flood"
	}
	var begun struct{ ID string }
	m.do("POST", "reports/disaster", request, &begun)
	return "reports/" + begun.ID, began.Format(time.DateOnly)
}

// expectDead expects a range of the dead. The release f83b1fc has no ranges, and shows the largest number that was
// sent, which in this test is the low end.
func (u *upgrade) expectDead(report string, on machineFilter, low, high float64) {
	type page struct{ Disaster struct{ Toll reports.Toll } }
	u.expect(fmt.Sprint(low, " to ", high, " dead in ", report), on, func(m *upgradeMachine) error {
		if !m.atLeastV1() {
			return cellsCheck(report, map[string]string{deadCell: fmt.Sprint(low)})(m)
		}
		return answerCheck(report, func(p page) bool {
			dead := p.Disaster.Toll.Dead
			return float64(dead.Low) == low && float64(dead.High) == high && !dead.AtLeast
		})(m)
	})
}

// reportRequestedDisaster answers the centre's request. Since 1.0.0, a province sends both a total and a quick notice,
// which the centre mustn't add up.
func (u *upgrade) reportRequestedDisaster(passer, approver *upgradeMachine) {
	report, _ := u.beginDisaster(u.centre, smallProvince)
	u.passOn(passer, "report")
	u.laptop.sendReport(report, 0, values{deadCell: "2"})
	u.box.sendReport(report, 1, values{deadCell: "3"})
	u.second.sendReport(report, 0, values{deadCell: "4"})
	u.approve(approver, report, cellsCheck(report, map[string]string{deadCell: "7"}))
	if approver.atLeastV1() {
		approver.do("PUT", report+"/centre", values{"on": true}, nil)
	}
	u.expectDead(report, u.box.inOffice, 3, 3)
	u.expectDead(report, isServer, 7, 7)
	u.expectAlert(report, isMember)
	u.expectAlert(report, sinceV1(isCentre))
}

func (u *upgrade) expectAlert(report string, on machineFilter) {
	type emergency struct{ Report string }
	expectAnswer(u, "province/emergencies", on, func(open struct{ Emergencies []emergency }) bool {
		return slices.Contains(open.Emergencies, emergency{path.Base(report)})
	})
}

// countHouseholds has each of an office's machines list a household with a death, and send the list's numbers.
// Since 1.0.0, a machine counts a third one by itself, and a member tells the centre without a request.
func (u *upgrade) countHouseholds(member *upgradeMachine) {
	newer, older := u.newestFirst()
	report, day := u.beginDisaster(older)
	dead := 0.0
	list := func(m *upgradeMachine, head string) {
		m.create("damages", values{"ChuHo": head, "Ngay": day, "Chet": 1})
		dead++
		waitForAnswer(u, report+"/households", m.inOffice, func(l struct{ Households []values }) bool {
			return len(l.Households) == int(dead)
		})
	}
	for i, m := range []*upgradeMachine{older, newer} {
		list(m, []string{"Vàng A Páo", "Lý Thị Mỷ"}[i])
		var draft reports.ReportPage
		change := values{} // The release f83b1fc fills an empty cell from the list, and only offers later numbers.
		if m.atLeastV1() {
			change["take_list"] = true
		} else if i > 0 {
			change["cells"] = values{deadCell: fmt.Sprint(dead)}
		}
		// The new household starts a recount. If that arrives in between, the officer is told to look again.
		eventually(u.T, "the list's numbers from "+m.name, func() error {
			m.do("PATCH", report, change, &draft)
			err := m.ask("POST", report+"/send", values{"version": draft.Version}, nil)
			if err != nil {
				wantStatus(u.T, http.StatusConflict, err)
			}
			return err
		})
	}
	if newer.atLeastV1() {
		list(older, "Giàng Seo Sử")
	}
	u.expectDead(report, older.inOfficeOrProvince, dead, dead)
	u.expectAlert(report, isMember)
	if !slices.ContainsFunc(u.members, func(m *upgradeMachine) bool { return !m.atLeastV1() }) { // The leader sends it.
		u.await(expectation{report, member.is, cellsCheck(report, map[string]string{deadCell: fmt.Sprint(dead)})})
		member.do("PUT", report+"/centre", values{"on": true}, nil)
		u.expectDead(report, sinceV1(isCentre), dead, dead)
		u.expectAlert(report, sinceV1(isCentre))
	}
}

//go:build integration

package audit

import (
	"fmt"
	"strings"
	"time"
)

// This file plays the national portal, whose list the office imports every nine days.

// portalRow is a dossier as the portal has it.
type portalRow struct {
	*record
	code, procedure, channelName, status string
	received, due, ended                 time.Time
	ownDeadline                          bool // an officer has given it, so no list changes it
}

// The portal's words. The program doesn't know the last one until the clerk explains it, in the middle of April.
const (
	portalOpen, portalWaits   = "Đang xử lý", "Yêu cầu bổ sung giấy tờ"
	portalDone, portalUnknown = "Đã xử lý xong", "Treo"
)

func (o *office) planPortal() {
	start := march.first.Add(3*oneDay + 18*time.Hour)
	for at := start; at.Before(may.last); at = at.Add(9 * oneDay) {
		o.plan(at, func() {
			o.workInPortal()
			o.importList()
		})
	}
	o.plan(start.Add(-time.Hour), func() {
		o.addPortalRow(o.newRecord("dossiers")).status = portalUnknown

		ours := o.addPortalRow(o.receive("dossiers", o.clerk, o.someDeadline(o.now())))
		ours.received, ours.due, ours.ownDeadline = o.now(), ours.latest().due, true
		ours.procedure, ours.channelName = procedure, ""
		o.send(ours.record, o.leader, "PATCH", "", object{"values": object{"MaTrenCong": ours.code}})

		extended := o.addPortalRow(o.newRecord("dossiers"))
		o.plan(start.Add(oneDay), func() {
			o.move(extended.record, "extend")
			extended.ownDeadline = true
		})
	})
}

func (o *office) addPortalRow(r *record) *portalRow {
	n := len(o.portal)
	row := &portalRow{
		record: r, code: fmt.Sprintf("H01.23-%s-%04d", o.now().Format("060102"), n+1), status: portalOpen,
		procedure:   oneOf(o, procedure, "Việc ngoài danh mục"),
		channelName: []string{"Trực tuyến", "Trực tiếp", ""}[n%3],
		received:    o.now().Add(-time.Duration(1+o.rand.IntN(70)) * time.Hour), due: o.someDeadline(o.now()),
	}
	o.portal = append(o.portal, row)
	return row
}

// workInPortal does what has happened there since the last list.
func (o *office) workInPortal() {
	for _, row := range o.portal {
		if row.id == "" || row.status == portalDone {
			continue
		}
		if row.ownDeadline || o.rand.IntN(3) == 0 {
			row.due = o.someDeadline(oneOf(o, row.due, row.due, row.received))
		}
		if !row.ownDeadline {
			row.status = oneOf(o, row.status, portalOpen, portalWaits, portalDone, portalDone)
		}
		if row.status == portalDone {
			row.ended = o.someTime(o.now().Add(-9*oneDay), 8)
		}
	}
	o.addPortalRow(o.newRecord("dossiers"))
	o.addPortalRow(o.newRecord("dossiers"))
}

func (o *office) importList() {
	date := func(t time.Time) string {
		if t.IsZero() {
			return ""
		}
		return printed(endOf(t), "02/01/2006 15:04", "02/01/2006")
	}
	list := "Mã hồ sơ;Thủ tục;Chủ hồ sơ;Ngày tiếp nhận;Ngày hẹn trả;Ngày có kết quả;Hình thức nộp;Trạng thái\n"
	for _, row := range o.portal {
		list += strings.Join([]string{
			row.code, row.procedure, row.name, date(row.received), date(row.due), date(row.ended),
			row.channelName, row.status,
		}, ";") + "\n"
	}
	request := object{"content": []byte(list), "apply": true, "sources": object{"H01.23": true}}
	statuses := map[string]string{portalOpen: inProgress, portalWaits: needsPapers, portalDone: ready}
	if o.now().After(april.first.Add(16 * oneDay)) {
		statuses[portalUnknown] = inProgress
		request["reading"] = object{"words": object{"TrangThaiHoSo": object{portalUnknown: inProgress}}}
	}
	m := oneOf(o, o.office[:]...)
	m.catchUp(o.office[:]...)
	outcome := m.do(o.leader, "POST", "portal/import", request)
	for _, row := range o.portal {
		switch status := statuses[row.status]; {
		case status == "" || row.id != "" && row.latest().status == ready:
			continue
		case row.ownDeadline:
			row.step(o.now(), status, promise{})
		default:
			row.channel = map[string]string{"Trực tiếp": "1", "Trực tuyến": online}[row.channelName]
			row.list(status, row.received, endOf(row.due), row.ended)
		}
		if row.id == "" {
			if row.id = o.search(m, row.record, "dossiers", "ChuHoSo").text("id"); row.id == "" {
				o.t.Fatalf("%s: the list hasn't added %s: %v", stamp(o.now()), row.code, outcome.value)
			}
		}
		row.machine = m
		o.note(row.record, fmt.Sprintf("listed as %s (%s)", row.status, date(row.due)))
	}
}

// leftOut returns how many of the portal's rows haven't come in, once a list has covered some of a month.
func (o *office) leftOut(m month) (n int) {
	for _, row := range o.portal {
		if row.id == "" && o.portal[len(o.portal)-1].received.After(m.first) {
			n++
		}
	}
	return n
}

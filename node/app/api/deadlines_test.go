package api

import (
	"fmt"
	"maps"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/kpi/formula"
	"github.com/vungxa/vungxa/kpi/tally"
	"github.com/vungxa/vungxa/node/office/overview/overviewapi"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/views/figures"
)

// counts compares figures of a period, written as "dossiers.late=1 dossiers.on_time=-".
func (o *office) counts(period, want string) {
	o.t.Helper()
	days, err := tally.ParseRange(period)
	o.must(err)
	o.engine.Figures().Wait()
	var got []string
	for pair := range strings.FieldsSeq(want) {
		id, _, _ := strings.Cut(pair, "=")
		values, err := o.engine.Figures().Values(o.t.Context(), figures.Query{Range: days}, id)
		o.must(err)
		if values[0].State == formula.Known {
			got = append(got, fmt.Sprintf("%s=%g", id, values[0].N))
		} else {
			got = append(got, id+"=-")
		}
	}
	if got := strings.Join(got, " "); got != want {
		o.t.Errorf("in %s: got %s, want %s", period, got, want)
	}
}

// dossier saves one that was received on 20 October.
func (b *tab) dossier(due string, more ...fieldValues) entered {
	b.o.t.Helper()
	values := fieldValues{
		"MaTTHC": "1.004873", "ChuHoSo": "Người Mẫu", "TrangThaiHoSo": "4",
		"NgayTiepNhan": "2026-10-20T09:00:00+07:00", "NgayHenTra": due,
	}
	for _, m := range more {
		maps.Copy(values, m)
	}
	return b.put("dossiers", values)
}

func (b *tab) standing(e entered, want string) {
	b.o.t.Helper()
	if got := b.fresh(e).Due.VI; got != want {
		b.o.t.Errorf("the record says %q, want %q", got, want)
	}
}

// listed returns the ids in one of the chairman's lists.
func (b *tab) listed(name string) (ids []string) {
	b.o.t.Helper()
	var answer struct {
		Rows []struct{ Task struct{ ID string } }
	}
	b.ask("GET", "/api/v0/overview/"+name, nil).is(200).read(&answer)
	for _, row := range answer.Rows {
		ids = append(ids, row.Task.ID)
	}
	return ids
}

var missingPapers = fieldValues{"LyDo": "Ảnh mờ", "GiayToConThieu": []string{"Giấy chứng sinh"}}

func TestExtensionLeavesLateWorkLateInEveryRegister(t *testing.T) {
	const received, due, later = "2026-10-20T09:00:00+07:00", "2026-10-30T17:00:00+07:00", "2026-12-04T17:00:00+07:00"
	o := staffed(t)
	for _, c := range []struct {
		register, dueField, finish string
		values, answer             fieldValues
	}{
		{"dossiers", "NgayHenTra", "finish", fieldValues{"MaTTHC": "1.004873", "ChuHoSo": "x", "TrangThaiHoSo": "4", "NgayTiepNhan": received}, nil},
		{"petitions", "HanGiaiQuyet", "resolve", fieldValues{"NoiDung": "x", "TrangThai": "processing", "NgayTiepNhan": received}, fieldValues{"TraLoi": "x"}},
		{"tasks", "Han", "approve", fieldValues{"NoiDung": "x", "NgayGiao": received}, nil},
		{"letters", "Han", "keep", fieldValues{"NoiDung": "x", "Loai": "request", "NgayNhan": received}, fieldValues{"LyDo": "x"}},
		{"documents", "Han", "keep", fieldValues{"TrichYeu": "x", "NgayDen": received}, nil},
	} {
		b := o.signIn("chairman")
		of := func(figures string) string { return strings.ReplaceAll(figures, "$", c.register+".") }
		c.values[c.dueField] = due
		r := b.put(c.register, c.values)
		b.press(r, "extend", fieldValues{c.dueField: later, "LyDo": "Chờ xác minh"}).is(200)
		o.pass(time.Second)
		o.counts("2026-10", of("$overdue=1 $extended=0"))
		o.counts("2026-11", of("$overdue=1 $extended=1"))
		b.standing(r, "Còn 4 ngày, đã trễ hạn ban đầu")
		if got := b.listed("overdue"); len(got) != 1 || got[0] != r.ID {
			t.Errorf("%s: the chairman's list has %v, want the extended record", c.register, got)
		}
		var overdue struct {
			Rows []struct {
				Task struct{ Due struct{ VI string } }
			}
		}
		b.ask("GET", "/api/v0/overview/overdue", nil).is(200).read(&overdue)
		if got := overdue.Rows[0].Task.Due.VI; got != "Quá 31 ngày" {
			t.Errorf("%s: the chairman's list says %q, want the days since the first deadline", c.register, got)
		}
		b.press(r, c.finish, c.answer).is(200)
		b.standing(r, "Đã xong, trễ 31 ngày")
		o.counts("2026-10", of("$overdue=1 $extended=0"))
		o.counts("2026-11", of("$overdue=0 $late=1 $on_time=0 $extended=1"))
	}
	o.counts("2026-11", "qd766.on_time=0 all.on_time=0 all.extended=5")

	var october overviewapi.KpisAnswer
	o.signIn("chairman").ask("GET", "/api/v0/kpis?month=2026-10", nil).is(200).read(&october)
	for _, f := range october.Sets[0].Figures {
		if f.ID == "overdue" && *f.Value != 1 {
			t.Errorf("/kpis counts %v overdue dossiers in October, want 1", *f.Value)
		}
	}
}

func TestAskingForPapersLeavesALateDossierLate(t *testing.T) {
	o := staffed(t)
	b := o.signIn("chairman")
	resumed, stopped := b.dossier("2026-10-30T17:00:00+07:00"), b.dossier("2026-10-30T17:00:00+07:00")
	b.press(resumed, "papers-missing", missingPapers).is(200)
	b.press(stopped, "papers-missing", missingPapers).is(200)
	o.counts("2026-10", "dossiers.overdue=2")
	b.press(stopped, "stop", fieldValues{"LyDo": "x"}).is(200)
	b.press(resumed, "papers-came", fieldValues{"NgayHenTra": "2026-12-04"}).is(200)
	b.press(resumed, "finish", nil).is(200)
	o.counts("2026-10", "dossiers.overdue=2")
	o.counts("2026-11", "dossiers.late=2 dossiers.in_time=0 dossiers.extended=1")
}

func TestWaitForPapersMovesTheFirstDeadline(t *testing.T) {
	o := staffed(t)
	b := o.signIn("chairman")
	r := b.dossier("2026-12-02T17:00:00+07:00") // Wednesday: with today, three working days are left
	b.press(r, "extend", fieldValues{"NgayHenTra": "2026-12-04T17:00:00+07:00", "LyDo": "x"}).is(200)
	b.press(r, "papers-missing", missingPapers).is(200)
	o.pass(7 * day)
	o.counts("2026-12", "dossiers.overdue=0")
	b = o.signIn("chairman")
	b.press(r, "papers-came", nil).is(200) // Monday, 7 December
	b.fresh(r).has(t, fieldValues{"HenTraLanDau": "2026-12-10T10:00:00Z", "NgayHenTra": "2026-12-14T10:00:00Z"})
	b.press(r, "finish", nil).is(200)
	o.counts("2026-12", "dossiers.on_time=100 dossiers.extended=1")
}

func TestExtensionsOfEarlierReleasesAreJudgedByTheirFirstDeadline(t *testing.T) {
	o := staffed(t)
	at := func(day int) int64 { return time.Date(2026, 11, day, 3, 0, 0, 0, time.UTC).UnixMilli() }
	for _, more := range []fieldValues{
		{"NgayKetThucXuLy": at(20)},
		{"NgayKetThucXuLy": at(17), "NgayYeuCauBoSung": at(9), "NgayDuGiayTo": at(16)}, // one day was left
		{"NgayKetThucXuLy": at(18), "NgayYeuCauBoSung": at(9), "NgayDuGiayTo": at(16)},
	} {
		maps.Copy(more, fieldValues{"MaTTHC": "1.004873", "ChuHoSo": "x", "NgayTiepNhan": at(2), "HenTraLanDau": at(10), "NgayHenTra": at(25)})
		changes := []engine.Change{{Collection: "dossiers", Values: more}}
		_, err := o.engine.Save(t.Context(), engine.Save{Officer: "x", Class: crdt.ClassRecords, Changes: changes})
		o.must(err)
	}
	o.counts("2026-11", "dossiers.in_time=1 dossiers.late=2 dossiers.extended=3")
}

func TestLaterDateOnTheFormExtendsOnlyAMissedDeadline(t *testing.T) {
	o := staffed(t)
	b := o.signIn("chairman")
	const missed = "2026-10-30T10:00:00Z"
	for name, c := range map[string]struct {
		record entered
		also   fieldValues
		first  any
	}{
		"missed":            {b.dossier(missed), nil, missed},
		"not due yet":       {b.dossier("2026-12-01T10:00:00Z"), fieldValues{"LyDo": "Ghi nhầm"}, nil},
		"a mistyped year":   {b.dossier("2025-10-30T10:00:00Z"), nil, nil},
		"another procedure": {b.dossier(missed), fieldValues{"MaTTHC": "1.001193", "LyDo": "Ghi nhầm"}, missed},
	} {
		values := fieldValues{"NgayHenTra": "2026-12-04T10:00:00Z"}
		maps.Copy(values, c.also)
		b.edit(c.record, values).is(200)
		if got := b.fresh(c.record).Values["HenTraLanDau"]; got != c.first {
			t.Errorf("%s: the first deadline is %v, want %v", name, got, c.first)
		}
		if c.first != nil {
			b.edit(c.record, fieldValues{"HenTraLanDau": nil}).is(422)
			b.edit(c.record, fieldValues{"HenTraLanDau": nil, "LyDo": "Ghi nhầm hạn"}).is(200)
		}
	}
	o.counts("2026-10", "dossiers.overdue=0")
}

func TestDeadlineWithoutAnHourEndsWithItsDay(t *testing.T) {
	o := staffed(t)
	b := o.signIn("chairman")
	receivedToday := fieldValues{"NgayTiepNhan": "2026-11-30T08:00:00+07:00"}
	stored, typed := b.dossier("2026-11-30T00:00:00+07:00", receivedToday), b.dossier("2026-11-30")
	typed.has(t, fieldValues{"NgayHenTra": "2026-11-30T16:59:59.999Z"})
	if flags, _ := b.ask("GET", stored.path(), nil).json["flags"].([]any); len(flags) > 0 {
		t.Errorf("due on the day of its receipt, it is flagged: %v", flags)
	}
	b.standing(stored, "Đến hạn hôm nay")
	for heap, want := range map[string]float64{"today": 2, "overdue": 0} {
		if got := b.ask("GET", "/api/v0/today?heap="+heap, nil).is(200).json["total"]; got != want {
			t.Errorf("the list %s has %v dossiers, want %v", heap, got, want)
		}
	}
	o.counts("2026-11", "dossiers.overdue=0")
	b.press(stored, "finish", fieldValues{"NgayKetThucXuLy": "2026-11-30T23:59:59+07:00"}).is(200)

	task := b.put("tasks", fieldValues{"NoiDung": "x", "Han": "2026-11-30T00:00:00+07:00"})
	b.edit(task, fieldValues{"Han": "2026-11-30T17:00:00+07:00"}).is(200) // earlier, so no extension
	b.fresh(task).has(t, fieldValues{"HanDau": nil})
	b.edit(typed, fieldValues{"NgayHenTra": "2026-11-31"}).is(422)
	b.edit(typed, fieldValues{"NgayTiepNhan": "2026-11-30"}).is(422) // no other hour is made up

	o.pass(15 * time.Hour) // midnight
	o.counts("2026-11", "dossiers.on_time=100 dossiers.overdue=1")
	o.counts("2026-12", "dossiers.overdue=1")
}

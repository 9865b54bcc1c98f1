package bench

import (
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node/app/demo/sample"
	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/ml/extract"
	"github.com/vungxa/vungxa/node/ml/lateness"
	"github.com/vungxa/vungxa/node/ml/petition"
	"github.com/vungxa/vungxa/node/ml/questions"
	"github.com/vungxa/vungxa/node/packs"
)

// generatedAt is the fixed current time of the generated offices, so that every run gives the same results.
var generatedAt = time.Date(2026, 11, 23, 12, 0, 0, 0, deadline.Vietnam)

func aiPetition(now func() time.Time, report Report) error {
	m, err := petition.Shipped()
	if err != nil {
		return err
	}
	lines, right := heldOutSet(petition.HeldOutSection, "written"), map[string]int{}
	var times []time.Duration
	for _, line := range lines {
		want, began := strings.SplitN(line, "\t", 4), now()
		s := m.Suggest(want[3])
		times = append(times, now().Sub(began))
		for name, holds := range map[string]bool{
			"topic": s.Topic.Value == want[0], "unit": s.Unit.Value == want[1], "urgency": strconv.FormatBool(s.Urgent.Value) == want[2],
			"urgent": want[2] == "true", "found": want[2] == "true" && s.Urgent.Value,
		} {
			if holds {
				right[name]++
			}
		}
	}
	report(Figure{Name: "petition", Value: float64(len(lines)), Unit: "model-written petitions"})
	for _, name := range []string{"topic", "unit", "urgency"} {
		report(percentOf("petition_"+name+"_right", right[name], len(lines), nil))
	}
	report(percentOf("petition_urgent_ones_found", right["found"], right["urgent"], nil))
	spread(report, "petition_time", times, time.Millisecond, "ms", nil)
	return nil
}

// aiExtract times the extraction of fields from a form. It reports no accuracy, since there are no real papers to try.
func aiExtract(now func() time.Time, report Report) error {
	const form = "TỜ KHAI ĐĂNG KÝ KHAI SINH\nKính gửi: Ủy ban nhân dân xã\nHọ, chữ đệm, tên người yêu cầu: LÒ THỊ MẪU\nNgày, tháng, năm sinh: 14/02/1990\n" +
		"Nơi cư trú: Thôn Nà Mẫu, xã Mẫu\nGiấy tờ tùy thân: Căn cước số 000190000001\nQuan hệ với người được khai sinh: Mẹ\n"
	return timed("extract_time", now, report, func() error {
		_, err := extract.Read(form)
		return err
	})
}

func aiAsk(now func() time.Time, report Report) error {
	pack, err := packs.Commune()
	if err != nil {
		return err
	}
	return timed("ask_time", now, report, func() error {
		questions.Office{Pack: pack, Now: generatedAt}.Read("phản ánh về rác thải quá hạn trong tháng này")
		return nil
	})
}

func timed(name string, now func() time.Time, report Report, f func() error) error {
	var times []time.Duration
	for range 100 {
		began := now()
		if err := f(); err != nil {
			return err
		}
		times = append(times, now().Sub(began))
	}
	spread(report, name, times, time.Millisecond, "ms", nil)
	return nil
}

// aiLate reports the validation results of the lateness model for five generated offices.
func aiLate(now func() time.Time, report Report) error {
	const offices = 5
	pack, err := packs.Commune()
	if err != nil {
		return err
	}
	week := deadline.Week{Open: map[time.Weekday][]deadline.Span{}}
	for day := time.Monday; day <= time.Friday; day++ {
		week.Open[day] = []deadline.Span{{From: 7*60 + 30, To: 11*60 + 30}, {From: 13 * 60, To: 17 * 60}}
	}
	var own, plain, speak float64
	var took time.Duration
	for seed := range uint64(offices) {
		past := lateness.NewPast(&deadline.Calendar{Zone: pack.Zone(), Weeks: []deadline.Week{week}}, generatedAt)
		for _, r := range sample.Office(seed+1, generatedAt, pack, "c/00000") {
			c, _ := pack.Collection(r.Collection)
			past.Add(c, r.Values)
		}
		began := now()
		m := lateness.Learn(past)
		took, own, plain = took+now().Sub(began), own+m.Error/offices, plain+m.Plain/offices
		if m.Silent == nil {
			speak++
		}
	}
	report(Figure{Name: "late_error", Value: own, Unit: "Brier score", Budget: budget(math.Round(1000*plain) / 1000)})
	report(Figure{Name: "late_error_of_share_by_procedure", Value: plain, Unit: "Brier score"})
	report(Figure{Name: "late_better_in", Value: speak, Unit: fmt.Sprintf("of %d generated offices", offices)})
	report(Figure{Name: "late_learning", Value: float64(took.Milliseconds()) / offices, Unit: "ms"})
	return nil
}

package api

import (
	"testing"
	"time"
)

func TestPetitionThatIsPassedOnAgainGetsTodaysDate(t *testing.T) {
	for move, c := range map[string]struct {
		said   fieldValues
		renews bool
	}{
		"assign":  {fieldValues{"BoPhan": "Kinh tế"}, true},
		"forward": {fieldValues{"TraLoi": "Thuộc thẩm quyền của tỉnh"}, true},
		"accept":  {nil, false},
	} {
		t.Run(move, func(t *testing.T) {
			o := staffed(t)
			b := o.signIn("chairman")
			r := b.put("petitions", fieldValues{"NoiDung": "Đường hỏng", "NguoiGui": "Lò Văn Mẫu"})
			want := o.Now()
			b.press(r, "assign", fieldValues{"BoPhan": "Văn phòng"}).is(200)
			o.pass(2 * day)
			if b = o.signIn("chairman"); c.renews {
				want = o.Now()
			}
			type dated struct{ NgayChuyen time.Time }
			var record struct {
				Values dated
				Moves  []struct {
					ID     string
					Values dated
				}
			}
			check := func(what string, got dated) {
				if got.NgayChuyen.Sub(want).Abs() > time.Minute {
					t.Errorf("%s %v, want %v", what, got.NgayChuyen, want)
				}
			}
			b.ask("GET", r.path(), nil).is(200).read(&record)
			var proposed dated
			for _, m := range record.Moves {
				if m.ID == move {
					proposed = m.Values
				}
			}
			check("the dialog proposes", proposed)
			b.press(r, move, c.said).is(200).read(&record)
			check("the step stores", record.Values)
		})
	}
}

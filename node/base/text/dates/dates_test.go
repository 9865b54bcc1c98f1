package dates

import (
	"testing"
	"time"
)

func TestShortcutForUsualDatesChangesNoResult(t *testing.T) {
	taken := 0
	for _, date := range []string{
		"31/12/2026", "1/2/2026", "01/02/0026", "12/31/2026", "29/2/2027", "0/1/2026", "1/2/26", "2026/1/2", "1/2/+026",
	} {
		for _, clock := range []string{"", " ", " 8:30", "  08:05", " 23:59", " 24:00", " 8:5", " 8:30:15", " 8:30 CH"} {
			got, ok := readUsualDate(date + clock)
			if !ok {
				continue
			}
			taken++
			if want, ok := readAnyDate("", date+clock); !ok || got != want {
				t.Errorf("%q is read as %+v; want %+v, %v", date+clock, got, want, ok)
			}
		}
	}
	if taken != 12 {
		t.Errorf("the shortcut took %d texts; want 12", taken)
	}
}

func TestReadTakesTheUsualSpellingsAndGuessesNothing(t *testing.T) {
	for want, texts := range map[string][]string{
		"2026-12-31 00:00": {"31-12-2026", "31.12.2026", "2026-12-31 00:00:00", "ngày 31 tháng 12 năm 2026"},
		"2026-02-01 16:05": {"16:05 1/2/2026", "16h05 ngày 01/02/2026", "1-2-2026 4:05 CH"},
		"":                 {"", "46000", "31/12/26", "12/31/2026", "30/2/2026", "2026-12-31T17:00:00Z"},
	} {
		for _, text := range texts {
			if got, ok := Read(text); ok != (want != "") || ok && got.Format("2006-01-02 15:04") != want {
				t.Errorf("%q is read as %v, %v; want %q", text, got, ok, want)
			}
		}
	}
}

func TestWordsThatCannotChangeTheDayAreRead(t *testing.T) {
	for want, texts := range map[string][]string{
		"2026-11-16 15:30": {
			"16/11/2026 lúc 15:30", "16/11/2026, vào lúc 15h30", "Hồi 15 giờ 30 phút ngày 16 tháng 11 năm 2026",
			"Thứ Hai, 16/11/2026 15:30", "16/11/2026 (15:30)", "15h30' ngày 16/11/2026", "16/11/2026 - 15g30p",
			"16/11/2026-15:30", "3h30 chiều thứ 2, ngày 16/11/2026", "Chiều 16/11/2026, khoảng 3:30",
			"Monday, November 16, 2026 at 3:30 PM", "T2 16/11/2026 luc 15:30", "16/11/2026\nlúc: 15h30’",
		},
		"2026-11-16 00:00": {"Thứ 2, 16/11/2026", "16/11/2026 (thứ hai)", "Sáng 16/11/2026", "vào ngày 16/11/2026."},
		"2026-11-19 11:00": {"Thứ Năm ngày 19 tháng 11 năm 2026, 11h trưa", "Thu, 19 Nov 2026 11:00"},
		"2026-11-21 13:00": {"thứ Bảy 21/11/2026 1 giờ trưa", "13h 21/11/2026", "21/11/2026 CH 1:00"},
		"2026-11-22 20:00": {"CN 22/11/2026 8h tối", "8 giờ đêm Chủ nhật, 22-11-2026"},
		"": {
			"trước 16/11/2026", "sau ngày 16/11/2026", "16/11/2026 âm lịch", "16/11/2026 (ÂL) 15h", "Họp ngày 16/11/2026",
			"Chưa trả, hẹn 15h 16/11/2026", "16/11/2026 đến 20/11/2026", "Thứ Ba, 16/11/2026", "12h đêm 16/11/2026",
			"16/11/2026 từ 8h đến 11h", "16/11/2026 lần 2", "16/11/2026 8h âm lịch", "12/3/26 Lê Lợi",
			"12 giờ tối 16/11/2026", "16/11/2026 tới 9:00",
		},
	} {
		for _, text := range texts {
			if got, ok := Read(text); ok != (want != "") || ok && got.Format("2006-01-02 15:04") != want {
				t.Errorf("%q is read as %v, %v; want %q", text, got, ok, want)
			}
		}
	}
}

func TestACellMayRepeatWordsOfItsHeading(t *testing.T) {
	for text, want := range map[string]bool{"Nhận ngày 16/11/2026": true, "Hẹn ngày 16/11/2026": false} {
		if w, ok := ParseUnder("Ngày tiếp nhận (16)", text); ok != want || ok && (w.Day != 16 || w.Month != 11) {
			t.Errorf("%q is read as %+v, %v; want %v", text, w, ok, want)
		}
	}
}

func TestOnlyTheWordForMonthFixesTheOrder(t *testing.T) {
	for text, want := range map[string]bool{
		"11/02/2026 vào lúc 15:30": true, "15:30 ngày 11/02/2026": true, "Nhận 11/02/2026": true,
		"11 tháng 2 năm 2026": false, "11 thg 2, 2026": false,
	} {
		if w, ok := ParseUnder("Ngày nhận", text); !ok || w.Swappable != want {
			t.Errorf("%q is read as %+v, %v; want it swappable: %v", text, w, ok, want)
		}
	}
}

func TestOffsetsAreRead(t *testing.T) {
	for offset, want := range map[string]int{
		"Z": 0, " UTC": 0, "+07": 420, "+0700": 420, "+07:00": 420, "-03:30": -210, " GMT+7": 420, " (UTC+07:00)": 420,
	} {
		w, ok := Parse("2026-11-16T15:30:00" + offset)
		if !ok || w.Zone == nil {
			t.Fatalf("%q is read as %+v, %v", offset, w, ok)
		}
		if _, seconds := time.Unix(0, 0).In(w.Zone).Zone(); seconds != want*60 {
			t.Errorf("%q is an offset of %d seconds; want %d minutes", offset, seconds, want)
		}
	}
}

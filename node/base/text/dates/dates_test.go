package dates

import "testing"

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
			if want, ok := readAnyDate(date + clock); !ok || got != want {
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

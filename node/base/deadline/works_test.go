package deadline

import (
	"testing"
	"time"
)

func TestWhenAnOfficeIsAtWork(t *testing.T) {
	for at, want := range map[string]bool{
		"2026-08-24 06:59": false,
		"2026-08-24 07:00": true,
		"2026-08-24 11:59": true,
		"2026-08-24 12:30": false, // the only time to update a PC that is off at night
		"2026-08-24 17:29": true,
		"2026-08-24 17:30": false,
		"2026-08-22 10:00": true,  // a Saturday in exchange
		"2026-09-02 10:00": false, // a holiday
	} {
		if got := office.Works(moment(at), 30*time.Minute); got != want {
			t.Errorf("%s: %v", at, got)
		}
	}
}

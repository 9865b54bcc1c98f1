package demo

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"time"
)

// habit is how an office's machines live, and what is wrong with them.
type habit struct {
	of      int     // how many offices of inAll live so
	least   int     // ... and in a small province, if more than one
	days    uint8   // on which it has a line, Monday the lowest bit
	often   float64 // ... on how many of these it is used
	always  bool    // its box runs by night too
	silent  [2]int  // for how many days it has been: the least and the most; zeros: it isn't
	bye     bool    // ... and had said that it stops
	valley  bool    // neighbours whose power went away in the same minute
	newFor  int     // days ago it joined; 0: within the last months
	fills   int     // percent of the disk in ten days
	backup  int     // the age of the newest in days; 0: it makes one a week
	cuts    bool    // its power goes away every evening of the last week
	version string  // of its program; "": the newest
	update  string  // the version that it got on its last day
	reset   bool    // its clock went back to 1970 a few days ago
	stolen  bool    // its box was reported lost yesterday, and still calls
	storm   bool    // the administrator has entered why it is silent
	note    string  // what the province's administrator has noted
}

const (
	inAll    = 120
	everyDay = 0b1111111
	workDays = 0b0011111
	fridays  = 0b0010000
	thuSun   = 0b1001000
)

// Versions of the offices' programs.
const (
	versionNow = "v1.4.0"
	versionOld = "v1.1.2"
	versionBad = "v1.5.0"
)

// usual is the habit of whoever has none in the table: a machine that is switched off at night.
var usual = habit{days: workDays, often: 0.95}

// habits are all others, the rarest first: a small province has them too.
var habits = []habit{
	{of: 1, days: workDays, often: 1, reset: true},
	{of: 1, days: everyDay, often: 1, always: true, stolen: true},
	{of: 2, least: 2, days: everyDay, often: 1, always: true, silent: [2]int{10, 10}, update: versionBad},
	{of: 1, days: workDays, often: 1, cuts: true, note: "Điện yếu, hay mất lúc chiều."},
	{of: 1, days: workDays, often: 1, fills: 5},
	{of: 1, days: workDays, often: 1, backup: 52},
	{of: 2, days: workDays, often: 1, newFor: 2},
	{of: 3, days: workDays, often: 0.95, version: versionOld},
	{of: 2, days: workDays, often: 1, silent: [2]int{7, 12}, bye: true, note: "Trụ sở đang sửa, máy cất trong tủ."},
	{of: 1, days: workDays, often: 1, silent: [2]int{8, 12}},
	{of: 3, days: fridays, often: 1, note: "Xe máy mang USB ra thị trấn mỗi thứ Sáu."},
	{of: 4, days: everyDay, often: 1, always: true, silent: [2]int{2, 2}, storm: true},
	{of: 9, least: 3, days: everyDay, often: 1, always: true, valley: true, note: "Chung đường điện của thung lũng."},
	{of: 14, days: thuSun, often: 1, note: "Chỉ có mạng vào ngày chợ phiên: thứ năm và chủ nhật."},
	{of: 34, days: everyDay, often: 1, always: true},
}

// deal gives so many offices their habits. Those of a valley lie beside each other.
func deal(n int, draw *rand.Rand) []habit {
	var valley, others []habit
	for _, h := range habits {
		for range min(max(1, h.least, (h.of*n+inAll/2)/inAll), n-len(valley)-len(others)) {
			if h.valley {
				valley = append(valley, h)
			} else {
				others = append(others, h)
			}
		}
	}
	for len(valley)+len(others) < n {
		others = append(others, usual)
	}
	draw.Shuffle(len(others), func(i, j int) { others[i], others[j] = others[j], others[i] })
	return slices.Insert(others, draw.IntN(len(others)+1), valley...)
}

// on says whether an office has a line on a day.
func (h habit) on(day time.Time) bool { return h.days>>((int(day.Weekday())+6)%7)&1 == 1 }

// until is when it was in touch last, at the latest; now: it still is.
func (h habit) until(now time.Time, draw *rand.Rand) time.Time {
	if h.valley {
		return now.Add(-5*time.Hour - time.Duration(draw.IntN(7))*time.Minute)
	}
	if h.silent[1] == 0 {
		return now
	}
	day := midnight(now).AddDate(0, 0, -h.silent[0]-draw.IntN(h.silent[1]-h.silent[0]+1))
	for !h.on(day) {
		day = day.AddDate(0, 0, -1)
	}
	return day.Add(9*time.Hour + time.Duration(draw.IntN(5*60))*time.Minute)
}

// runs is how the program is called that it runs.
func (h habit) runs() string { return cmp.Or(h.version, versionNow) }

func midnight(t time.Time) time.Time {
	return time.Date(t.Year(), t.Month(), t.Day(), 0, 0, 0, 0, t.Location())
}

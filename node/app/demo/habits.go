package demo

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/vungxa/vungxa/node/app/demo/sample"
)

// habit is a simulated office's pattern of connectivity, and the faults of its machines.
type habit struct {
	of      int     // how many of inAll offices have this habit
	least   int     // the minimum in a small province, if more than one
	days    uint8   // weekdays with a connection; Monday is the lowest bit
	often   float64 // share of those days on which it connects
	always  bool    // its box runs by night too
	silent  [2]int  // least and most days that it has been silent; zeros if it isn't
	bye     bool    // it announced its shutdown before falling silent
	valley  bool    // one of several neighbours that lost power in the same minute
	newFor  int     // days since it joined; 0 means within the last months
	fills   int     // percent of the disk that it fills in ten days
	backup  int     // age of the newest backup in days; 0 means daily backups
	cuts    bool    // it lost power every evening of the last week
	dies    bool    // its program has died several times in the last day
	behind  bool    // see [openOffice.fallBehind]
	version string  // program version; empty means the newest
	update  string  // the version that it got on its last day
	reset   bool    // its clock went back to 1970 a few days ago
	stolen  bool    // its box was reported lost yesterday, and still calls
	storm   bool    // the administrator has entered why it is silent
	note    string  // what the province's administrator has noted

	region int              // 1 to 3, where 3 is the most disadvantaged; 0 means any
	work   *sample.Workload // nil means that [neighbour.plan] draws it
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

// usual is the habit of the offices that habits doesn't cover: a machine that is switched off at night.
var usual = habit{days: workDays, often: 0.95}

// habits lists the unusual habits, the rarest first, so that a small province has them too.
var habits = []habit{
	{of: 1, days: workDays, often: 1, reset: true},
	{of: 1, days: everyDay, often: 1, always: true, stolen: true},
	{of: 2, least: 2, days: everyDay, often: 1, always: true, silent: [2]int{10, 10}, update: versionBad},
	{of: 1, days: workDays, often: 1, cuts: true, behind: true, note: "Điện yếu, hay mất lúc chiều."},
	{of: 1, days: workDays, often: 1, fills: 5, dies: true},
	{of: 1, days: workDays, often: 1, backup: 52},
	{of: 2, days: workDays, often: 1, newFor: 2},
	{of: 3, days: workDays, often: 0.95, version: versionOld},
	{of: 2, days: workDays, often: 1, silent: [2]int{1, 1}, bye: true, note: "Trụ sở đang sửa, máy cất trong tủ."},
	{of: 1, days: workDays, often: 1, silent: [2]int{8, 12}},
	{of: 3, days: fridays, often: 1, note: "Xe máy mang USB ra thị trấn mỗi thứ Sáu."},
	{of: 4, days: everyDay, often: 1, always: true, silent: [2]int{2, 2}, storm: true},
	{of: 9, least: 3, days: everyDay, often: 1, always: true, valley: true, note: "Chung đường điện của thung lũng."},
	{of: 14, days: thuSun, often: 1, note: "Chỉ có mạng vào ngày chợ phiên: thứ năm và chủ nhật."},
	{of: 34, days: everyDay, often: 1, always: true},
}

// tourHabits are those of the tour's eleven neighbours. Only the two in the valley are out of touch, because the centre
// ranks a province only if four fifths of its communes are complete.
var tourHabits = []habit{
	alwaysOn, alwaysOn, {days: workDays, often: 1, fills: 5, dies: true, region: 1}, inValley, inValley,
	{days: workDays, often: 1, cuts: true, behind: true, region: 2, note: "Điện yếu, hay mất lúc chiều."},
	{days: fridays, often: 1, region: 3, note: "Xe máy mang USB ra thị trấn mỗi thứ Sáu."},
	{days: workDays, often: 1, backup: 52, region: 2}, {days: workDays, often: 1, region: 1},
	{days: workDays, often: 1, reset: true, region: 2}, {days: everyDay, often: 1, newFor: 4, region: 2},
}

var (
	alwaysOn = habit{days: everyDay, often: 1, always: true, region: 1}
	inValley = habit{days: everyDay, often: 1, always: true, valley: true, region: 2}
)

// deal assigns habits to n offices. Those of a valley are adjacent.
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

// on reports whether the office has a connection on a day.
func (h habit) on(day time.Time) bool { return h.days>>((int(day.Weekday())+6)%7)&1 == 1 }

// until returns the latest time of the office's last contact, or now if it is still in touch.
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

// runs returns the program version that the office runs.
func (h habit) runs() string { return cmp.Or(h.version, versionNow) }

func midnight(t time.Time) time.Time {
	return time.Date(t.Year(), t.Month(), t.Day(), 0, 0, 0, 0, t.Location())
}

package holidays

import (
	"math"
	"time"
)

// The Vietnamese lunar calendar follows from astronomy, in the country's own time zone:
//
//   - A month begins on the day of a new moon.
//   - The 11th month contains the winter solstice.
//   - If 13 months lie between two 11th months, the first one in which the sun passes no multiple of 30° of longitude
//     is a leap month, which repeats the number of the month before it.
//
// The series below are the usual low-precision ones for the moon's phases and the sun's longitude. They are good to a
// few minutes, which matters only for an event at midnight. The result is a proposal that a person confirms.

const (
	julianDayOfUnixEpoch = 2440587.5
	julianDayOf2000      = 2451545.0
	secondsPerDay        = 24 * 60 * 60
	// dynamicalLead is by how many days the astronomers' time is ahead of UTC in this century.
	dynamicalLead = 70.0 / secondsPerDay
)

// lunarDate returns the start of the day that has a lunar month and day, in the lunar year that begins in a year.
// The month is from 1 to 10, and never the leap month.
func lunarDate(year, month, day int, zone *time.Location) time.Time {
	eleventh, next := eleventhMonth(year-1, zone), eleventhMonth(year, zone)
	lunation := eleventh + 1 + month
	if next-eleventh == 13 && leapMonthAfter(eleventh, zone) <= lunation {
		lunation++
	}
	return monthStart(lunation, zone).AddDate(0, 0, day-1)
}

// eleventhMonth returns the lunation that contains a year's winter solstice.
func eleventhMonth(year int, zone *time.Location) int {
	const solsticeSector = 9 // It begins at 270°.
	lunation := int(float64(year+1-2000)*12.3685) + 1
	for sunSector(monthStart(lunation, zone)) >= solsticeSector {
		lunation--
	}
	return lunation
}

func leapMonthAfter(lunation int, zone *time.Location) int {
	lunation++
	for sunSector(monthStart(lunation, zone)) != sunSector(monthStart(lunation+1, zone)) {
		lunation++
	}
	return lunation
}

// monthStart returns the start of the day of a new moon. Lunation 0 is that of 6 January 2000.
func monthStart(lunation int, zone *time.Location) time.Time {
	seconds := (newMoon(float64(lunation)) - dynamicalLead - julianDayOfUnixEpoch) * secondsPerDay
	year, month, day := time.Unix(int64(seconds), 0).In(zone).Date()
	return time.Date(year, month, day, 0, 0, 0, 0, zone)
}

// newMoon returns the Julian day of a lunation's new moon.
func newMoon(k float64) float64 {
	t := k / 1236.85 // in centuries since 2000
	mean := 2451550.09766 + 29.530588861*k + 0.00015437*t*t
	e := 1 - 0.002516*t // corrects for the eccentricity of the earth's orbit
	sun := 2.5534 + 29.1053567*k
	moon := 201.5643 + 385.81693528*k + 0.0107582*t*t
	latitude := 160.7108 + 390.67050284*k - 0.0016118*t*t
	return mean - 0.4072*sin(moon) + 0.17241*e*sin(sun) + 0.01608*sin(2*moon) + 0.01039*sin(2*latitude) +
		0.00739*e*sin(moon-sun) - 0.00514*e*sin(moon+sun) + 0.00208*e*e*sin(2*sun) -
		0.00111*sin(moon-2*latitude) - 0.00057*sin(moon+2*latitude) + 0.00056*e*sin(2*moon+sun) -
		0.00042*sin(3*moon) + 0.00042*e*sin(sun+2*latitude) + 0.00038*e*sin(sun-2*latitude)
}

// sunSector returns in which twelfth of the ecliptic the sun stands, from 0 at the spring equinox to 11.
func sunSector(at time.Time) int {
	t := (float64(at.Unix())/secondsPerDay + julianDayOfUnixEpoch + dynamicalLead - julianDayOf2000) / 36525
	anomaly := 357.52911 + 35999.05029*t
	longitude := 280.46646 + 36000.76983*t + 0.0003032*t*t + (1.914602-0.004817*t)*sin(anomaly) +
		0.019993*sin(2*anomaly) + 0.000289*sin(3*anomaly) - 0.00569 - 0.00478*sin(125.04-1934.136*t)
	return int((longitude - 360*math.Floor(longitude/360)) / 30)
}

func sin(degrees float64) float64 { return math.Sin(degrees * math.Pi / 180) }

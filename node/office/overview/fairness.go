package overview

// This file has the least that a comparison between places must rest on.
//
// The ranking of communes and provinces uses it, and so does the comparison of region III with the other communes.

// MinCases is the fewest cases that are compared. With fewer, a single late one would miss a target of 95%.
const MinCases = 20

// Covered reports whether enough of a group's communes have complete data. Some commune is always out of touch, so four
// in five will do.
func Covered(complete, all int) bool { return 5*complete >= 4*all }

// Package rules puts together what holds in an office: what the program ships, what the
// province rules, and what the office says itself.
//
// An office's settings are records of some collections of its pack: procedures, days off,
// hours, slips, items of code lists, fees ([Kinds]). A rule of the province speaks for one of
// them and has the same fields, and so all of them are read alike, as a [Word].
//
// Words are in the order in which they count, and a reader lets each one say it over those
// before it. The one with the later first day comes later. On the same day the office's comes
// last: what it has added for itself stays.
//
// A province writes each rule as one record in every commune that it is for, and these records
// are all that its [Book] consists of. Package trial tries a rule before it is sent. A dossier
// keeps the term that it was promised, whatever is ruled afterwards.
package rules

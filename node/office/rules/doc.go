// Package rules works out an office's effective settings from three layers: the built-in defaults, the province's
// rules, and the office's own settings.
//
// An office's settings are records in certain collections of its pack: procedures, days off, office hours, slips, code
// list items, fees, wordings and the social pension ([Kinds]). A province's rule applies to one of these and has the
// same fields, so both are read as the same type. That type is [Word]: one party's version of a setting.
//
// Words are sorted by increasing precedence, and a reader lets each override those before it. The one with the later
// start date takes precedence. If the dates are equal the office's does, so that its own additions are kept.
//
// A province writes each rule as one record in every commune that it applies to, and its [Book] of rules consists of
// these records alone. Package trial previews a rule before it is sent. A dossier keeps the term that the citizen was
// promised, whatever rules come later.
package rules

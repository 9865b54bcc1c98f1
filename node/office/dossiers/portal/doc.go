// Package portal keeps an office's dossiers in step with the official system, so that nothing is typed twice. It reads
// a list exported from that system and matches each row to a dossier. [Compare] only reports the differences, while an
// [Importer] also saves them and adds the commune's missing dossiers. DESIGN.md has the rules.
//
// A row matches the dossier that has its code, and is doubted if it names another person or procedure. Otherwise
// the candidates are those that have no code yet and are for the same person (by identity number or by name) and the
// same procedure. They must have been received on the same day or shortly before, since the official system learns of a
// dossier only when somebody enters it. Such a match is only a proposal. Because people share names, it counts as
// certain only if it is by identity number and neither the row nor the dossier has another candidate. A row without
// a candidate is proposed for the only such dossier of its procedure and minute of receipt, which may be a relative's.
//
// Package imports reads the file, as it reads any list of dossiers.
package portal

import (
	"github.com/vungxa/vungxa/node/office/imports"
	"github.com/vungxa/vungxa/node/records/engine"
)

// Comparison is the result of comparing the official system's list with the office's dossiers.
type Comparison struct {
	Rows    int // of the list
	Same    int // rows that agree with their dossier
	Lines   []Line
	Missing []Missing // rows without a dossier here
	Words   []Word    // the list's status texts
	Faults  []imports.RowError
}

// Line is a row of the list with a dossier that matches it, or may match it.
type Line struct {
	Row     int // of the file
	Code    string
	By      By
	Doubt   Doubt
	Record  *engine.View
	Changes []Change
	Safe    []string // the fields that are proposed once a doubtful match is confirmed
}

// By is how a row's dossier was found.
type By string

// The ways of matching, the most certain first.
const (
	ByCode   By = "code"
	ByNumber By = "number" // the citizen's
	ByName   By = "name"
	ByMinute By = "minute" // of receipt, although the row names somebody else
)

// Doubt is the reason why a proposed match is uncertain. It is empty for a certain one.
type Doubt string

// The reasons for doubt.
const (
	OtherDay Doubt = "day"     // received on different days
	Unsaid   Doubt = "unsaid"  // the row or the dossier doesn't say when it was received, or what for
	NameOnly Doubt = "name"    // the row or the dossier has no citizen's number
	Several  Doubt = "several" // the row or the dossier has another match

	OtherPerson Doubt = "person" // they have the same code, but name different people or procedures
)

// IsCertain reports whether the row is its dossier's without an officer saying so.
func (l Line) IsCertain() bool { return l.By == ByCode && l.Doubt == "" }

// Change is a field in which the official list differs from the dossier.
type Change struct {
	Field  string
	Theirs any
	Take   bool // accepting it is proposed, because nothing here is lost by that
}

// Missing is a row of the official list for which the office has no dossier.
type Missing struct {
	Row              int
	Code, Who, About string
}

// Word is a status text in the official list, and the status that it maps to, or "" if none is set.
type Word struct {
	Text, Status string
	Rows         int
}

// Package steps is the one parser of a record's steps: the list field with kept_by: steps, one line of JSON each.
// Package undo writes the lines.
package steps

import (
	"cmp"
	"encoding/json"
	"slices"
)

// Handover is why a record was taken over from its holder.
type Handover string

// The reasons for a handover.
const (
	Left Handover = "left" // she no longer works at the office
	Away Handover = "away"
)

// The Move of a step that no move of a pack makes.
const (
	Assign          = "assign"         // A register may also have such a move.
	CorrectHolder   = "correct-holder" // says who did work that has ended
	CorrectDeadline = "correct-deadline"
)

// Step is one line of a record's steps.
type Step struct {
	N       int    `json:"n"` // counts from 1; two machines that are apart may give the same number
	AtMS    int64  `json:"at"`
	Move    string `json:"move,omitempty"` // empty where a change of status without a move was taken back
	Officer string `json:"by"`
	To      string `json:"to,omitempty"`   // the officer to whom the step gave the record
	Note    string `json:"note,omitempty"` // the reason or the remark

	Handover Handover `json:"handover,omitempty"`
	From     string   `json:"from,omitempty"` // the sign-in name of who held it; up to 1.1.0 only with Handover

	// Taker is the officer's sign-in name, if she took or finished work that nobody held. Release 1.1.0 lacks it.
	Taker string `json:"taker,omitempty"`

	// DueMS is the deadline that an extension replaced. Release 1.0.0 doesn't note it.
	DueMS int64 `json:"due,omitempty"`

	// Edit marks a step that the program wrote for a save without a move. Release 1.2.0 writes none.
	Edit bool `json:"edit,omitempty"`
	// WasFirstMS and FirstMS are the first deadline before and after such a save, if it changed. Zero means none.
	WasFirstMS int64 `json:"was_first,omitempty"`
	FirstMS    int64 `json:"first,omitempty"`

	Back bool `json:"back,omitempty"` // the line takes a step back
	Of   int  `json:"of,omitempty"`   // the N of that step, or 0 if it has no line

	// Settles marks the choice between steps that excluded each other. It comes with Back, so that an older program
	// doesn't count the line as a step.
	Settles bool `json:"settles,omitempty"`

	// WasMS is the time that a wrong clock gave the step, once AtMS has been corrected.
	WasMS int64 `json:"was,omitempty"`
}

// Is reports whether two lines are the same step, even if its time was corrected in one.
func (s Step) Is(other Step) bool { return s.original() == other.original() }

func (s Step) original() Step {
	s.AtMS, s.WasMS = cmp.Or(s.WasMS, s.AtMS), 0
	// Earlier releases drop these when they correct a time.
	s.DueMS, s.Taker, s.Edit, s.WasFirstMS, s.FirstMS = 0, "", false, 0, 0
	return s
}

// TakesBack reports whether a line takes another one back.
func (s Step) TakesBack(other Step) bool { return s.Back && s.Of == other.N && s.Move == other.Move }

// ParseLine returns the step in a line, and whether it could be read.
func ParseLine(line string) (s Step, ok bool) {
	err := json.Unmarshal([]byte(line), &s)
	return s, err == nil
}

// Parse returns the steps in some lines, without those that it can't read.
func Parse(lines []string) (all []Step) {
	for _, line := range lines {
		if step, ok := ParseLine(line); ok {
			all = append(all, step)
		}
	}
	return all
}

// Appended returns some lines with that of a further step, which it numbers.
func Appended(lines []string, step Step) []string {
	if step.N = 1; len(lines) > 0 {
		last, _ := ParseLine(lines[len(lines)-1])
		step.N = last.N + 1
	}
	line, _ := json.Marshal(step) // Plain data always encodes.
	return append(slices.Clip(lines), string(line))
}

// WithoutNotes returns the lines of some steps without their notes, which are all that can name a citizen.
func WithoutNotes(lines []string) (plain []string) {
	for _, step := range Parse(lines) {
		step.Note = ""
		line, _ := json.Marshal(step) // Plain data always encodes.
		plain = append(plain, string(line))
	}
	return plain
}

// Standing returns the steps that were taken and not taken back, oldest first. Another machine's step may have the
// same number as one that was taken back. A caller who knows which of them still stand passes stands, and others nil.
func Standing(lines []string, stands func(Step) bool) (all []Step) {
	for _, step := range Parse(lines) {
		if step.Back {
			all = slices.DeleteFunc(all, func(s Step) bool { return step.TakesBack(s) && (stands == nil || !stands(s)) })
		} else {
			all = append(all, step)
		}
	}
	return all
}

// Join sorts the lines of several machines' lists in place, and returns each step once. Unreadable lines come first.
func Join(lines []string) []string {
	parsed := make(map[string]Step, len(lines))
	corrected := map[Step]Step{}
	for _, line := range lines {
		parsed[line], _ = ParseLine(line)
	}
	slices.SortFunc(lines, func(a, b string) int {
		x, y := parsed[a], parsed[b]
		return cmp.Or(cmp.Compare(x.N, y.N), cmp.Compare(x.AtMS, y.AtMS), cmp.Compare(a, b))
	})
	for _, line := range lines {
		if step := parsed[line]; step.WasMS != 0 {
			corrected[step.original()] = step
		}
	}
	// A machine that was apart still has the old line of a step whose time was corrected.
	return slices.DeleteFunc(slices.Compact(lines), func(line string) bool {
		kept, ok := corrected[parsed[line].original()]
		return ok && kept != parsed[line]
	})
}

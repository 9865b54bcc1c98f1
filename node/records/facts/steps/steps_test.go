package steps

import (
	"slices"
	"testing"
)

const (
	submit   = `{"n":1,"at":10,"move":"submit"}`
	redated  = `{"n":1,"at":15,"move":"submit","was":10}`
	sign     = `{"n":2,"at":20,"move":"sign","by":"A"}`
	signToo  = `{"n":2,"at":21,"move":"sign","by":"B"}`
	takeBack = `{"n":3,"at":30,"move":"sign","back":true,"of":2}`
)

func TestJoinKeepsEachStepOnceInOrder(t *testing.T) {
	got := Join([]string{submit, signToo, redated, sign, "?", sign})
	if want := []string{"?", redated, sign, signToo}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestStandingLeavesOutWhatWasTakenBackOrIsUnreadable(t *testing.T) {
	lines := []string{"?", submit, sign, signToo, takeBack}
	if got := Standing(lines, nil); !slices.Equal(got, []Step{{N: 1, AtMS: 10, Move: "submit"}}) {
		t.Errorf("got %v, want only the submission", got)
	}
	if got := Standing(lines, func(s Step) bool { return s.Officer == "B" }); len(got) != 2 || got[1].Officer != "B" {
		t.Errorf("got %v, want the other machine's signature too", got)
	}
}

func TestAFormsStepCountsOnceAfterRelease120HasCorrectedItsTime(t *testing.T) {
	const (
		written = `{"n":1,"at":10,"move":"correct-deadline","by":"A","edit":true,"was_first":5,"first":50}`
		redated = `{"n":1,"at":15,"move":"correct-deadline","by":"A","was":10}`
	)
	if got := Join([]string{written, redated}); !slices.Equal(got, []string{redated}) {
		t.Errorf("got %v, want only the corrected line", got)
	}
}

package disputes

import (
	"slices"
	"testing"

	"github.com/vungxa/vungxa/node/packs"
)

// Whole disputes are tested on real engines in package registers, which takes the steps.
func TestStepsThatExcludeEachOtherFollowFromThePack(t *testing.T) {
	pack, err := packs.Commune()
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		register string
		step     step
		want     []string
	}{
		{"dossiers", step{Move: "send-back"}, []string{"sign", "finish", "hand-over"}},
		{"dossiers", step{Move: "decline-extension"}, []string{"approve-extension"}},
		{"dossiers", step{Move: "request-extension"}, []string{"approve-extension", "extend"}},
		{"dossiers", step{Move: "assign", To: "Sơn"}, []string{"sign", "finish", "hand-over"}},
		{"documents", step{Move: "register"}, []string{"return"}},
		{"tasks", step{Move: "extend"}, nil},
	} {
		register, _ := pack.Collection(c.register)
		r := Record{Collection: register}
		var got []string
		for _, m := range register.Moves {
			other := step{Move: m.ID}
			if m.ID != c.step.Move && r.exclude(c.step, other) {
				got = append(got, m.ID)
			}
			if r.exclude(c.step, other) != r.exclude(other, c.step) {
				t.Errorf("%s: %s and %s exclude each other in only one order", c.register, c.step.Move, m.ID)
			}
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: %s excludes %v, want %v", c.register, c.step.Move, got, c.want)
		}
	}
}

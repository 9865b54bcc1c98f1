package accesslog

import (
	"testing"

	"github.com/vungxa/vungxa/node/feature/access"
	"github.com/vungxa/vungxa/node/packs"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestAccessLineCallsARecordWhatThePackDoes(t *testing.T) {
	for office, want := range map[string][2]string{
		"01290":       {"Mở hồ sơ", "Hồ sơ được tính trong số liệu"},
		"01290/front": {"Mở bản ghi", "Bản ghi được tính trong số liệu"},
	} {
		line := describe(testkit.Must(packs.Of(office)), access.Event{Kind: access.Open, Operation: "figure-rows"})
		if got := [2]string{line.What.VI, line.About.VI}; got != want {
			t.Errorf("%s: got %q, want %q", office, got, want)
		}
	}
}

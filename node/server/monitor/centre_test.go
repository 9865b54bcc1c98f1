package monitor

import (
	"testing"

	"github.com/vungxa/vungxa/node/machine/heartbeat/lastseen"
)

func TestCentreNamesEachProvinceThatIsSilentForTwoHours(t *testing.T) {
	p := newProvince(t, always, always, always, always, always, always, always, always)
	p.cfg.AtCentre = true
	p.Communes[7].Unheard = []lastseen.Machine{{UnheardMS: 1}} // One member's uplink is the province's own business.
	p.fail(0, 1, 2, 3)
	p.pass(1)
	p.shows()
	for _, hours := range []int{1, 24} {
		p.pass(hours)
		p.shows("0 silent", "1 silent", "2 silent", "3 silent")
	}
}

func TestCentresAlarmsSpeakOfTheCentre(t *testing.T) {
	p := newProvince(t, always)
	p.cfg.AtCentre, p.MembersOut = true, []string{"{tỉnh} 2"}
	s, err := p.survey()
	p.must(err)
	if all := s.alarms(); len(all) != 1 || all[0].Text != "Vùng Xa: máy chủ {tỉnh} 2 của trung ương không làm việc." {
		t.Errorf("the alarms are %+v", all)
	}
}

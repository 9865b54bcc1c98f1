package signin

import (
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/home"
	"github.com/vungxa/vungxa/node/internal/testkit"
	"github.com/vungxa/vungxa/node/officers"
)

func TestChecklistAsksAFoundingClerkToGiveUpTheLeadersRole(t *testing.T) {
	s := newOffice(t, true)
	s.cfg.Self.Config.Officers, s.cfg.Self.Keys.Office = []home.Officer{{ID: "lan", Name: "Lan"}}, []byte{1}
	for _, step := range []struct {
		id, post, roles string
		done            bool
		detail          string
	}{
		{"lan", "", "quan-tri lanh-dao mot-cua chuyen-mon", false, "Lan can see complaints"},
		{"lan", "Văn thư", "quan-tri lanh-dao", false, "Lan can see complaints"},
		{"lan", "Giúp việc Chủ tịch", "quan-tri lanh-dao", false, "Lan can see complaints"},
		{"thang", "", "chuyen-mon", false, "add a leader"},
		{"lan", "Phó chủ tịch UBND", "quan-tri lanh-dao", true, "Lan, Phó chủ tịch UBND"},
		{"lan", "Văn thư", "quan-tri mot-cua", true, "Lan no longer has it"},
	} {
		changed := officers.Officer{
			ID: step.id, Name: testkit.Must(s.Office.Find(step.id)).Name,
			Post: step.post, Roles: strings.Fields(step.roles),
		}
		testkit.Must(s.Office.Change(t.Context(), "Lan", changed))
		items := testkit.Must(s.Checklist(t.Context()))
		if item := items[len(items)-1]; item.Done != step.done || !strings.Contains(item.Detail.EN, step.detail) {
			t.Errorf("after %+v, the item is %+v", step, item)
		}
	}

	s.cfg.Self.Keys.Office = nil
	testkit.Equal(t, "the items on a PC, where nobody has founded anything", len(testkit.Must(s.founderItem())), 0)
}

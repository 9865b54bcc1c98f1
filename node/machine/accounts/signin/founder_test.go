package signin

import (
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/auth/officers"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestChecklistAsksAFoundingClerkToGiveUpTheLeadersRole(t *testing.T) {
	s := newOffice(t, true)
	s.cfg.Self.Config.Officers, s.cfg.Self.Keys.Office = []datadir.Officer{{ID: "lan", Name: "Lan"}}, []byte{1}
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
		{"lan", "Văn thư", "quan-tri mot-cua", true, "Lan doesn't have that role"},
	} {
		changed := officers.Officer{
			ID: step.id, Name: testkit.Must(s.Office.Find(step.id)).Name,
			Post: step.post, Roles: strings.Fields(step.roles),
		}
		testkit.Must(s.Office.ChangeAs(t.Context(), auth.Officer{Name: "Lan"}, changed))
		items := testkit.Must(s.Checklist(t.Context()))
		if item := items[len(items)-1]; item.Done != step.done || !strings.Contains(item.Detail.EN, step.detail) {
			t.Errorf("after %+v, the item is %+v", step, item)
		}
	}

	s.cfg.Self.Keys.Office = nil
	testkit.Equal(t, "the items on a PC, where nobody has founded anything", len(testkit.Must(s.founderItem())), 0)
}

func TestTheFoundersPostDecidesWhetherSheLeads(t *testing.T) {
	for post, leads := range map[string]bool{
		"Phó Chủ tịch UBND": true, "Văn thư": false, "Giúp việc Chủ tịch": false, "Bí thư Đoàn": false,
	} {
		s := newOffice(t, true)
		s.cfg.Self.Config.Officers, s.cfg.Self.Keys.Office = []datadir.Officer{{ID: "mai", Name: "Mai"}}, []byte{1}
		testkit.Check(t, s.newOffice().Take(t.Context()))
		testkit.Check(t, s.SetFoundersPost(t.Context(), post))
		founder := testkit.Must(s.Office.Find("mai"))
		has := func(role string) bool { return slices.Contains(founder.Roles, role) }
		if founder.Post != post || has("lanh-dao") != leads || !has("quan-tri") || !has("mot-cua") {
			t.Errorf("as %s, she is %+v", post, founder)
		}
		if item := testkit.Must(s.founderItem())[0]; !item.Done {
			t.Errorf("as %s, she is still asked: %+v", post, item)
		}
	}
}

func TestTheHeadOfAnAssociationOrACellDoesNotLeadACommunesOffice(t *testing.T) {
	for post, leads := range map[string]bool{
		"Bí thư Đoàn": false, "Bí thư Xã đoàn": false, "Bí thư chi bộ": false, "Chủ tịch Hội Nông dân": false,
		"PCT CCB xã": false, "Chủ tịch Hội Đông y": false, "Chủ tịch Công đoàn UBND xã": false,
		"Chủ tịch": true, "Chủ tịch Hội đồng nhân dân": true, "Chủ tịch xã Đoàn Kết": true, "Vice chair": true,
		"Phó Bí thư Thường trực Đảng ủy": true, "Chủ tịch UBMTTQ": true, "Bí thư chi bộ, Chủ tịch UBND": true,
	} {
		for pack, want := range map[string]bool{"commune": leads, "party": true, "front": true} {
			if got := isLeadersPost(pack, post); got != want {
				t.Errorf("%s with the pack %s: got %v", post, pack, got)
			}
		}
	}
}

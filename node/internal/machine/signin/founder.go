package signin

import (
	"slices"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/internal/base/names"
	"github.com/vungxa/vungxa/node/internal/feature/notices"
	"github.com/vungxa/vungxa/node/internal/machine/protection"
	"github.com/vungxa/vungxa/node/officers"
)

// leadersPost matches the folded words of a chair's or a party secretary's post, or of a deputy's.
var leadersPost = lazyregexp.New(
	`^(?:(?:pho|p|quyen|q) )?(?:chu tich|ct|pct|bi thu|lanh dao|(?:vice |deputy )?chair\w*)\b`)

// founderItem returns the checklist's item about whoever founded the office on this machine. She got every role, since
// she was alone. But she is usually a clerk, and as a leader she would read complaints, and the notices about herself.
func (s *Service) founderItem() ([]protection.ChecklistItem, error) {
	named := s.cfg.Self.Config.Officers
	if s.Office.Province || s.cfg.Self.Keys.Office == nil || len(named) == 0 {
		return nil, nil
	}
	all, err := s.Office.List()
	i := slices.IndexFunc(all, func(o officers.Officer) bool { return o.ID == named[0].ID })
	if err != nil || i < 0 {
		return nil, err
	}
	founder := all[i]
	leads := func(o officers.Officer) bool { return s.Office.Works(o) && notices.Leads(s.cfg.Pack(), o.Roles) }
	item := protection.ChecklistItem{
		ID: "founder", Page: "officers",
		Title: node.Text{VI: "Trả lại vai trò Lãnh đạo", EN: "Give up the leader's role"},
	}
	switch {
	case !leads(founder):
		item.Done, item.Detail = true, node.Textf("%s không còn vai trò này", "%s no longer has it", founder.Name)
		item.Title = node.Text{VI: "Đã trả lại vai trò Lãnh đạo", EN: "The founder has given up the leader's role"}
	case leadersPost.MatchString(names.Folded(founder.Post)):
		item.Done, item.Detail = true, node.Textf("%s, %s", "%s, %s", founder.Name, founder.Post)
		item.Title = node.Text{VI: "Người lập văn phòng là lãnh đạo", EN: "The founder is a leader"}
	case slices.ContainsFunc(all, func(o officers.Officer) bool { return o.ID != founder.ID && leads(o) }):
		item.Detail = node.Textf("%s đang xem được đơn tố cáo; nếu đúng là (Phó) Chủ tịch, hãy ghi chức vụ",
			"%s can see complaints; a (vice) chair enters that post instead", founder.Name)
	default:
		item.Detail = node.Textf("thêm một lãnh đạo trước; nếu %s là (Phó) Chủ tịch, hãy ghi chức vụ",
			"add a leader first; if %s is the (vice) chair, enter that post instead", founder.Name)
	}
	return []protection.ChecklistItem{item}, nil
}

package signin

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/internal/lazyregexp"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/text/names"
	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/auth/officers"
	"github.com/vungxa/vungxa/node/feature/notices"
	"github.com/vungxa/vungxa/node/machine/keys/protection"
	"github.com/vungxa/vungxa/node/records/schema"
)

// leadersPost matches the folded words of a chair's or a party secretary's post, or of a deputy's.
var leadersPost = lazyregexp.New(
	`^(?:(?:pho|p|quyen|q) )?(?:chu tich|ct|pct|bi thu|lanh dao|(?:vice |deputy )?chair\w*)\b`)

// ofCommune matches what may follow that title in a commune's office: nothing, a duty, the place, one of the commune's
// own bodies, or the chair's post as a second one. Any other word may name an association or a party cell.
var ofCommune = lazyregexp.New(`^(?: thuong truc| tt| of| the)*(?:$| (?:xa|phuong|dac khu|phu trach|kiem|ub|ubnd|` +
	`uy ban|hdnd|hoi dong nhan dan|dang uy|dang bo|du|(?:ub)?mttq\w*|mat tran|people\w*|commune)\b)|` +
	`\b(?:chu tich|ct|pct)(?:$| (?:xa|phuong|ubnd|uy ban nhan dan|hdnd|hoi dong nhan dan)\b)`)

// isLeadersPost reports whether a post is that of a leader of an office with this pack.
func isLeadersPost(pack, post string) bool {
	post = names.Folded(post)
	if !leadersPost.MatchString(post) {
		return false
	}
	rest := leadersPost.ReplaceAllString(post, "")
	youthUnion := rest == " xa doan" || rest == " phuong doan"
	return pack == "party" || pack == "front" || ofCommune.MatchString(rest) && !youthUnion
}

// SetFoundersPost enters the post of whoever is founding the office. She keeps the leader's role only with a leader's
// post. Nobody is notified, since she is the only officer.
func (s *Service) SetFoundersPost(ctx context.Context, post string) error {
	office := s.newOffice()
	founder, err := office.Find(s.cfg.Self.Config.Officers[0].ID)
	if err != nil {
		return err
	}
	if founder.Post = post; !isLeadersPost(s.cfg.Pack().ID, post) {
		founder.Roles = slices.DeleteFunc(slices.Clone(founder.Roles), func(role string) bool {
			return notices.Leads(s.cfg.Pack(), []string{role})
		})
	}
	_, err = office.ChangeAs(ctx, auth.Officer{ID: founder.ID, Name: founder.Name}, founder)
	return err
}

// founderItem returns the checklist's item about whoever founded the office on this machine. If she gave no post, she
// got every role. But she is usually a clerk, and as a leader she would read complaints, and the notices about herself.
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
		ID: "founder", Lack: trouble.FounderLeads, Page: "officers",
		Title: node.Text{VI: "Trả lại vai trò Lãnh đạo", EN: "Give up the leader's role"},
	}
	post := node.Text{VI: "(Phó) Chủ tịch", EN: "(vice) chair"}
	if s.cfg.Pack().Layout == schema.LayoutParty {
		post = node.Text{VI: "(Phó) Bí thư", EN: "(deputy) secretary"}
	}
	switch {
	case !leads(founder):
		item.Done, item.Detail = true, node.Textf("%s không giữ vai trò này", "%s doesn't have that role", founder.Name)
		item.Title = node.Text{VI: "Người lập văn phòng không phải lãnh đạo", EN: "The founder isn't a leader"}
	case isLeadersPost(s.cfg.Pack().ID, founder.Post):
		item.Done, item.Detail = true, node.Textf("%s, %s", "%s, %s", founder.Name, founder.Post)
		item.Title = node.Text{VI: "Người lập văn phòng là lãnh đạo", EN: "The founder is a leader"}
	case slices.ContainsFunc(all, func(o officers.Officer) bool { return o.ID != founder.ID && leads(o) }):
		item.Detail = node.Text{
			VI: founder.Name + " đang xem được đơn tố cáo; nếu đúng là " + post.VI + ", hãy ghi chức vụ",
			EN: founder.Name + " can see complaints; a " + post.EN + " enters that post instead",
		}
	default:
		item.Detail = node.Text{
			VI: "thêm một lãnh đạo trước; nếu " + founder.Name + " là " + post.VI + ", hãy ghi chức vụ",
			EN: "add a leader first; if " + founder.Name + " is the " + post.EN + ", enter that post instead",
		}
	}
	return []protection.ChecklistItem{item}, nil
}

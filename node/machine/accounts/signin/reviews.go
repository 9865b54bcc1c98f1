package signin

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/auth/officers"
	"github.com/vungxa/vungxa/node/feature/findings"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/schema"
)

// OfficerReview is a finding about an officer's rights. It has routes of its own beside the inbox, because an
// administrator needn't have the right to read or write records.
type OfficerReview struct {
	ID       string      `json:"id" doc:"The finding's. It changes whenever the question or its choices do."`
	Officer  string      `json:"officer" doc:"Her sign-in name."`
	Question node.Text   `json:"question"`
	Choices  []node.Text `json:"choices" nullable:"false" doc:"Only for administrators."`
}

// OfficerReviews are those that the caller may know of.
type OfficerReviews struct {
	Reviews []OfficerReview `json:"reviews" nullable:"false"`
}

// OfficerChoice settles a review.
type OfficerChoice struct {
	Choice int `json:"choice" minimum:"0" doc:"Its place among the review's choices, from 0."`
}

type reviewInput struct {
	ID   string `path:"id" maxLength:"64"`
	Body OfficerChoice
}

func (s *Service) reviews(ctx context.Context, caller route.Caller, _ *struct{}) (OfficerReviews, error) {
	accounts, err := s.Office.Unsettled()
	manages, found := s.checkAdministrator(ctx, caller) == nil, []OfficerReview{}
	for _, account := range accounts {
		for _, person := range account.InReview() {
			f := s.reviewFinding(person)
			review := OfficerReview{f.ID(), account.ID, f.Question, []node.Text{}}
			for i := 0; manages && i < len(f.Choices); i++ {
				review.Choices = append(review.Choices, f.Choices[i].Text)
			}
			if manages || account.ID == caller.Officer.ID {
				found = append(found, review)
			}
		}
	}
	return OfficerReviews{found}, err
}

func (s *Service) settleReview(ctx context.Context, caller route.Caller, in *reviewInput) (*struct{}, error) {
	open, err := s.Findings(ctx)
	if err != nil {
		return nil, err
	}
	return nil, findings.Settle(ctx, caller, open, in.ID, strconv.Itoa(in.Body.Choice))
}

// Findings asks about the officers whose changes wait for a review, and about sign-in names that were given twice.
func (s *Service) Findings(context.Context) (all []findings.Finding, err error) {
	accounts, err := s.Office.Unsettled()
	for _, account := range accounts {
		for _, person := range account.InReview() {
			all = append(all, s.reviewFinding(person))
		}
		if account.Undecided {
			all = append(all, s.collisionFinding(account))
		}
	}
	return all, err
}

func (s *Service) checkAdministrator(_ context.Context, caller route.Caller) error {
	if slices.Contains(s.cfg.Pack().Rights(caller.Officer.Roles), schema.Manage) {
		return nil
	}
	return node.Errorf(node.Forbidden, "Chỉ người quản trị mới quyết định được việc này.",
		"only an administrator can decide this")
}

func (s *Service) reviewFinding(person officers.Officer) findings.Finding {
	cause := node.Textf("Hai máy đã đặt quyền khác nhau cho %s khi chưa đồng bộ.",
		"Two machines gave %s different rights before they had synced.", person.Name)
	if by := person.Review.Doubted; by != "" {
		cause = node.Textf("%s đã thêm hoặc sửa tài khoản của %s trong lúc quyền quản trị bị thu hồi ở một máy khác.",
			"%s added or changed the account of %s while administrator rights were being ended on another machine.",
			by, person.Name)
	}
	f := findings.Finding{
		Kind: "officer-review", Records: []findings.Record{{Collection: officers.Collection, ID: person.Record()}},
		Question: joined(" ", cause, node.Text{
			VI: "Cho tới khi người quản trị quyết định, tài khoản chỉ có những quyền mà mọi phương án đều có.",
			EN: "Until an administrator decides, the account has only the rights that all versions give it.",
		}),
	}
	for i, version := range person.Review.Versions {
		whose := node.Textf("Theo %s", "As %s saved it", version.By)
		if version.By == "" {
			whose = node.Text{VI: "Bỏ thay đổi này", EN: "Undo the change"}
		}
		f.Choices = append(f.Choices, findings.Choice{
			ID: strconv.Itoa(i), Text: joined(": ", whose, s.describe(version.Officer)), Check: s.checkAdministrator,
			Apply: func(ctx context.Context, caller route.Caller) error {
				if err := s.Office.Choose(ctx, caller.Officer, version); err != nil {
					return err
				}
				event := audit.Act{Kind: audit.Officer, By: caller.Officer.Name, About: version.Name}
				return s.cfg.Audit(context.WithoutCancel(ctx), event)
			},
		})
	}
	return f
}

func (s *Service) collisionFinding(account officers.Officer) findings.Finding {
	f := findings.Finding{Kind: "name-collision"}
	var people []node.Text
	var seen []string
	for _, person := range account.People {
		f.Records = append(f.Records, findings.Record{Collection: officers.Collection, ID: person.Record()})
		people, seen = append(people, s.describe(person)), append(seen, person.Fingerprint())
	}
	list := joined("; ", people...)
	f.Question = node.Text{
		VI: fmt.Sprintf("Các máy đã cấp trùng tên đăng nhập “%s” khi chưa đồng bộ: %s.", account.ID, list.VI),
		EN: fmt.Sprintf("Machines gave the sign-in name “%s” twice before they had synced: %s.", account.ID, list.EN),
	}
	offer := func(id string, text node.Text) {
		f.Choices = append(f.Choices, findings.Choice{
			ID: id, Text: text,
			Check: func(ctx context.Context, caller route.Caller) error {
				if err := s.checkAdministrator(ctx, caller); err != nil || caller.Officer.ID != account.ID {
					return err
				}
				return node.Errorf(node.Conflict, "Đây là tài khoản của bạn, nên hãy xử lý ở Cài đặt › Cán bộ.",
					"this is your own account, so settle it under Settings › Officers")
			},
			Apply: func(ctx context.Context, caller route.Caller) error {
				decision := CollisionDecision{Seen: seen, Separate: id == "separate"}
				_, err := s.settle(ctx, caller, &settleInput{account.ID, decision})
				return err
			},
		})
	}
	offer("separate", node.Text{
		VI: "Những người khác nhau: mỗi người có tên đăng nhập mới, và cần được cấp mã mới ở Cài đặt › Cán bộ",
		EN: "Different people: each gets a new sign-in name, and needs a new code from Settings › Officers",
	})
	if !account.Retired {
		offer("same", joined(": ", node.Text{VI: "Cùng một người", EN: "One person"}, people[0]))
	}
	return f
}

var withheldTexts = map[schema.Right]node.Text{
	schema.Export:     {VI: "không được xuất dữ liệu", EN: "may not export"},
	schema.Delete:     {VI: "không được xóa", EN: "may not delete"},
	schema.SeeDeleted: {VI: "không được xem hồ sơ đã xóa", EN: "may not see deleted records"},
	schema.ChangeFee:  {VI: "không được sửa phí", EN: "may not change fees"},
}

// describe says all that can differ between two versions of an officer.
func (s *Service) describe(f officers.Officer) node.Text {
	parts := []node.Text{{VI: f.Name, EN: f.Name}}
	add := func(applies bool, text node.Text) {
		if applies {
			parts = append(parts, text)
		}
	}
	if !s.Office.Works(f) {
		return joined(" · ", parts[0], node.Text{VI: "không được đăng nhập", EN: "disabled"})
	}
	add(f.Post != "", node.Text{VI: f.Post, EN: f.Post})
	add(len(f.Roles) > 0, s.gainedRoles(officers.Change{After: f}))
	for _, right := range f.Withheld {
		add(true, withheldTexts[right])
	}
	add(f.SeesResidents, node.Text{VI: "được xem hộ dân", EN: "sees households"})
	for _, code := range f.Fields {
		label := node.Text{VI: code, EN: code}
		for _, item := range s.cfg.Pack().CodeLists["LinhVuc"].Items {
			if item.Code == code {
				label = item.Label
			}
		}
		add(true, label)
	}
	add(f.FieldsOnly, node.Text{VI: "chỉ xem lĩnh vực của mình", EN: "sees only her fields"})
	add(f.StandIn != "", node.Textf("người làm thay: %s", "stand-in: %s", f.StandIn))
	day, notADay := time.Parse(time.DateOnly, f.Left)
	add(notADay == nil, node.Textf("thôi làm việc từ %s", "leaves on %s", day.Format("02/01/2006")))
	return joined(" · ", parts...)
}

func joined(separator string, texts ...node.Text) node.Text {
	var vi, en []string
	for _, text := range texts {
		vi, en = append(vi, text.VI), append(en, text.EN)
	}
	return node.Text{VI: strings.Join(vi, separator), EN: strings.Join(en, separator)}
}

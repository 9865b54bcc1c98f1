package signin

import (
	"context"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/auth"
	"github.com/vungxa/vungxa/node/feature/auth/officers"
	"github.com/vungxa/vungxa/node/feature/notices"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/machine/accounts/tokens"
)

// An administrator hands out codes and roles, so nothing can stop her from getting a leader's view of the records.
// On a protected machine she can't do so quietly: this file reports each way there to the people concerned.

// SourceFounding is the source of the sign-in with which the founder sets her first password. Nobody is told of it.
const SourceFounding = "founding"

// IsLeader reports whether an officer gets the leaders' notices.
func (s *Service) IsLeader(handle string) bool {
	return slices.ContainsFunc(s.Auth.Officers(), func(o auth.Officer) bool {
		return o.ID == handle && notices.Leads(s.cfg.Pack(), o.Roles)
	})
}

// announceCode reports that a one-time code is about to open an officer's account. Of her first code here she reads on
// her other machines, and on this one after the next code. The leaders are told too if it replaces her password, if she
// is one of them, or if this machine is marked, because her account opens the restricted records that she works on
// there. It refuses a code whose issuer has left since.
func (s *Service) announceCode(o auth.Officer, source string, issuer auth.Issuer) error {
	if source == SourceFounding {
		return nil
	}
	if err := s.checkIssuer(issuer); err != nil {
		return err
	}
	if err := s.cfg.Notices.ForgetRead(o.ID); err != nil {
		return err
	}
	ctx := context.Background()
	if !o.PasswordSet { // Of a replaced password she is told every time, so that she can count them.
		ctx = route.WithActor(ctx, o.ID)
	}
	origin := s.describeIssuer(issuer)
	for _, notice := range s.noticesOfCode(o) {
		notice.Text.VI, notice.Text.EN = notice.Text.VI+origin.VI, notice.Text.EN+origin.EN
		if err := s.cfg.Notices.Post(ctx, notice); err != nil {
			return err
		}
	}
	return nil
}

// noticesOfCode doesn't tell the leaders which other officer first signs in at a marked machine, because she may have
// come to inquire into one of them. Leaving only that leader out would store whom a complaint is about.
func (s *Service) noticesOfCode(o auth.Officer) []notices.Notice {
	machine, her := s.cfg.Self.Claims.Name, []string{o.ID}
	switch {
	case o.PasswordSet:
		return []notices.Notice{{Officers: her, Leaders: true, Text: node.Textf(
			"Mật khẩu của %[1]s tại %[2]s đã bị thay bằng mã đăng nhập. Nếu không phải %[1]s làm, hãy báo ngay.",
			"A sign-in code replaced the password of %[1]s on %[2]s. If that wasn't %[1]s, report it at once.",
			o.Name, machine)}}
	case s.IsLeader(o.ID):
		return []notices.Notice{{Officers: her, Leaders: true, Text: node.Textf(
			"Tài khoản của %[1]s đã được mở bằng mã đăng nhập tại %[2]s. Nếu không phải %[1]s làm, hãy báo ngay.",
			"A sign-in code opened the account of %[1]s on %[2]s. If that wasn't %[1]s, report it at once.",
			o.Name, machine)}}
	}
	all := []notices.Notice{{Officers: her, Text: node.Textf(
		"Tài khoản của bạn đã được mở bằng mã đăng nhập tại %s. Nếu không phải bạn làm, hãy báo ngay.",
		"A sign-in code opened your account on %s. If that wasn't you, report it at once.", machine)}}
	if s.cfg.IsMarked(s.cfg.Self.Claims.Device) {
		all = append(all, notices.Notice{Leaders: true, Text: node.Textf(
			"Tài khoản của một cán bộ đã được mở bằng mã đăng nhập tại %s.",
			"A sign-in code opened an officer's account on %s.", machine)})
	}
	return all
}

// announceReused reports a sign-in with a password of this machine that is also a shared one. The owner of a PC may
// have learned it, and whoever signs in first chooses its replacement.
func (s *Service) announceReused(o auth.Officer) error {
	text := node.Textf(
		"Tài khoản của %[1]s tại %[2]s đã được mở bằng mật khẩu trùng với mật khẩu chung. "+
			"Nếu không phải %[1]s làm, hãy báo ngay.",
		"The account of %[1]s on %[2]s was opened with a password that is also a shared one. "+
			"If that wasn't %[1]s, report it at once.",
		o.Name, s.cfg.Self.Claims.Name)
	return s.cfg.Notices.Post(context.Background(), notices.Notice{Text: text, Officers: []string{o.ID}, Leaders: true})
}

// checkIssuer refuses the code of an administrator who has left, since she may have kept it for herself. A code from
// another machine doesn't name its issuer, and passes.
func (s *Service) checkIssuer(issuer auth.Issuer) error {
	left, err := s.MakerDisabled(tokens.Token{By: issuer.Name, ByID: issuer.ID})
	if err != nil || !left {
		return err
	}
	return node.Errorf(node.Unauthenticated,
		"Người cấp mã này đã thôi làm việc ở đây, nên mã không dùng được nữa. Hãy xin người quản trị mã mới.",
		"whoever issued this code has left, so it is no longer valid; ask an administrator for a new one")
}

// describeIssuer returns a further sentence about where a code came from, or nothing if that isn't known.
func (s *Service) describeIssuer(issuer auth.Issuer) node.Text {
	if issuer.Name != "" {
		return node.Textf(" Mã do %s cấp.", " The code was issued by %s.", issuer.Name)
	}
	if machine, known := s.cfg.Self.Directory.ByDevice(issuer.Machine); known {
		return node.Textf(" Mã được cấp tại %s.", " The code was issued on %s.", machine.Name)
	}
	return node.Text{}
}

// announceChange reports an administrator who widens her own access, and every change in who is a leader.
func (s *Service) announceChange(ctx context.Context, c officers.Change) error {
	leads := func(o officers.Officer) bool { return notices.Leads(s.cfg.Pack(), o.Roles) && s.Office.Works(o) }
	isOwn := c.By.ID == c.After.ID
	var text node.Text
	switch gained := s.gainedRoles(c); {
	case isOwn && gained.VI != "":
		text = node.Text{
			VI: fmt.Sprintf("%s đã tự cấp cho mình vai trò %s.", c.Before.Name, gained.VI),
			EN: fmt.Sprintf("%s has granted the role %s to their own account.", c.Before.Name, gained.EN),
		}
	case isOwn && c.Before.Name != c.After.Name: // Records that are assigned by name would become hers.
		text = node.Textf("%s đã tự đổi tên mình thành %s.", "%s has renamed their own account to %s.",
			c.Before.Name, c.After.Name)
	case isOwn && c.After.ExceedsLimitsOf(c.Before):
		text = node.Textf("%s đã tự cấp thêm quyền hoặc lĩnh vực cho mình.",
			"%s has granted further rights or fields of work to their own account.", c.Before.Name)
	case leads(c.After) && !leads(c.Before):
		text = node.Textf("%s đã cho %s (%s) quyền xem như lãnh đạo.", "%s has given %s (%s) a leader's access.",
			c.By.Name, c.After.Name, c.After.ID)
	case leads(c.Before) && (!leads(c.After) || c.Before.Left != c.After.Left && c.After.Left != ""):
		text = node.Textf("%s đã chấm dứt quyền xem như lãnh đạo của %s.", "%s has ended the leader's access of %s.",
			c.By.Name, c.Before.Name)
	default:
		return nil
	}
	return s.cfg.Notices.Post(ctx, notices.Notice{Text: text, Officers: []string{c.After.ID}, Leaders: true})
}

// gainedRoles lists the labels of the roles that a change adds.
func (s *Service) gainedRoles(c officers.Change) (labels node.Text) {
	separator := ""
	for _, role := range s.cfg.Pack().Roles {
		if slices.Contains(c.After.Roles, role.ID) && !slices.Contains(c.Before.Roles, role.ID) {
			labels.VI, labels.EN = labels.VI+separator+role.Label.VI, labels.EN+separator+role.Label.EN
			separator = ", "
		}
	}
	return labels
}

// MakerDisabled reports whether the officer who made a token has left. A token from an earlier release has only her
// name. It goes on working until the machine is protected, and then ends if everyone of that name has left.
func (s *Service) MakerDisabled(t tokens.Token) (bool, error) {
	if t.ByID == "" && !s.protected {
		return false, nil
	}
	all, err := s.Office.List()
	makers := slices.DeleteFunc(all, func(o officers.Officer) bool {
		return o.ID != t.ByID && (t.ByID != "" || o.Name != t.By)
	})
	return len(makers) > 0 && !slices.ContainsFunc(makers, s.Office.Works), err
}

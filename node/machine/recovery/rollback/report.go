package rollback

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/records/engine"
)

// RollbackReport says what a person should know about a machine that has gone back in time.
type RollbackReport struct {
	Finding  *node.Text  `json:"finding,omitempty" doc:"To which moment, and why. Absent unless a rollback is open."`
	CameBack []node.Text `json:"came_back,omitempty" doc:"What has come back since, and from whom."`
	Checks   []Check     `json:"checks,omitempty" doc:"What a person must still check."`

	Incomplete bool `json:"incomplete" doc:"Not everybody has been heard from since, so no coverage is complete."`
	MayBeMoved bool `json:"may_be_moved" doc:"The directory may only have been moved, in which case nothing is lost."`

	TemporaryCodes *node.Text `json:"temporary_codes,omitempty" doc:"Why this machine has lost its digit, if it has."`
}

// Report describes the open rollback, if there is one.
func (s *Service) Report(ctx context.Context) (r RollbackReport, err error) {
	if s.cfg.TemporaryCodes != nil {
		if r.TemporaryCodes, err = s.cfg.TemporaryCodes(); err != nil {
			return r, err
		}
	}
	state := s.State()
	if state == nil {
		return r, nil
	}
	r.Finding, r.MayBeMoved, r.Checks = new(state.finding()), state.Cause == Copied, s.usualChecks(state)
	if journal := state.Recovery; journal != nil {
		*r.Finding = node.Textf("%s Các quyết định tới %s đã được lấy lại từ nơi sao lưu; sau lúc đó thì chưa.",
			"%s The decisions up to %s have come back from the backups, but no later ones.",
			*r.Finding, moment(journal.ThroughMS))
	}
	r.CameBack = append(r.CameBack, node.Textf("Số lần lưu của khoảng thời gian đó mà các máy khác đã trả lại: %d.",
		"Saves from that time that other machines have given back: %d.", state.CameBack))
	heard, complete, err := s.heardSince()
	if err != nil {
		return r, err
	}
	if r.Incomplete = !complete; heard != (node.Text{}) {
		r.CameBack = append(r.CameBack, heard)
	}
	for _, source := range append(slices.Clone(s.checks), s.doubledNumbers) {
		checks, err := source(ctx)
		if err != nil {
			return r, err
		}
		r.Checks = append(r.Checks, checks...)
	}
	return r, nil
}

func (s *State) finding() node.Text {
	why := map[Cause]node.Text{
		Restored: {VI: "Nó được khôi phục từ bản sao lưu.", EN: "It was restored from a backup."},
		MemberRecovered: {
			VI: "Nó tiếp tục một mình sau khi mất các máy chủ khác.",
			EN: "It went on alone after the other servers were lost.",
		},
		BackupKnowsMore: {VI: "Nơi sao lưu có bản mới hơn của nó.", EN: "The backup's place has a later state of it."},
		PeerKnowsMore: {
			VI: "Máy khác giữ những việc mà nó đã làm rồi quên, như sau khi đưa lại ảnh đĩa cũ.",
			EN: "Another machine holds what it did and has forgotten, as after an old disk image was put back.",
		},
	}
	if s.Cause == Copied {
		return node.Textf("Dữ liệu của máy này là bản chép. Nếu máy gốc còn chạy sau %s thì việc từ đó có thể bị thiếu.",
			"This machine's data are a copy. If the original still ran after %s, what it did since may be missing.",
			moment(s.ToMS))
	}
	return node.Textf("Dữ liệu của máy này đã lùi về %s. %s", "This machine's data have gone back to %s. %s",
		moment(s.ToMS), why[s.Cause])
}

// heardSince returns who has been in touch since the rollback, and whether that is everybody who is needed.
func (s *Service) heardSince() (heard node.Text, complete bool, err error) {
	if !s.cfg.Server {
		if complete, err = hasCaughtUp(s.cfg.Unfiltered, s.cfg.Scope); complete {
			return node.Textf("Máy đã đồng bộ lại.", "It has synced since."), true, err
		}
		return node.Textf("Từ đó máy chưa đồng bộ với máy nào.", "It hasn't synced with any machine since."), false, err
	}
	total, unheard, err := s.cfg.Offices()
	if err != nil || total == 0 {
		return heard, true, err
	}
	heard = s.cfg.Level.Textf("%d trên %d {xã} đã liên lạc lại.", "%d of %d {communes} have been in touch since.",
		total-len(unheard), total)
	if len(unheard) > 0 {
		const most = 5
		names := strings.Join(unheard[:min(most, len(unheard))], ", ")
		if len(unheard) > most {
			names += ", …"
		}
		heard = node.Textf("%s Còn chờ: %s.", "%s Still to come: %s.", heard, names)
	}
	return heard, len(unheard) == 0, nil
}

// doubledNumbers points to the numbers that an office has given twice, because it had forgotten the first time.
func (s *Service) doubledNumbers(ctx context.Context) ([]Check, error) {
	if s.cfg.Server {
		return nil, nil
	}
	doubled, _, err := s.cfg.Unfiltered.Inbox(ctx, engine.InboxNumber, "", 1)
	if err != nil || len(doubled) == 0 {
		return nil, err
	}
	return []Check{{Page: "/inbox", Text: node.Textf(
		"Có số đã được cấp hai lần. Hãy xem các hồ sơ trùng số.",
		"A number was given twice. Look at the records that share it.")}}, nil
}

// usualChecks returns what no peer gives back.
func (s *Service) usualChecks(state *State) (checks []Check) {
	switch {
	case !s.cfg.Server:
		checks = append(checks, Check{Text: node.Textf(
			"Đối chiếu sổ giấy và phiếu hẹn từ lúc đó: việc chưa kịp sang máy khác phải nhập lại.",
			"Compare the paper registers and slips since then: what hadn't reached another machine must be typed again.")})
	case state.Recovery == nil:
		checks = append(checks, Check{Page: "/settings/acts", Text: node.Textf(
			"Làm lại những quyết định từ lúc đó mà nhật ký quản trị không còn: gửi, thu hồi, cắt máy, khóa cán bộ.",
			"Repeat the decisions since then that the audit log lacks: what was sent, withdrawn, revoked or disabled.")})
	default: // A journal can't show that it ends early.
		checks = append(checks, Check{Page: "/settings/acts", Text: node.Textf(
			"Làm lại những quyết định sau %s, nếu có: gửi, thu hồi, cắt máy, khóa cán bộ.",
			"Repeat any decisions made after %s: what was sent, withdrawn, revoked or disabled.",
			moment(state.Recovery.ThroughMS))})
	}
	if s.cfg.Server {
		checks = append(checks, Check{Page: "/communes", Text: s.cfg.Level.Textf(
			"Nếu còn {xã} chưa kết nối, hãy xem tự tiếp nhận có đang bật không.",
			"If {communes} have yet to join, check that admission is on.")})
	}
	if s.cfg.Server && s.cfg.Level == level.Province {
		checks = append(checks, Check{Text: node.Textf(
			"Kiểm tra việc sáp nhập xã và các dòng tỉnh đã chia cho xã: phần xã chưa nhận có thể đã mất.",
			"Check mergers and the rows that were handed out: what a commune hadn't received may be lost.")})
		checks = append(checks, Check{Text: node.Textf(
			"Có thể thiếu bản phát hành. Hãy chạy lệnh “vungxa update status”, rồi thêm lại bản còn thiếu.",
			"Some releases may be missing. Run “vungxa update status”, and add those again.")})
	}
	return append(checks, Check{Page: "/settings/tokens", Text: node.Textf(
		"Mã truy cập cũ của các chương trình không dùng được nữa. "+
			"Mật khẩu và xác thực hai bước đặt sau lúc đó có thể phải đặt lại.",
		"Programs' earlier tokens are refused. "+
			"Passwords and second factors that were set since then may have to be set again.")})
}

func moment(ms int64) node.Text {
	if ms == 0 {
		return node.Text{VI: "một lúc chưa rõ", EN: "an unknown moment"}
	}
	t := time.UnixMilli(ms).In(deadline.Vietnam)
	return node.Text{VI: t.Format("15:04 02/01/2006"), EN: t.Format("2006-01-02 15:04")}
}

package doctor

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places/level"
	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/feature/officestatus"
	"github.com/vungxa/vungxa/node/machine/backups"
	"github.com/vungxa/vungxa/node/machine/updates"
	"github.com/vungxa/vungxa/node/peers/joining/invitations"
	"github.com/vungxa/vungxa/node/server/province"
	"github.com/vungxa/vungxa/sync/fleet"
)

// This file has the checks that need no network.

const (
	unsentOldAfter = 24 * time.Hour
	loopFailsAfter = 3 // failures in a row
)

// localChecks also completes the facts that can fail to be read.
func (s *Service) localChecks(ctx context.Context, d *Diagnosis) []HealthCheck {
	return slices.Concat(
		s.machineChecks(ctx, d), s.checkUnsent(d), s.countUnsentFiles(d), s.checkWaitingOffices(), s.checkAllowance(),
		s.checkUnheard(d), s.checkMembers(ctx),
	)
}

// machineChecks find every trouble that heartbeats carry. They call no other machine, and read no records.
func (s *Service) machineChecks(ctx context.Context, d *Diagnosis) []HealthCheck {
	return slices.Concat(
		s.checkNode(), s.checkCertificate(d), checkConnections(d), s.checkSoleBackup(), s.checkDisk(d), s.checkStore(),
		s.checkOthers(), s.checkBackup(d), s.checkUpdate(d), s.checkLoops(), s.checkRollback(ctx), s.checkFiles(),
		s.checkFirewall(), s.checkClockAlone(d), s.checkSystemClock(),
	)
}

func (s *Service) checkNode() (checks []HealthCheck) {
	switch s.cfg.State {
	case Locked:
		return []HealthCheck{troubled(trouble.Locked, "Máy đang khóa nên không đồng bộ.",
			"The node is locked, so it doesn't sync.")}
	case Stopped:
		checks = append(checks, declared(trouble.Stopped))
	}
	switch err := s.cfg.Unopened; {
	case node.CodeOf(err) == node.Unauthenticated:
		checks = append(checks, check("store", Note,
			"Kho cần khóa, nên chưa biết việc chưa gửi, sao lưu và máy có bị cắt không.",
			"The store needs its key, so unsent work, backups and a revocation are unknown.").advise(
			"Hãy chạy nút, hoặc thêm --password-stdin hay --key-file.",
			"Start the node, or add --password-stdin or --key-file."))
	case err != nil:
		checks = append(checks, troubled(trouble.Unopened, "%s", "%s", node.Reason(err)))
	}
	return checks
}

// checkCertificate has no date to look at, because certificates don't expire.
func (s *Service) checkCertificate(d *Diagnosis) (checks []HealthCheck) {
	const id = "certificate"
	if d.RevokedMS != 0 {
		return []HealthCheck{troubled(trouble.Revoked,
			"Tỉnh đã cắt máy này lúc %s. Không gì lưu ở đây tới được máy khác nữa.",
			"The province revoked this machine at %s. Nothing that is saved here reaches another one any more.",
			moment(time.UnixMilli(d.RevokedMS)))}
	}
	checks = s.checkIdentity()
	if s.cfg.Stored == nil {
		return checks
	}
	joining, err := s.cfg.Stored.Joining()
	why, waits := joining.Why.Get()
	switch {
	case err != nil:
		return append(checks, unreadable(id, err)...)
	case joining.Offer != "":
		return append(checks, troubled(trouble.Unconfirmed,
			"%s đã chứng nhận, nhưng ở đây chưa ai đồng ý nên chưa gửi gì.",
			"%s has certified this node, but nothing is sent until somebody here agrees.", joining.Offer))
	case joining.SinceMS != nil && waits:
		return append(checks, troubled(trouble.Joining,
			"Đang xin tham gia từ %s. %s", "It has asked to join since %s. %s",
			moment(time.UnixMilli(*joining.SinceMS)), why.Text()))
	case d.Province == "" && !d.IsServer() && !slices.ContainsFunc(d.Peers, PeerStatus.IsServer):
		return append(checks, check(id, Note, "Văn phòng chưa tham gia tỉnh nào, nên không gửi gì lên tỉnh.",
			"The office has joined no province, so nothing is sent to one."))
	}
	if checks != nil {
		return checks
	}
	return append(checks, check(id, OK, "Chứng thư hợp lệ; máy này không biết lệnh cắt nào đối với nó.",
		"The certificate is valid, and this machine knows of no revocation of it."))
}

func (s *Service) checkUnsent(d *Diagnosis) []HealthCheck {
	if s.cfg.Stored == nil || d.IsServer() {
		return nil
	}
	var oldestMS *int64
	var err error
	if d.Unsent, oldestMS, err = s.cfg.Stored.Unsent(); err == nil {
		d.Conflicts, err = s.cfg.Stored.Conflicts()
	}
	if err != nil {
		return unreadable("unsent", err)
	}
	if oldestMS == nil {
		return nil
	}
	d.OldestUnsentMS = *oldestMS
	age := time.Duration(d.NowMS-*oldestMS) * time.Millisecond
	if d.Province == "" || d.RevokedMS != 0 || age < unsentOldAfter {
		return nil
	}
	return []HealthCheck{troubled(trouble.Unsent, "%d việc chưa tới tỉnh, lâu nhất %s.",
		"%d saves haven't reached the province, the oldest for %s.", d.Unsent, span(age))}
}

// checkUnheard warns of colleagues whose work may be missing here. A server names them on its page of communes.
func (s *Service) checkUnheard(d *Diagnosis) []HealthCheck {
	const id = "connection"
	if s.cfg.Stored == nil || s.cfg.Stored.Unheard == nil || d.IsServer() {
		return nil
	}
	names, err := s.cfg.Stored.Unheard()
	if err != nil {
		return unreadable(id, err)
	}
	if len(names) == 0 {
		return nil
	}
	return []HealthCheck{troubled(trouble.Unheard, "Có %d máy vắng tin lâu hơn thường lệ: %s.",
		"Machines that have been unheard for longer than usual (%d): %s.", len(names), someOf(names))}
}

// checkWaitingOffices warns of offices that can send nothing until an administrator certifies them.
func (s *Service) checkWaitingOffices() []HealthCheck {
	const id = "certificate"
	if s.cfg.Live == nil || s.cfg.Live.Communes == nil {
		return nil
	}
	all, err := s.cfg.Live.Communes()
	if err != nil {
		return unreadable(id, err)
	}
	waiting := slices.DeleteFunc(all.Communes, func(c province.ProvinceCommune) bool {
		return invitations.State(c.State) != invitations.Waits
	})
	if len(waiting) == 0 {
		return nil
	}
	fill := level.Of(s.cfg.Self.Config.Province.Code).Fill
	advice := trouble.Of(trouble.Uncertified).Advice
	return []HealthCheck{troubled(trouble.Uncertified, fill("%d {văn phòng} đang chờ chứng nhận."),
		fill("{Offices} that wait to be certified: %d."), len(waiting)).advise(fill(advice.VI), fill(advice.EN))}
}

func (s *Service) checkMembers(ctx context.Context) (checks []HealthCheck) {
	const id = "members"
	if s.cfg.Live == nil || s.cfg.Live.Members == nil {
		return nil
	}
	all, err := s.cfg.Live.Members(ctx)
	if err != nil {
		return unreadable(id, err)
	}
	switch all.State {
	case "alone":
	case "whole":
		checks = append(checks, check(id, OK, "Cả %d máy chủ đều làm việc.",
			"All %d servers are at work.", len(all.Members)))
	case "changing":
		checks = append(checks, check(id, Note, "Một máy chủ đang được thêm hoặc bỏ.",
			"A server is being added or removed.").adviseAs(trouble.Of(trouble.Member)))
	case "short":
		checks = append(checks, declared(trouble.Member))
	case "full":
		checks = append(checks, declared(trouble.MemberFull))
	case "removed":
		return []HealthCheck{declared(trouble.Removed)}
	default:
		checks = append(checks, declared(trouble.Majority))
	}
	if _, silent := all.Centre.Get(); silent {
		checks = append(checks, declared(trouble.Centre))
	}
	return checks
}

// checkSoleBackup warns a cluster that would survive the loss of a member, but would make no backups afterwards.
func (s *Service) checkSoleBackup() []HealthCheck {
	if s.cfg.Live == nil || s.cfg.Live.OtherMembers == nil {
		return nil
	}
	others := s.cfg.Live.OtherMembers()
	if len(others) == 0 {
		return nil
	}
	var names []string
	for _, member := range append(others, s.cfg.Self.Claims) {
		if backedUp, err := s.cfg.Live.IsBackedUp(member.Device); err != nil {
			return unreadable("backup", err)
		} else if backedUp {
			names = append(names, member.Name)
		}
	}
	if len(names) != 1 {
		return nil
	}
	return []HealthCheck{troubled(trouble.SoleBackup, "Chỉ %s có sao lưu. Mất máy đó là không còn máy chủ nào sao lưu.",
		"Only %s makes backups. If it is lost, no server makes any.", names[0])}
}

func (s *Service) checkDisk(d *Diagnosis) []HealthCheck {
	room, err := s.cfg.Room()
	if err != nil {
		return unreadable("disk", err)
	}
	d.DiskFree, d.DiskTotal = room.Free, room.Total
	used := 100 - min(100, room.Free*100/max(room.Total, 1))
	// Package fleet has the bound, since it also judges the heartbeats of older programs.
	_, nearlyFull := fleet.Troubles{}.Then(fleet.Heard{Beat: fleet.Beat{Full: used}})[fleet.TroubleDisk]
	switch {
	case room.TooLow():
		return []HealthCheck{declared(trouble.DiskFull)}
	case nearlyFull:
		return []HealthCheck{troubled(trouble.Disk, "Ổ đĩa đã dùng %d %%.", "The disk is %d %% full.", used)}
	}
	return []HealthCheck{check("disk", OK, "Ổ đĩa đã dùng %d %%.", "The disk is %d %% full.", used)}
}

func (s *Service) checkStore() (checks []HealthCheck) {
	if s.cfg.Stored == nil {
		return nil
	}
	if damage := s.cfg.Stored.Damage(); damage.Count > 0 {
		checks = append(checks, troubled(trouble.Damage, "Kho dữ liệu có %d chỗ hỏng.",
			"Damaged places in the store: %d.", damage.Count))
	}
	if s.cfg.Stored.RecoversOften == nil {
		return checks
	}
	if often, err := s.cfg.Stored.RecoversOften(); err != nil {
		checks = append(checks, unreadable("store", err)...)
	} else if often {
		checks = append(checks, declared(trouble.Recoveries))
	}
	return checks
}

// checkJournal warns if a running server's decisions don't reach its backups.
func (s *Service) checkJournal(d *Diagnosis, destinations int) []HealthCheck {
	if s.cfg.Live == nil || s.cfg.Live.Journal == nil {
		return nil
	}
	switch state := s.cfg.Live.Journal(); {
	case destinations == 0:
		// A backup by hand would otherwise make all seem well.
		if s.isRecent(time.UnixMilli(d.BackupMS)) && !s.isRecent(s.cfg.Live.ColleaguesBackup()) {
			return []HealthCheck{declared(trouble.Journal)}
		}
	case state.Problem != nil:
		return []HealthCheck{troubled(trouble.Journal, "Không chép được các quyết định vào bản sao lưu: %s",
			"Decisions can't be copied to the backups: %s", *state.Problem)}
	case !state.BehindSince.IsZero():
		return []HealthCheck{troubled(trouble.Journal,
			"Các quyết định từ %s chưa được chép vào bản sao lưu, nên khôi phục lúc này sẽ làm mất chúng.",
			"Decisions since %s aren't in the backups, so a restore would lose them.", moment(state.BehindSince))}
	}
	return nil
}

func (s *Service) isRecent(backup time.Time) bool {
	return s.cfg.Now().Sub(backup) < officestatus.BackupOldAfter
}

func (s *Service) checkBackup(d *Diagnosis) (checks []HealthCheck) {
	const id = "backup"
	if s.cfg.Stored == nil {
		return nil
	}
	daily, err := s.cfg.Stored.Daily()
	if err != nil {
		return unreadable(id, err)
	}
	connected := slices.ContainsFunc(daily.Destinations,
		func(to backups.BackupDestination) bool { return to.Connected })
	var writing bool
	for _, to := range daily.Destinations {
		writing = writing || to.Running
		switch {
		case to.Problem == nil:
		case to.Connected && !to.Foreseen:
			checks = append(checks, troubled(trouble.BackupFailed, "Lần tự sao lưu gần nhất không thành công: %s",
				"The latest daily backup has failed: %s", *to.Problem))
		case connected && !to.Connected: // Of drives that take turns, one is enough.
			checks = append(checks, check(id, Note, "Một ổ sao lưu khác đã gặp lỗi: %s",
				"Another drive for backups has had a problem: %s", *to.Problem))
		default:
			checks = append(checks, troubled(trouble.Drive, "Lúc này không tự sao lưu được: %s",
				"No daily backup can be made just now: %s", *to.Problem))
		}
	}
	checks = append(checks, s.checkJournal(d, len(daily.Destinations))...)
	own := time.UnixMilli(d.BackupMS)
	found := troubled(trouble.Backup, "Bản sao lưu mới nhất đã cũ: %s.", "The newest backup is old: %s.", moment(own))
	switch {
	case s.isRecent(own):
		return append(checks, check(id, OK, "Đã sao lưu lúc %s.", "It was backed up at %s.", moment(own)))
	case len(daily.Destinations) == 0 && s.cfg.Live != nil && s.isRecent(s.cfg.Live.ColleaguesBackup()):
		return append(checks, check(id, OK, "Một máy khác có cùng hồ sơ đã sao lưu gần đây.",
			"Another machine with the same records was backed up recently."))
	case writing:
		return append(checks, check(id, Note, "Đang sao lưu.", "A backup is being made."))
	case d.BackupMS == 0:
		found = troubled(trouble.NoBackup, "Chưa sao lưu lần nào.", "A backup has never been made.")
	}
	if connected {
		return append(checks, found.advise(
			"Ổ sao lưu đang cắm. Khi nút chạy, nó tự sao lưu trong vài phút; hãy xem ở Cài đặt › Sao lưu.",
			"The drive is connected. A running node backs up within minutes; see Settings › Backup."))
	}
	if len(daily.Destinations) > 0 {
		found.Code = string(trouble.Drive)
		return append(checks, found.adviseAs(trouble.Of(trouble.Drive)))
	}
	return append(checks, found)
}

func (s *Service) checkUpdate(d *Diagnosis) []HealthCheck {
	if s.cfg.Live == nil {
		return nil
	}
	standing, err := s.cfg.Live.Update()
	if err != nil {
		return unreadable("update", err)
	}
	i := slices.IndexFunc(standing.Machines, func(r updates.Report) bool { return r.Device == d.Device })
	if i < 0 || standing.Withdrawn || standing.Offered == standing.Running {
		return nil
	}
	found := check("update", Note, "Phiên bản %s chưa được cài.", "Version %s isn't installed yet.", standing.Offered)
	if standing.Machines[i].State == updates.Failed {
		found = troubled(trouble.Update, "Không cài được phiên bản %s.",
			"Version %s can't be installed.", constant(standing.Offered))
	}
	return []HealthCheck{found.adviseAs(trouble.Of(trouble.Update))}
}

func (s *Service) checkLoops() (checks []HealthCheck) {
	if s.cfg.Live == nil {
		return nil
	}
	loops := s.cfg.Live.Loops()
	checks, explained := s.checkOutages()
	for _, l := range loops {
		if l.Failures == 0 || slices.Contains(explained, l.Name) {
			continue
		}
		code := trouble.TaskRetried
		if l.Failures >= loopFailsAfter {
			code = trouble.Task
		}
		checks = append(checks, troubled(code, "Tác vụ tự động %s đã lỗi %d lần liền, và đang được thử lại.",
			"The background task %s has failed %d times in a row, and is being retried.", constant(l.Name), l.Failures).
			because(l.LastError))
	}
	if checks == nil {
		return []HealthCheck{check("loops", OK, "Cả %d tác vụ tự động đều không bị lỗi.",
			"None of the %d background tasks is failing.", len(loops))}
	}
	return checks
}

// someOf joins a few names, so that a finding about many machines stays one line.
func someOf(names []string) node.Text {
	const most = 5
	slices.Sort(names)
	if len(names) <= most {
		return node.Textf("%s", "%s", strings.Join(names, "; "))
	}
	return node.Textf("%s và %d máy khác", "%s and %d more", strings.Join(names[:most], "; "), len(names)-most)
}

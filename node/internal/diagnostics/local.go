package diagnostics

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/internal/base/level"
	"github.com/vungxa/vungxa/node/internal/base/officestatus"
	"github.com/vungxa/vungxa/node/internal/feature/payload"
	"github.com/vungxa/vungxa/node/internal/machine/backups"
	"github.com/vungxa/vungxa/node/province"
	"github.com/vungxa/vungxa/node/updates"
)

// This file has the checks that need no network.

const (
	diskWarnPercent = 90 // as for the province's list of machines that need attention
	unsentOldAfter  = 24 * time.Hour
	loopFailsAfter  = 3 // failures in a row
)

// localChecks also completes the facts that can fail to be read.
func (s *Service) localChecks(ctx context.Context, d *Diagnosis) []HealthCheck {
	return slices.Concat(
		s.checkNode(), s.checkCertificate(d), checkConnections(d), s.checkUnsent(d), s.checkMembers(ctx),
		s.checkWaitingOffices(), s.checkDisk(d), s.checkStore(), s.checkBackup(d), s.checkUpdate(d), s.checkLoops(),
		s.checkRollback(ctx), s.checkFiles(d), s.checkAllowance(), s.checkUnheard(d),
	)
}

func (s *Service) checkNode() (checks []HealthCheck) {
	switch s.cfg.State {
	case Locked:
		return []HealthCheck{check("node", Failed, "Máy đang khóa nên không đồng bộ.",
			"The node is locked, so it doesn't sync.").advise(
			"Hãy mở trang của nó và gõ mật khẩu của một cán bộ.", "Open its page and type an officer's password.")}
	case Stopped:
		checks = append(checks, check("node", Failed, "Nút không chạy nên không đồng bộ.",
			"The node isn't running, so it doesn't sync.").advise(
			"Hãy mở cửa sổ Vùng Xa, khởi động dịch vụ của nó, hoặc dùng vungxa run.",
			"Open the Vùng Xa window, start its service, or use vungxa run."))
	}
	switch err := s.cfg.Unopened; {
	case node.CodeOf(err) == node.Unauthenticated:
		checks = append(checks, check("store", Note,
			"Kho cần khóa, nên chưa biết việc chưa gửi, sao lưu và máy có bị cắt không.",
			"The store needs its key, so unsent work, backups and a revocation are unknown.").advise(
			"Hãy chạy nút, hoặc thêm --password-stdin hay --key-file.",
			"Start the node, or add --password-stdin or --key-file."))
	case err != nil:
		checks = append(checks, check("store", Failed, "%s", "%s", node.Reason(err)))
	}
	return checks
}

// checkCertificate has no date to look at, because certificates don't expire.
func (s *Service) checkCertificate(d *Diagnosis) (checks []HealthCheck) {
	const id = "certificate"
	if d.RevokedMS != 0 {
		return []HealthCheck{check(id, Failed,
			"Tỉnh đã cắt máy này lúc %s. Không gì lưu ở đây tới được máy khác nữa.",
			"The province revoked this machine at %s. Nothing that is saved here reaches another one any more.",
			moment(time.UnixMilli(d.RevokedMS))).advise(
			"Hãy lấy việc chưa gửi ra bằng vungxa rescue, rồi nhờ quản trị viên thay máy. "+
				"Khôi phục bản sao lưu không giúp được.",
			"Take the unsent work out with vungxa rescue, and have the administrator replace the machine. "+
				"Restoring a backup doesn't help.")}
	}
	for _, file := range slices.Concat(s.cfg.Self.Bad, s.cfg.Self.Lacking) {
		checks = append(checks, check(id, Failed, "Tệp %s bị mất hoặc hỏng.", "The file %s is missing or damaged.",
			file.Name).advise("Hãy dừng chương trình và chạy vungxa repair --from BẢN_SAO_LƯU.",
			"Stop the program, and run vungxa repair --from BACKUP."))
	}
	if s.cfg.Stored == nil {
		return checks
	}
	joining, err := s.cfg.Stored.Joining()
	why, waits := joining.Why.Get()
	switch {
	case err != nil:
		return append(checks, unreadable(id, err)...)
	case joining.Offer != "":
		return append(checks, check(id, Failed, "%s đã chứng nhận, nhưng ở đây chưa ai đồng ý nên chưa gửi gì.",
			"%s has certified this node, but nothing is sent until somebody here agrees.", joining.Offer).advise(
			"Hãy đồng ý trong Cài đặt, hoặc bằng vungxa join.", "Agree in the settings, or with vungxa join."))
	case joining.SinceMS != nil && waits:
		return append(checks, check(id, Warning, "Đang xin tham gia từ %s. %s", "It has asked to join since %s. %s",
			moment(time.UnixMilli(*joining.SinceMS)), why.Text()))
	case d.Province == "" && !d.IsServer() && !slices.ContainsFunc(d.Peers, PeerStatus.IsServer):
		return append(checks, check(id, Note, "Văn phòng chưa tham gia tỉnh nào, nên không gửi gì lên tỉnh.",
			"The office has joined no province, so nothing is sent to one."))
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
	return []HealthCheck{check("unsent", Warning, "%d việc chưa tới tỉnh, lâu nhất %s.",
		"%d saves haven't reached the province, the oldest for %s.", d.Unsent, span(age)).advise(
		"Nếu chưa có mạng, hãy mang bằng USB.", "Until there is a connection, carry them on a USB drive.")}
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
	return []HealthCheck{check(id, Warning, "Có %d máy vắng tin lâu hơn thường lệ: %s.",
		"Machines that have been unheard for longer than usual (%d): %s.", len(names), someOf(names)).advise(
		"Hãy bật máy đó trong mạng của văn phòng. Nếu là máy dự phòng, hãy đánh dấu ở Cài đặt › Các máy.",
		"Switch each on in the office's network. If it is a spare, mark it under Settings › Machines.")}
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
	waiting := slices.DeleteFunc(all.Communes, func(c payload.ProvinceCommune) bool {
		return province.State(c.State) != province.Waits
	})
	if len(waiting) == 0 {
		return nil
	}
	fill := level.Of(s.cfg.Self.Config.Province.Code).Fill
	return []HealthCheck{check(id, Warning, fill("%d {văn phòng} đang chờ chứng nhận."),
		fill("{Offices} that wait to be certified: %d."), len(waiting)).advise(
		fill("Xem bằng vungxa {province} list, rồi chứng nhận bằng vungxa {province} certify."),
		fill("See them with vungxa {province} list, and certify them with vungxa {province} certify."))}
}

func (s *Service) checkMembers(ctx context.Context) []HealthCheck {
	const id = "members"
	if s.cfg.Live == nil || s.cfg.Live.Members == nil {
		return nil
	}
	all, err := s.cfg.Live.Members(ctx)
	if err != nil {
		return unreadable(id, err)
	}
	var found HealthCheck
	switch all.State {
	case "alone":
		return nil
	case "whole":
		return []HealthCheck{check(id, OK, "Cả %d máy chủ đều làm việc.",
			"All %d servers are at work.", len(all.Members))}
	case "changing":
		found = check(id, Note, "Một máy chủ đang được thêm hoặc bỏ.", "A server is being added or removed.")
	case "short":
		found = check(id, Warning, "Có máy chủ không làm việc.", "One of the servers isn't at work.")
	case "full":
		return []HealthCheck{check(id, Failed, "Ổ đĩa của máy chủ đã đầy, nên không nhận gì từ các nơi gửi lên.",
			"A server's disk is full, so nothing that is sent here is taken.").advise(
			"Hãy xóa bớt tệp khác hoặc tăng dung lượng ổ.", "Remove other files, or enlarge the disk.")}
	case "removed":
		found = check(id, Failed, "Máy này không còn là máy chủ của tỉnh.", "This machine is no member any more.")
	default:
		found = check(id, Failed, "Máy này không thấy đa số máy chủ, nên không nhận gì.",
			"This machine reaches no majority of the servers, so it takes nothing.")
	}
	return []HealthCheck{found.advise("Lệnh vungxa province member status cho biết cần làm gì.",
		"vungxa province member status says what to do.")}
}

func (s *Service) checkDisk(d *Diagnosis) []HealthCheck {
	room, err := s.cfg.Room()
	if err != nil {
		return unreadable("disk", err)
	}
	d.DiskFree, d.DiskTotal = room.Free, room.Total
	used := 100 - min(100, room.Free*100/max(room.Total, 1))
	var found HealthCheck
	switch {
	case room.TooLow():
		found = check("disk", Failed, "Ổ đĩa đầy, nên không lưu được gì.", "The disk is full, so nothing can be saved.")
	case used >= diskWarnPercent:
		found = check("disk", Warning, "Ổ đĩa đã dùng %d %%.", "The disk is %d %% full.", used)
	default:
		return []HealthCheck{check("disk", OK, "Ổ đĩa đã dùng %d %%.", "The disk is %d %% full.", used)}
	}
	return []HealthCheck{found.advise("Hãy xóa bớt tệp khác trên ổ đó, nhưng đừng xóa gì trong thư mục dữ liệu.",
		"Remove other files from that disk, but nothing in the data directory.")}
}

func (s *Service) checkStore() []HealthCheck {
	if s.cfg.Stored == nil {
		return nil
	}
	if damage := s.cfg.Stored.Damage(); damage.Count > 0 {
		return []HealthCheck{check("store", Failed, "Kho dữ liệu có %d chỗ hỏng.", "The store is damaged in %d places.",
			damage.Count).advise("Lệnh vungxa verify cho biết chỗ hỏng, và vungxa repair dựng lại kho.",
			"vungxa verify shows where, and vungxa repair rebuilds the store.")}
	}
	return nil
}

// checkJournal warns if a running server's decisions don't reach its backups.
func (s *Service) checkJournal(destinations int) []HealthCheck {
	const id = "backup"
	if s.cfg.Live == nil || s.cfg.Live.Journal == nil || destinations == 0 {
		return nil
	}
	switch state := s.cfg.Live.Journal(); {
	case state.Problem != nil:
		return []HealthCheck{check(id, Warning, "Không chép được các quyết định vào bản sao lưu: %s",
			"Decisions can't be copied to the backups: %s", *state.Problem)}
	case !state.BehindSince.IsZero():
		return []HealthCheck{check(id, Warning,
			"Các quyết định từ %s chưa được chép vào bản sao lưu, nên khôi phục lúc này sẽ làm mất chúng.",
			"Decisions since %s aren't in the backups, so a restore would lose them.", moment(state.BehindSince)).advise(
			"Hãy cắm lại ổ sao lưu, rồi xem ở Cài đặt › Sao lưu.",
			"Connect the drive for backups again, and see Settings › Backup.")}
	}
	return nil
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
	for _, to := range daily.Destinations {
		if to.Problem != nil && !to.Connected {
			checks = append(checks, check(id, Warning, "Lúc này không tự sao lưu được: %s",
				"No daily backup can be made just now: %s", *to.Problem))
		} else if to.Problem != nil {
			checks = append(checks, check(id, Warning, "Lần tự sao lưu gần nhất không thành: %s",
				"The latest daily backup has failed: %s", *to.Problem))
		}
	}
	checks = append(checks, s.checkJournal(len(daily.Destinations))...)
	isRecent := func(made time.Time) bool { return s.cfg.Now().Sub(made) < officestatus.BackupOldAfter }
	own := time.UnixMilli(d.BackupMS)
	found := check(id, Warning, "Bản sao lưu mới nhất đã cũ: %s.", "The newest backup is old: %s.", moment(own))
	switch {
	case isRecent(own):
		return append(checks, check(id, OK, "Đã sao lưu lúc %s.", "It was backed up at %s.", moment(own)))
	case len(daily.Destinations) == 0 && s.cfg.Live != nil && isRecent(s.cfg.Live.ColleaguesBackup()):
		return append(checks, check(id, OK, "Một máy khác có cùng hồ sơ đã sao lưu gần đây.",
			"Another machine with the same records was backed up recently."))
	case d.BackupMS == 0:
		found = check(id, Warning, "Máy này chưa sao lưu lần nào.", "This machine has never been backed up.")
	}
	if slices.ContainsFunc(daily.Destinations, func(to backups.BackupDestination) bool { return to.Connected }) {
		return append(checks, found.advise(
			"Ổ sao lưu đang cắm. Khi nút chạy, nó tự sao lưu trong vài phút; hãy xem ở Cài đặt › Sao lưu.",
			"The drive is connected. A running node backs up within minutes; see Settings › Backup."))
	}
	if len(daily.Destinations) > 0 {
		return append(checks, found.advise("Hãy cắm lại ổ sao lưu.", "Connect the drive for backups again."))
	}
	return append(checks, found.advise("Hãy bật tự sao lưu hằng ngày ở Cài đặt › Sao lưu.",
		"Set up daily backups under Settings › Backup."))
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
		found = check("update", Warning, "Không cài được phiên bản %s.",
			"Version %s can't be installed.", constant(standing.Offered))
	}
	return []HealthCheck{found.advise("Lệnh vungxa update status cho biết lý do.", "vungxa update status says why.")}
}

func (s *Service) checkLoops() (checks []HealthCheck) {
	if s.cfg.Live == nil {
		return nil
	}
	loops := s.cfg.Live.Loops()
	for _, l := range loops {
		if l.Failures == 0 {
			continue
		}
		result := Warning
		if l.Failures >= loopFailsAfter {
			result = Failed
		}
		checks = append(checks, check("loops", result, "Việc nền %s đã lỗi %d lần liền, và đang được thử lại.",
			"The background task %s has failed %d times in a row, and is being retried.", constant(l.Name), l.Failures).
			because(l.LastError).advise("Nếu kéo dài, hãy khởi động lại nút và gửi nhật ký cho người hỗ trợ.",
			"If that lasts, restart the node, and send its log to whoever supports it."))
	}
	if checks == nil {
		return []HealthCheck{check("loops", OK, "Không việc nào trong %d việc nền bị lỗi.",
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

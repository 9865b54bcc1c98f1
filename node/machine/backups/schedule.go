package backups

import (
	"context"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/vungxa/vungxa/internal/agekey"
	"github.com/vungxa/vungxa/internal/drivefs"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/machine/keys/boxkey"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/storage/backup"
	"github.com/vungxa/vungxa/node/storage/store"
)

const (
	scheduleName    = "schedule" // of the local item
	dailyFolder     = backup.DailyFolder
	defaultKeep     = 30
	maxDestinations = 5
)

// schedule is the stored setting.
type schedule struct {
	Destinations []destination `json:"destinations"`
	Recipients   []string      `json:"recipients"` // the public halves of the recovery keys
	Keep         int           `json:"keep"`       // backups on each destination
}

// destination is a disk or a USB drive. It is recognised by a marker file, and not by its path: a drive's letter
// changes, and a mount point without its disk is a directory of the system's own disk.
type destination struct {
	ID     string `json:"id"`
	Path   string `json:"path"`              // where it was last seen
	Folder string `json:"folder,omitempty"`  // the name of the set that holds the last good backup
	Number uint64 `json:"number,omitempty"`  // that backup's number
	GoodMS int64  `json:"good_ms,omitempty"` // and its time
	Keys   string `json:"keys,omitempty"`    // and the stamp of the key file that it was made with
	// Extra has the numbers of the backups that a change of keys has added to their day's. They don't count in Keep.
	Extra []uint64 `json:"extra,omitempty"`
	// Gone says that the last good backup was deleted. GoodMS stays, or the drive would seem to be ahead of the store.
	Gone bool `json:"gone,omitempty"`
}

// heldMS returns the time of the last good backup, or 0 if there is none or it has gone.
func (d destination) heldMS() int64 {
	if d.Gone {
		return 0
	}
	return d.GoodMS
}

func (d destination) marker(root string) string { return filepath.Join(root, dailyFolder, d.ID+".txt") }

func (d destination) isAt(root string) bool {
	if drivefs.Place(filepath.Join(root, dailyFolder)).Stalled() { // The system may still have the marker in its cache.
		return false
	}
	_, err := drivefs.Place(root).Stat(d.marker(root))
	return err == nil
}

// SchedulerConfig is what daily backups need.
type SchedulerConfig struct {
	Service
	Zone *time.Location // in which days are counted
	// Announce tells the leaders that an officer adds a destination on the page. It may be nil.
	Announce func(ctx context.Context, officer string) error
	// SameDisk reports whether two paths lie on one physical disk.
	SameDisk func(a, b string) bool
	// Colleagues returns when another machine with the same records was last backed up, or the zero time.
	Colleagues func() time.Time
	// KnowsMore, unless nil, gets the time of a backup on a destination that the store has forgotten.
	KnowsMore func(madeMS int64) error
	// Journal returns the state of the journal of decisions. It is nil except on a running server.
	Journal func() JournalState
	// Audit records a change of the setting in the audit log.
	Audit func(ctx context.Context, by, about string) error
}

// Scheduler makes a backup every day on each destination that is connected.
type Scheduler struct {
	cfg        SchedulerConfig
	wake       loop.Signal
	make       func(context.Context, recovery.BackupOrder) (recovery.BackupReport, error)
	obstacleAt func(dir string) *node.Text

	working sync.Mutex // held during a pass

	mu        sync.Mutex            // guards changes of the stored schedule, and what follows
	running   string                // the destination that is being written
	attempts  map[string]attempt    // the latest since the program started, by destination
	obstacles map[string]*node.Text // why each destination couldn't be written when it was last connected
}

type attempt struct {
	at        time.Time
	err       error
	written   bool   // The backup was read back, so another one today would be no better.
	postponed bool   // the old backups are still to be removed
	keys      string // the stamp of the key file when it began
	// awaitsFiles has the backup repeated when the attachments that it lacked are back.
	awaitsFiles bool
}

// NewScheduler returns a Scheduler that does nothing until its loop runs.
func NewScheduler(cfg SchedulerConfig) *Scheduler {
	return &Scheduler{
		cfg: cfg, wake: loop.NewSignal(), make: cfg.Make, obstacleAt: obstacleAt,
		attempts: map[string]attempt{}, obstacles: map[string]*node.Text{},
	}
}

// Part returns what daily backups add to a node. The first pass waits, so that it doesn't slow down a PC's start. A
// server doesn't wait, because after a restore it has no journal until it has made a backup. Nor does a machine
// that has no backup at all, such as one that the wizard has just founded.
func (s *Scheduler) Part() part.Part {
	delay := 2 * time.Minute
	if _, hasOne := s.cfg.LastTime(); !hasOne || s.cfg.Journal != nil {
		delay = 0
	}
	return part.Part{
		Name: "daily backups",
		Jobs: []part.Job{part.NewJob(JobDaily, s.Configure), part.NewJob(JobStopDaily, s.Configure)},
		Loops: []loop.Loop{
			{Name: "backups.daily", Delay: delay, Every: time.Minute, Wake: s.wake, Run: s.RunDue},
			{Name: "backups.compare", Run: s.compareAll},
		},
	}
}

func (s *Scheduler) load() (plan schedule, err error) {
	plan.Keep = defaultKeep
	err = s.cfg.read(scheduleName, &plan)
	return plan, err
}

// IsSetUp reports whether daily backups have a destination. It touches no drive, which might not answer.
func (s *Scheduler) IsSetUp() (bool, error) {
	plan, err := s.load()
	return len(plan.Destinations) > 0, err
}

func (s *Scheduler) edit(change func(*schedule) error) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	plan, err := s.load()
	if err != nil {
		return err
	}
	if err := change(&plan); err != nil {
		return err
	}
	b, err := json.Marshal(plan)
	if err != nil {
		return err
	}
	return s.cfg.Node.Store.Update(func(tx *store.Tx) error { return tx.PutLocal(itemKind, scheduleName, b) })
}

// locate returns where a destination is connected now.
func (s *Scheduler) locate(d destination) (root string, connected bool) {
	if d.isAt(d.Path) {
		return d.Path, true
	}
	for _, drive := range s.cfg.Drives() {
		if d.isAt(drive.Path) {
			return drive.Path, true
		}
	}
	return "", false
}

// add makes a directory a destination, unless it is one already, and returns it.
func (s *Scheduler) add(plan *schedule, path string) (destination, error) {
	if err := s.checkPlace(path); err != nil {
		return destination{}, err
	}
	if i := slices.IndexFunc(plan.Destinations, func(d destination) bool { return d.isAt(path) }); i >= 0 {
		return plan.Destinations[i], nil
	}
	if len(plan.Destinations) >= maxDestinations {
		return destination{}, node.Errorf(node.TooLarge, "Đã có %d nơi sao lưu. Hãy bỏ bớt một nơi trước.",
			"there are %d destinations already; remove one first", maxDestinations)
	}
	id := make([]byte, 8)
	if _, err := io.ReadFull(s.cfg.Node.Rand, id); err != nil {
		return destination{}, err
	}
	d := destination{ID: hex.EncodeToString(id), Path: filepath.Clean(path)}
	err := drivefs.Place(path).MakeDir(filepath.Join(path, dailyFolder))
	if err == nil {
		err = drivefs.Place(path).WriteFile(d.marker(path), []byte("Vùng Xa tự sao lưu vào ổ này. Đừng xóa tệp này.\n"+
			"Vùng Xa makes daily backups on this drive. Do not delete this file.\n"))
	}
	if err != nil {
		return d, node.Errorf(node.Unavailable, "Không ghi được vào %s. Hãy xem ổ có bị khóa ghi hoặc đã đầy không: %w",
			"%s can't be written; see whether the drive is read-only or full: %w", path, err)
	}
	plan.Destinations = append(plan.Destinations, d)
	return d, nil
}

// checkPlace lets a full drive pass, since it may be a destination whose older backups can make room.
func (s *Scheduler) checkPlace(path string) error {
	return checkLocation(s.cfg.Node.Dir, path, s.cfg.SameDisk)
}

// CheckPlace returns an error if path is no place for the first daily backup of the node in dir. It writes nothing.
func CheckPlace(dir, path string, sameDisk func(a, b string) bool) error {
	return checkNewPlace(dir, path, sameDisk, obstacleAt)
}

func checkNewPlace(dir, path string, sameDisk func(a, b string) bool, ask func(string) *node.Text) error {
	if err := checkLocation(dir, path, sameDisk); err != nil {
		return err
	}
	obstacle, err := inspect(path, ask)
	if obstacle != nil {
		return node.Errorf(node.Unavailable, "%s Hãy chọn ổ khác.", "%s Choose another one.", *obstacle)
	}
	return err
}

func checkLocation(dir, path string, sameDisk func(a, b string) bool) error {
	if _, err := recovery.BackupPlace(dir, path); err != nil {
		return err
	}
	if info, err := drivefs.Place(path).Stat(path); err != nil || !info.IsDir() {
		return node.Errorf(node.NotFound, "Không có thư mục %s. Hãy cắm ổ đĩa, hoặc tạo thư mục này trước.",
			"there is no directory %s; connect the disk, or make the directory first", path)
	}
	if sameDisk(nearestExisting(dir), path) {
		return node.Errorf(node.Invalid,
			"%s nằm cùng ổ đĩa với dữ liệu, nên ổ hỏng thì mất cả hai. Hãy chọn một USB hoặc ổ đĩa khác.",
			"%s is on the same disk as the data, and would be lost with it; choose a USB drive or another disk", path)
	}
	return boxkey.At(dir).CheckBackupPlace(path)
}

// remove forgets the destinations that match. Their backups stay where they are.
func (s *Scheduler) remove(matches func(destination) bool) (path string, err error) {
	err = s.edit(func(plan *schedule) error {
		i := slices.IndexFunc(plan.Destinations, matches)
		if i < 0 {
			return node.Errorf(node.NotFound, "Máy này không tự sao lưu vào nơi đó.",
				"this machine makes no daily backups there")
		}
		path = plan.Destinations[i].Path
		plan.Destinations = slices.DeleteFunc(plan.Destinations, matches)
		return nil
	})
	return path, err
}

// The jobs that take a [DailyRequest]. They are two, so that the logs don't show a stop as a backup.
const JobDaily, JobStopDaily = "backup-daily", "backup-stop-daily"

// DailyRequest is what `vungxa backup --daily` and `--stop-daily` ask for.
type DailyRequest struct {
	To         string   `json:"to"`
	Recipients []string `json:"recipients"`
	Keep       int      `json:"keep"` // 0 leaves it as it is
	Stop       bool     `json:"stop"`
}

// Configure adds a destination and makes its first backup, or removes one.
func (s *Scheduler) Configure(ctx context.Context, request DailyRequest) (recovery.BackupReport, error) {
	if request.Stop {
		_, err := s.remove(func(d destination) bool { return d.Path == request.To || d.isAt(request.To) })
		return recovery.BackupReport{}, err
	}
	var added destination
	err := s.edit(func(plan *schedule) (err error) {
		if err := plan.addRecipients(request.Recipients); err != nil {
			return err
		}
		if len(plan.Recipients) == 0 && !s.cfg.sheetOpens() {
			return node.Errorf(node.Invalid,
				"Sao lưu hằng ngày cần một khóa khôi phục. Hãy thêm --new-recovery TỆP hoặc --recipient.",
				"daily backups need a recovery key; add --new-recovery FILE or --recipient")
		}
		if request.Keep > 0 {
			plan.Keep = request.Keep
		}
		added, err = s.add(plan, request.To)
		return err
	})
	if err != nil {
		return recovery.BackupReport{}, err
	}
	s.working.Lock()
	defer s.working.Unlock()
	return s.backUp(ctx, added, request.To)
}

func (plan *schedule) addRecipients(recipients []string) error {
	for _, recipient := range recipients {
		if _, err := agekey.ParseRecipient(recipient); err != nil {
			return node.Errorf(node.Invalid, "Khóa khôi phục không đọc được (phải bắt đầu bằng age1).",
				"the recovery key can't be read (its public half begins with age1)")
		}
	}
	plan.Recipients = slices.Compact(slices.Sorted(slices.Values(append(plan.Recipients, recipients...))))
	return nil
}

// read decodes a local item of this package into value, and leaves value as it is if there is none.
func (s Service) read(name string, value any) error {
	return s.Node.Store.View(func(tx *store.Tx) error {
		b, err := tx.Local(itemKind, name)
		if err != nil || b == nil {
			return err
		}
		if err := json.Unmarshal(b, value); err != nil {
			return fmt.Errorf("read the item %q of the backups: %w", name, err)
		}
		return nil
	})
}

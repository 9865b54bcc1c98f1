package backups

import (
	"context"
	"fmt"

	"github.com/vungxa/vungxa/internal/agekey"
	"github.com/vungxa/vungxa/internal/drivefs"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/access"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Routes returns the routes of daily backups.
func (s *Scheduler) Routes() []route.Route {
	const daily = "/office/backup/daily"
	return route.Group(route.TagMachine, route.Everywhere,
		route.New(route.Get(daily, schema.Manage, "daily-backups", "Where this machine makes daily backups."), s.status),
		route.New(route.Post(daily, schema.Manage, "add-daily-backup",
			"Make daily backups on a USB drive or another disk. The first one begins at once.").
			With(route.Policy{Access: access.Export}), s.addPlace),
		route.New(route.Delete(daily+"/{id}", schema.Manage, "stop-daily-backup",
			"Stop the daily backups on one destination. Those that are there stay."), s.removePlace),
		route.New(route.Post(daily+"/run", schema.Manage, "run-daily-backups",
			"Begin a backup on every connected destination."), s.runNow),
	)
}

// DailyBackups is the state of a machine's daily backups.
type DailyBackups struct {
	Destinations jsontype.List[BackupDestination] `json:"destinations"`
	Drives       jsontype.List[BackupDrive]       `json:"drives" doc:"Connected drives that could become destinations."`
	Keep         int                              `json:"keep" doc:"How many backups stay on each destination."`
}

// BackupDestination is a disk or a USB drive that gets a backup every day.
type BackupDestination struct {
	ID        string     `json:"id"`
	Path      string     `json:"path" doc:"Where it is, or where it was last seen."`
	Connected bool       `json:"connected"`
	Running   bool       `json:"running" doc:"A backup is being written or read back."`
	GoodMS    int64      `json:"good_ms,omitempty" doc:"The newest complete backup that was read back."`
	Problem   *node.Text `json:"problem,omitempty" doc:"Why the latest attempt failed."`
	// Foreseen says that no attempt has failed yet, and that Problem is why the next one would.
	Foreseen bool `json:"-"`
}

// BackupDrive is a connected drive.
type BackupDrive struct {
	Path  string `json:"path"`
	Label string `json:"label"`
}

func (s *Scheduler) status(context.Context, route.Caller, *struct{}) (DailyBackups, error) {
	return s.Status()
}

// Status returns the destinations, each with its newest backup and its latest failure.
func (s *Scheduler) Status() (DailyBackups, error) {
	plan, err := s.load()
	answer, taken := DailyBackups{Keep: plan.Keep}, map[string]bool{}
	for _, d := range plan.Destinations {
		one := BackupDestination{ID: d.ID, Path: d.Path, GoodMS: d.heldMS()}
		if note := s.cfg.unsaved(d.ID); note != nil {
			one.GoodMS = note.MadeMS
		}
		if root, connected := s.locate(d); connected {
			one.Path, one.Connected, taken[root] = root, true, true
		}
		s.mu.Lock()
		one.Running = s.running == d.ID
		if failure := s.attempts[d.ID].err; failure != nil {
			one.Problem = new(node.Reason(failure))
		} else if obstacle := s.obstacles[d.ID]; obstacle != nil && one.Connected {
			one.Problem, one.Foreseen = obstacle, true
		}
		s.mu.Unlock()
		if !one.Connected && drivefs.Place(d.Path).Stalled() {
			one.Problem = &node.Text{
				VI: "Ổ sao lưu không trả lời. Hãy rút ra cắm lại, hoặc kiểm tra ổ mạng.",
				EN: "The drive for backups doesn't answer. Plug it in again, or check the network share.",
			}
		}
		answer.Destinations = append(answer.Destinations, one)
	}
	for _, drive := range s.cfg.Drives() {
		if !taken[drive.Path] {
			answer.Drives = append(answer.Drives, BackupDrive{drive.Path, drive.Label})
		}
	}
	return answer, err
}

// NewDailyBackup asks for daily backups on a destination.
type NewDailyBackup struct {
	Path   string `json:"path" minLength:"1" maxLength:"4096" doc:"A drive, or an existing directory on another disk."`
	NewKey bool   `json:"new_key,omitempty" doc:"Hand out another recovery key, because the first one is lost."`
}

// DailyBackupAdded is the answer to [NewDailyBackup].
type DailyBackupAdded struct {
	RecoveryKey string `json:"recovery_key" doc:"Shown this once. Empty: the earlier key opens these backups too."`
}

type addRequest struct{ Body NewDailyBackup }

func (s *Scheduler) addPlace(ctx context.Context, caller route.Caller, in *addRequest) (DailyBackupAdded, error) {
	var answer DailyBackupAdded
	if err := s.checkPlace(in.Body.Path); err != nil {
		return answer, err
	}
	if err := s.cfg.Audit(ctx, caller.Officer.Name, "+ "+in.Body.Path); err != nil {
		return answer, err
	}
	if s.cfg.Announce != nil {
		if err := s.cfg.Announce(ctx, caller.Officer.Name); err != nil {
			return answer, err
		}
	}
	err := s.edit(func(plan *schedule) error {
		recoverable := len(plan.Recipients) > 0 || s.cfg.sheetOpens()
		if _, err := s.add(plan, in.Body.Path); err != nil || recoverable && !in.Body.NewKey {
			return err
		}
		key, err := agekey.Generate()
		if err != nil {
			return fmt.Errorf("make a recovery key: %w", err)
		}
		answer.RecoveryKey = key.String()
		return plan.addRecipients([]string{key.Recipient().String()})
	})
	if err == nil {
		_, err = s.runNow(ctx, caller, nil) // A new key opens the backups only after the next one.
	}
	return answer, err
}

type removeRequest struct {
	ID string `path:"id" maxLength:"64"`
}

func (s *Scheduler) removePlace(ctx context.Context, caller route.Caller, in *removeRequest) (DailyBackups, error) {
	path, err := s.remove(func(d destination) bool { return d.ID == in.ID })
	if err == nil {
		err = s.cfg.Audit(ctx, caller.Officer.Name, "− "+path)
	}
	if err != nil {
		return DailyBackups{}, err
	}
	return s.status(ctx, caller, nil)
}

// runNow makes every destination due, by letting it look as if its latest attempt was long ago.
func (s *Scheduler) runNow(ctx context.Context, caller route.Caller, _ *struct{}) (DailyBackups, error) {
	plan, err := s.load()
	if err != nil {
		return DailyBackups{}, err
	}
	s.mu.Lock()
	for _, d := range plan.Destinations {
		s.attempts[d.ID] = attempt{}
	}
	s.mu.Unlock()
	s.wake.Notify()
	return s.status(ctx, caller, nil)
}

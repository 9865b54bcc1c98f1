package main

import (
	"context"
	"encoding/json"
	"errors"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/machine/backups"
	"github.com/vungxa/vungxa/node/machine/recovery"
)

// runDaily sets daily backups up and makes the first one, or stops them.
func (b backupCmd) runDaily(ctx context.Context, c *console) error {
	request := backups.DailyRequest{To: b.To, Recipients: b.Recipient, Keep: b.Keep, Stop: b.StopDaily}
	var recipient string
	if b.NewRecovery != "" && b.Daily {
		var err error
		if recipient, err = b.newRecovery(); err != nil {
			return err
		}
		request.Recipients = append(request.Recipients, recipient)
	}
	at := atNode{ctx: ctx, console: c, dir: b.Dir, unlock: b.unlock, open: daemon.OpenStore}
	stopped := func(d *daemon.Daemon) (recovery.BackupReport, error) { return d.ConfigureDailyBackups(ctx, request) }
	job := backups.JobDaily
	if b.StopDaily {
		job = backups.JobStopDaily
	}
	report, err := ask(at, job, request, stopped, nil)
	if recipient != "" {
		if report.To != "" {
			b.To = report.To // The folder that `vungxa verify --backup` takes.
		}
		b.tellRecovery(c, recipient, err)
	}
	switch {
	case err != nil:
		return err
	case b.JSON:
		return errors.Join(json.NewEncoder(c.out).Encode(report), leftOut(report))
	case b.StopDaily:
		c.say("Máy không tự sao lưu vào %s nữa. Các bản đã có vẫn còn ở đó.",
			"Daily backups to %s have stopped. Those that are there stay.", b.To)
	default:
		c.say("Đã sao lưu vào %s và đọc lại để kiểm tra. Từ nay, khi đang chạy, máy tự sao lưu vào đó mỗi ngày.",
			"Backed up to %s, and read it back. From now on, the running node backs up there every day.", report.To)
	}
	return tellCarried(c, report)
}

package daemon

import (
	"context"
	"errors"

	"github.com/vungxa/vungxa/node/api"
	"github.com/vungxa/vungxa/node/centre"
	"github.com/vungxa/vungxa/node/internal/part"
)

// jobs are what the command line may have the running node do.
func (d *Daemon) jobs() map[string]api.Job {
	jobs := map[string]api.Job{
		"backup": job(func(ctx context.Context, o BackupOrder, _ func(any) error) (BackupReport, error) {
			return d.Backup(ctx, o)
		}),
		"export":           job(d.ExportList),
		"code-lists":       job(d.codeLists),
		"database":         job(d.DatabaseRows),
		"tokens":           job(d.Tokens),
		"dump":             job(d.Dump),
		"province":         job(atDesk(d, func(p api.Province, _ struct{}) (api.ProvinceCommunes, error) { return p.Communes() })),
		"province-invite":  job(atDesk(d, func(p api.Province, o api.InviteOrder) (api.Invited, error) { return p.Invite(d.atConsole(), o) })),
		"province-letters": job(atDesk(d, api.Province.Letters)),
		"province-certify": job(atDesk(d, api.Province.Certify)),
		"centre-list":      job(func(context.Context, struct{}, func(any) error) (centre.List, error) { return d.ForCentre() }),
		"centre-send":      job(d.SendFromConsole),
		"kpi":              job(d.Figures),

		"province-members": job(func(ctx context.Context, _ struct{}, _ func(any) error) (api.ProvinceMembers, error) {
			return d.Members(ctx)
		}),
		"province-member-add":     job(untold(d.AddMember)),
		"province-member-remove":  job(untold(d.RemoveMember)),
		"province-member-recover": job(untold(d.RecoverAlone)),

		"revoke": job(func(ctx context.Context, o api.RevokeOrder, _ func(any) error) (api.Revoked, error) {
			return d.Revoke(ctx, d.atConsole(), o)
		}),
		"audit": job(func(ctx context.Context, _ struct{}, tell func(any) error) (Audited, error) {
			return d.Audit(ctx, func(n Noted) error { return tell(n) })
		}),
		"verify": job(func(ctx context.Context, _ struct{}, tell func(any) error) (Verified, error) {
			return d.Verify(ctx, func(f Finding) error { return tell(f) })
		}),
	}
	for _, p := range d.parts {
		for _, j := range p.Jobs {
			jobs[j.Name] = j.Run
		}
	}
	return d.noted(jobs)
}

// job is a job whose order is an O.
func job[O, R any](do func(context.Context, O, func(any) error) (R, error)) api.Job {
	return part.NewStreamingJob("", do).Run
}

// Running finds the node that runs in a directory; nil if none does. If another command
// is using the directory, that is an error.
func Running(dir string) (*Control, error) {
	if _, err := ReadConfig(dir); err != nil {
		return nil, err // before a lock file makes a directory of a mistyped name
	}
	unlock, held := Lock(dir)
	if held == nil {
		return nil, unlock()
	}
	c, err := ReadControl(dir)
	if err != nil || c == nil {
		return nil, errors.Join(held, err)
	}
	return c, nil
}

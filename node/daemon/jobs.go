package daemon

import (
	"context"
	"encoding/json"
	"errors"

	"github.com/vungxa/vungxa/node/api"
)

// jobs are what the command line may have the running node do.
func (d *Daemon) jobs() map[string]api.Job {
	jobs := map[string]api.Job{}
	for _, p := range d.parts {
		for _, j := range p.Jobs {
			jobs[j.Name] = j.Run
		}
	}
	for name, run := range jobs {
		jobs[name] = func(ctx context.Context, request json.RawMessage, send func(any) error) (result any, err error) {
			err = d.RunJob(ctx, name, request, func() error {
				result, err = run(ctx, request, send)
				return err
			})
			return result, d.level().Select(err)
		}
	}
	return jobs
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

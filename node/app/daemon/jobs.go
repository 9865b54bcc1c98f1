package daemon

import (
	"context"
	"encoding/json"

	"github.com/vungxa/vungxa/node/feature/route"
)

// jobs returns the parts' jobs, each wrapped so that the audit log records it where that is required.
func (d *Daemon) jobs() map[string]route.Job {
	jobs := map[string]route.Job{}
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

package daemon

import "context"

// Leads says whether this machine does what only one of a province's members may do. A machine
// that is alone always does.
func (d *Daemon) Leads() bool { return d.hub == nil || d.hub.Leads() }

// WhileLeading runs a job whenever this machine leads and holds all that was committed, until ctx
// ends or the job returns by itself. The job's context ends when another member may lead: for a
// moment two can believe that they do, so what must happen once is noted by SaveIn or Share first.
func (d *Daemon) WhileLeading(ctx context.Context, job func(context.Context) error) error {
	if d.hub == nil {
		return job(ctx)
	}
	return d.hub.WhileLeading(ctx, job)
}

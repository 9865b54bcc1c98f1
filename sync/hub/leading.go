package hub

import "context"

// Leads says whether this member leads. One that is alone always does.
func (h *Hub) Leads() bool { return true }

// WhileLeading runs a job once this member leads and has applied all that was committed.
func (h *Hub) WhileLeading(ctx context.Context, job func(context.Context) error) error {
	if h.Ready(ctx) != nil { // who waits for Fatal tells why
		return nil
	}
	return job(ctx)
}

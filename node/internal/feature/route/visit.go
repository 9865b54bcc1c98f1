package route

import "context"

type visitKey struct{}

// WithVisit returns the context of a request that has come from another machine, which shows this node's page.
func WithVisit(ctx context.Context) context.Context { return context.WithValue(ctx, visitKey{}, true) }

// IsVisit reports whether a request has come from another machine. That machine sees all that is typed and shown.
func IsVisit(ctx context.Context) bool { return ctx.Value(visitKey{}) != nil }

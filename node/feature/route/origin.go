package route

import "context"

type visitKey struct{}

// WithVisit returns the context of a request that has come from another machine, which shows this node's page.
func WithVisit(ctx context.Context) context.Context { return context.WithValue(ctx, visitKey{}, true) }

// IsVisit reports whether a request has come from another machine. That machine sees all that is typed and shown.
func IsVisit(ctx context.Context) bool { return ctx.Value(visitKey{}) != nil }

type proxyKey struct{}

// WithProxy returns the context of a request that has come through a reverse proxy.
func WithProxy(ctx context.Context) context.Context { return context.WithValue(ctx, proxyKey{}, true) }

// IsProxied reports whether a request came through a proxy, and thus not from someone at this machine.
func IsProxied(ctx context.Context) bool { return ctx.Value(proxyKey{}) != nil }

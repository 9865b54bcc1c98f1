package route

import "context"

type actorKey struct{}

// WithActor returns the context of something that an officer does herself, on a page.
func WithActor(ctx context.Context, handle string) context.Context {
	return context.WithValue(ctx, actorKey{}, handle)
}

// ActorOf returns the handle that [WithActor] was given, or "" for what a program or a command does.
func ActorOf(ctx context.Context) string {
	handle, _ := ctx.Value(actorKey{}).(string)
	return handle
}

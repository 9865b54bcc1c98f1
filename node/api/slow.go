package api

import (
	"context"
	"net/http"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"
)

type unhurriedKey struct{}

// unhurried is a middleware that lifts the response's deadline, since a USB drive may be slow.
func unhurried(ctx huma.Context, next func(huma.Context)) {
	_, w := humago.Unwrap(ctx)
	control := http.NewResponseController(w)
	if err := control.SetWriteDeadline(time.Time{}); err != nil {
		return // the connection is gone
	}
	next(huma.WithValue(ctx, unhurriedKey{}, control))
}

// bodyRead lifts the read deadline once a slow USB operation has its request body, or its context would end with it.
func bodyRead(ctx context.Context) error {
	if control, ok := ctx.Value(unhurriedKey{}).(*http.ResponseController); ok {
		return control.SetReadDeadline(time.Time{})
	}
	return nil
}

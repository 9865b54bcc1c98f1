package api

import (
	"context"
	"io"
	"net/http"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"

	"github.com/vungxa/vungxa/node/base/formats/sheet"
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

// spool stores an uploaded table temporarily, and allows the upload more time than other bodies get.
func spool(ctx context.Context, body io.Reader) (sheet.Opener, func(), error) {
	if control, ok := ctx.Value(unhurriedKey{}).(*http.ResponseController); ok {
		if err := control.SetReadDeadline(time.Now().Add(uploadTimeout)); err != nil {
			return nil, nil, err
		}
	}
	return sheet.Spool(body)
}

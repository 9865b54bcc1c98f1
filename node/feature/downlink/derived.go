package downlink

import (
	"context"

	"github.com/vungxa/vungxa/node"
)

// ErrHeld says that some derived saves were left out, because the server may know less than their communes do. All
// other saves of the call are committed.
var ErrHeld = node.Errorf(node.Unavailable,
	"Máy chủ đã lùi về một thời điểm cũ, nên chưa tự ghi cho xã chưa liên lạc lại, và không ghi đè điều xã đã gửi trả.",
	"the server has gone back in time, so it writes nothing by itself for a commune that it hasn't heard from since, "+
		"or over what a commune has handed back")

type derivedKey struct{}

// Derived marks the saves made with a context as derived from the server's own state, rather than decided by a person
// just now. That state is out of date after a restore, so they may fail with [ErrHeld]. Every loop has such a context.
func Derived(ctx context.Context) context.Context { return context.WithValue(ctx, derivedKey{}, true) }

// IsDerived reports whether a context comes from [Derived].
func IsDerived(ctx context.Context) bool { return ctx.Value(derivedKey{}) != nil }

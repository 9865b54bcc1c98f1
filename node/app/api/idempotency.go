package api

import (
	"context"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/engine/idempotency"
)

const (
	idempotencyHeader = "Idempotency-Key"
	maxIdempotencyKey = 128
	createRecord      = "create"
)

// idempotencyKey is the context key under which a request's idempotency key is stored.
type idempotencyKey struct{}

// acceptIdempotencyKey documents the header for an operation that creates, and passes it on in the context.
func acceptIdempotencyKey(op *huma.Operation) {
	op.Parameters = append(op.Parameters, &huma.Param{
		Name: idempotencyHeader, In: "header",
		Schema: &huma.Schema{Type: huma.TypeString, MaxLength: new(maxIdempotencyKey)},
		Description: "A random text. A request that is repeated with it creates nothing and returns what the " +
			"first one created. The same key with another body is a conflict.",
	})
	op.Middlewares = append(op.Middlewares, func(ctx huma.Context, next func(huma.Context)) {
		key := ctx.Header(idempotencyHeader)
		if len(key) > maxIdempotencyKey {
			r, w := humago.Unwrap(ctx)
			writeProblem(w, r, node.Errorf(node.Invalid, "%s dài tối đa %d ký tự.", "%s has at most %d characters",
				idempotencyHeader, maxIdempotencyKey))
			return
		}
		next(huma.WithValue(ctx, idempotencyKey{}, key))
	})
}

// requestOf identifies a request that has an idempotency key, and returns nil for any other.
func requestOf(ctx context.Context, operation string, in any) (*idempotency.Request, error) {
	key, _ := ctx.Value(idempotencyKey{}).(string)
	if key == "" {
		return nil, nil
	}
	r, err := idempotency.NewRequest(sessionOf(ctx).Officer.ID, operation, key, in)
	return &r, err
}

// once runs the handler f, or returns its earlier answer if the request repeats an idempotency key. in is the request's
// input.
func (s *server) once(
	ctx context.Context, op route.Operation, in any, f func(context.Context) (any, error),
) (any, error) {
	if op.Idempotency != route.CachedKey {
		return f(ctx)
	}
	request, err := requestOf(ctx, op.ID, in)
	if err != nil {
		return nil, err
	}
	if request == nil {
		return f(ctx)
	}
	return s.answers.Do(ctx, *request, s.Clock.Or(s.Now).Steady(), func() (any, error) {
		// A lost connection must not stop the work halfway, or the repeat would do the first half again.
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), writeTimeout)
		defer cancel()
		return f(ctx)
	})
}

// firstRecord handles a refused request to create a record: if its idempotency key has already created one, it returns
// that record, whatever the refusal was. A repeat also fails the checks for duplicates, before it reaches the engine.
func (s *server) firstRecord(
	ctx context.Context, collection string, r engine.Request, refusal error,
) (recordAnswer, error) {
	c, known := s.Pack().Collection(collection)
	if !known {
		return recordAnswer{}, refusal
	}
	id, same, err := s.Unfiltered.CreatedBy(r)
	switch {
	case err != nil:
		return recordAnswer{}, err
	case id == nil:
		return recordAnswer{}, refusal
	case same:
		return s.read(ctx, c, *id)
	}
	first, err := s.Records.Get(ctx, c.ID, *id)
	if err != nil || first.Values[c.CodeField] == nil { // it has no number that the officer may be told
		return recordAnswer{}, idempotency.ErrKeyUsed
	}
	return recordAnswer{}, node.Errorf(node.Conflict,
		"Mẫu này đã được lưu thành %s, với nội dung lúc đó. Hãy mở bản đó để sửa; "+
			"nếu đây là việc khác, hãy lưu lần nữa.",
		"this form was already saved as %s, with the content it had then; open that record to correct it, "+
			"or save again (with a new Idempotency-Key) if this is another matter", first.Values[c.CodeField])
}

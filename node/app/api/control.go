package api

import (
	"cmp"
	"context"
	"crypto/sha256"
	"crypto/subtle"
	"net/http"
	"strings"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/route"
)

// requireControl is a middleware that admits only the command line.
func (s *server) requireControl(ctx huma.Context, next func(huma.Context)) {
	r, w := humago.Unwrap(ctx)
	_, name, err := s.authorizeCommand(r, "import")
	if err != nil {
		writeProblem(w, r, err)
		return
	}
	next(huma.WithValue(ctx, importerKey{}, name))
}

// GrantHeader carries the grant that a protected node gives a command for an administrator's password or a token.
const GrantHeader = "X-Vungxa-Grant"

// importerKey is the context's key for the name under which imported rows are saved.
type importerKey struct{}

// authorizeCommand admits the command line to a job. It returns the job's context, and who runs the command.
func (s *server) authorizeCommand(r *http.Request, job string) (context.Context, string, error) {
	if err := s.fromCommandLine(r); err != nil || s.Control.Authorize == nil {
		return r.Context(), s.Control.Officer, err
	}
	ctx, name, err := s.Control.Authorize(r.Context(), job, r.Header.Get(GrantHeader))
	return ctx, cmp.Or(name, s.Control.Officer), err
}

// fromCommandLine returns an error unless a request may use the control endpoint. A request that appears to come from a
// browser is refused, whatever its credentials.
func (s *server) fromCommandLine(r *http.Request) error {
	if route.IsProxied(r.Context()) {
		return errOnlyAtMachine
	}
	for _, sign := range []string{"Origin", "Sec-Fetch-Site", "Sec-Fetch-Mode", "Cookie", sessionHeader} {
		if r.Header.Get(sign) != "" {
			return node.Errorf(node.Forbidden, "Địa chỉ này chỉ dành cho dòng lệnh, không dành cho trình duyệt.",
				"this address is for the command line, not for a browser")
		}
	}
	token, bearer := strings.CutPrefix(r.Header.Get("Authorization"), "Bearer ")
	given, want := sha256.Sum256([]byte(token)), sha256.Sum256([]byte(s.Control.Secret))
	if !bearer || s.Control.Secret == "" || subtle.ConstantTimeCompare(given[:], want[:]) != 1 {
		return node.Errorf(node.Unauthenticated,
			"Lệnh không có chìa khóa của chương trình đang chạy. Nếu chương trình vừa khởi động lại, "+
				"hãy chạy lại lệnh. Nếu không, hãy chạy lệnh bằng người dùng đã khởi động chương trình.",
			"the command lacks the running program's key; repeat it if the program has just restarted, "+
				"and otherwise run it as the user who started the program")
	}
	return nil
}

// importerOf returns the name under which the command line saves imported rows.
func importerOf(ctx context.Context) string {
	name, _ := ctx.Value(importerKey{}).(string)
	return name
}

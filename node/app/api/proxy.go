package api

import (
	"context"
	"net/http"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/schema"
)

// The page listens on loopback only, so a request from a reverse proxy has the same source address as one from a
// browser at the machine. This file tells them apart.

var errOnlyAtMachine = node.Errorf(node.Forbidden,
	"Việc này không làm được qua địa chỉ công khai. Hãy làm ngay tại máy chạy chương trình, hoặc qua SSH tới máy đó.",
	"this can't be done through the public address; do it at the machine that runs the program, or by SSH to it")

// forwardingHeaders are those that reverse proxies add, and that no browser does.
var forwardingHeaders = []string{"X-Forwarded-For", "X-Forwarded-Host", "X-Forwarded-Proto", "X-Real-Ip", "Forwarded"}

// markProxied notes in a request's context whether it came through a proxy. The Host header alone can't say that,
// because a proxy may rewrite it, or pass on a caller's "localhost". An nginx that was given nothing but proxy_pass
// adds no header either, but it speaks HTTP/1.0, which no browser does.
func (s *server) markProxied(r *http.Request) *http.Request {
	forwarded := slices.ContainsFunc(forwardingHeaders, func(name string) bool { return r.Header.Get(name) != "" })
	if !forwarded && r.ProtoAtLeast(1, 1) && (s.Proxy == "" || r.Host != s.Proxy) {
		return r
	}
	r = r.WithContext(route.WithProxy(r.Context()))
	if s.Proxy != "" {
		r.RemoteAddr = forwardedFor(r)
	}
	return r
}

// overHTTPS reports whether a request came through the proxy that node.json names.
func (s *server) overHTTPS(ctx context.Context) bool { return s.Proxy != "" && route.IsProxied(ctx) }

// seesOnlyFigures reports whether the caller is a province's officer who may see figures and nothing else. She is told
// no names of machines, which people call after their owners.
func (s *server) seesOnlyFigures(ctx context.Context) bool {
	if s.Communes == nil || programOf(ctx) != nil {
		return false
	}
	rights := s.rightsOf(ctx)
	return !slices.Contains(rights, schema.Read) && !slices.Contains(rights, schema.Manage)
}

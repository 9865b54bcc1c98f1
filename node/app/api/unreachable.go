package api

import (
	"net/http"
	"strings"

	"github.com/vungxa/vungxa/node"
)

// Unreachable is the handler that answers for another node's page while the connection to that node is down.
func Unreachable(w http.ResponseWriter, r *http.Request) {
	err := node.Errorf(node.Unavailable, "Đường truyền tới máy kia đang đứt. Trang sẽ tiếp tục khi có lại đường truyền.",
		"the connection to the other machine is down; the page goes on when it is back")
	if strings.HasPrefix(r.URL.Path, "/api/") {
		writeProblem(w, r, err)
		return
	}
	w.Header().Set("Retry-After", "5")
	w.Header().Set("Content-Type", "text/plain; charset=utf-8")
	w.WriteHeader(http.StatusServiceUnavailable)
	_, _ = w.Write([]byte(problemOf(err, tongueOf(r.Header.Get("Accept-Language"))).Detail + "\n"))
}

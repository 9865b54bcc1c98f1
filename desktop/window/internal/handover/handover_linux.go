package handover

import (
	"context"
	"crypto/rand"
	"encoding/binary"
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"os"
	"strconv"
	"strings"
	"sync/atomic"
	"time"
)

// patience is how long a slow PC may take to start its browser.
const patience = 2 * time.Minute

// printAndClear leaves nothing in a tab that stays open.
const printAndClear = `onload = () => document.fonts.ready.then(() => print())
onafterprint = () => document.body.replaceChildren('Bạn có thể đóng thẻ này. You can close this tab.')`

// Once calls open with the address of an HTML document, and returns when the browser has fetched it. open may block for
// as long as the browser runs.
func Once(ctx context.Context, html string, open func(address string) error) error {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	listener, err := net.Listen("tcp4", "127.0.0.1:0")
	if err != nil {
		return err
	}
	path, nonce := "/"+rand.Text(), rand.Text()
	html += fmt.Sprintf("<script nonce=%q>%s</script>", nonce, printAndClear)
	done := make(chan error, 3) // from the handler, the server and the browser
	var taken atomic.Bool
	serve := func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodGet || r.URL.Path != path ||
			!belongsTo(os.Getuid(), r.RemoteAddr, listener.Addr().String()) || taken.Swap(true) {
			http.NotFound(w, r)
			return
		}
		w.Header().Set("Content-Type", "text/html; charset=utf-8")
		w.Header().Set("Content-Length", strconv.Itoa(len(html)))
		w.Header().Set("Cache-Control", "no-store")
		w.Header().Set("Content-Security-Policy",
			"default-src data:; style-src 'unsafe-inline'; script-src 'nonce-"+nonce+"'")
		_, err := fmt.Fprint(w, html)
		if err == nil {
			err = http.NewResponseController(w).Flush()
		}
		done <- err
	}
	server := &http.Server{Handler: http.HandlerFunc(serve), ReadHeaderTimeout: patience}
	defer server.Close()
	go func() { done <- server.Serve(listener) }()
	go func() {
		if err := open("http://" + listener.Addr().String() + path); err != nil {
			done <- fmt.Errorf("open the browser: %w", err)
		}
	}()
	select {
	case err := <-done:
		return err
	case <-ctx.Done():
		return fmt.Errorf("wait for the browser: %w", ctx.Err())
	}
}

// belongsTo reports whether the kernel lists a user as the owner of the connection between two IPv4 addresses.
func belongsTo(user int, from, to string) bool {
	table, err := os.ReadFile("/proc/net/tcp")
	if err != nil {
		return false
	}
	from, to = asListed(from), asListed(to)
	for line := range strings.Lines(string(table)) {
		if f := strings.Fields(line); len(f) > 7 && f[1] == from && f[2] == to {
			return f[7] == strconv.Itoa(user)
		}
	}
	return false
}

func asListed(address string) string {
	a := netip.MustParseAddrPort(address)
	return fmt.Sprintf("%08X:%04X", binary.NativeEndian.Uint32(a.Addr().AsSlice()), a.Port())
}

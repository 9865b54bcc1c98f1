//go:build linux && integration

package phone

import (
	"bufio"
	"bytes"
	"context"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

// TestNginxExampleWritesNoBodyToItsDisk takes nginx's folders for temporary files away, so that spooling fails.
func TestNginxExampleWritesNoBodyToItsDisk(t *testing.T) {
	if _, err := exec.LookPath("nginx"); err != nil {
		t.Skip("nginx isn't installed")
	}
	p, photo := newProvince(t), picture(1, 400, 400)
	p.want("the form", p.send(1, damage(photo)), accepted)
	example := string(testkit.Must(os.ReadFile("../../../../deploy/examples/nginx-public.conf")))
	put := func(through *http.Client, offset int, piece io.Reader) int {
		path := fmt.Sprintf("https://example.com/thon/forms/%s/photos/%s?offset=%d", idOf(1), hashOf(photo), offset)
		r := testkit.Must(http.NewRequest("PUT", path, piece))
		r.Header.Set("X-Slip", goodSlip)
		response := testkit.Must(through.Do(r))
		testkit.Check(t, response.Body.Close())
		return response.StatusCode
	}
	spooling := p.behindNginx(strings.Replace(example, "proxy_request_buffering off;", "", 1))
	if code := put(spooling, 0, bytes.NewReader(photo[:maxBody])); code != http.StatusInternalServerError {
		t.Fatalf("an nginx that spools answers %d, so this test proves nothing", code)
	}
	client := p.behindNginx(example)
	for offset := 0; offset < len(photo); offset += maxBody {
		var piece io.Reader = bytes.NewReader(photo[offset:min(offset+maxBody, len(photo))])
		if offset > 0 {
			piece = io.MultiReader(piece) // This one is sent without its length.
		}
		if code := put(client, offset, piece); code != http.StatusOK {
			t.Fatalf("the piece at %d gets %d", offset, code)
		}
	}
	if left := p.status(1).Wanted; len(left) > 0 {
		t.Errorf("the province still wants %v", left)
	}
}

// behindNginx runs a configuration on sockets in a folder of its own, and returns a client that calls it.
func (p *province) behindNginx(config string) *http.Client {
	t := p.t
	dir := testkit.Must(os.MkdirTemp("", "nginx")) // A socket's path must be short.
	t.Cleanup(func() { testkit.Check(t, os.RemoveAll(dir)) })
	server, secure := httptest.NewServer(p.site), httptest.NewTLSServer(nil)
	t.Cleanup(server.Close)
	secure.Close() // Only its certificate and its client are needed.
	key := testkit.Must(x509.MarshalPKCS8PrivateKey(secure.TLS.Certificates[0].PrivateKey))
	socket, spool := filepath.Join(dir, "443"), filepath.Join(dir, "spool")
	config = strings.NewReplacer(
		"127.0.0.1:8742", server.Listener.Addr().String(), "/etc/ssl/vungxa", dir,
		"listen 443", "listen unix:"+socket, "listen 80", "listen unix:"+filepath.Join(dir, "80"),
	).Replace(config)
	for _, kind := range []string{"client_body", "proxy", "fastcgi", "uwsgi", "scgi"} {
		config += fmt.Sprintf("%s_temp_path %s;\n", kind, spool)
	}
	for name, content := range map[string][]byte{
		"fullchain.pem": pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: secure.Certificate().Raw}),
		"key.pem":       pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key}),
		"nginx.conf": fmt.Appendf(nil, "daemon off; master_process off; pid %s/pid; error_log stderr notice;\n"+
			"events {}\nhttp {\naccess_log off;\n%s}", dir, config),
	} {
		testkit.Check(t, os.WriteFile(filepath.Join(dir, name), content, 0o600))
	}
	nginx := exec.Command("nginx", "-e", "stderr", "-c", filepath.Join(dir, "nginx.conf"))
	nginx.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	log := testkit.Must(nginx.StderrPipe())
	testkit.Check(t, nginx.Start())
	t.Cleanup(func() {
		testkit.Check(t, nginx.Process.Signal(syscall.SIGTERM))
		testkit.Check(t, nginx.Wait())
	})
	for lines := bufio.NewScanner(log); !strings.Contains(lines.Text(), "getrlimit"); { // It listens by then.
		if said := lines.Text(); !lines.Scan() {
			t.Fatalf("nginx has ended: %s", said)
		}
	}
	testkit.Check(t, os.Remove(spool))
	client := secure.Client()
	client.Transport.(*http.Transport).DialContext = func(ctx context.Context, _, _ string) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, "unix", socket)
	}
	return client
}

//go:build linux && integration && ondemand

package systemtest

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

const monitoring = "../../../deploy/monitoring"

// A real Prometheus, configured by the files that ship, watches a demo's province.
func TestPrometheus(t *testing.T) {
	promtool(t, "", "test", "rules", filepath.Join(monitoring, "alerts_test.yml"))
	_, demo := startDemo(t, t.TempDir(), "--communes", "20")
	province := demo.Nodes[0]
	page, err := signIn(province.SignIn)
	var made struct{ Token string }
	if err == nil {
		err = page.ask("POST", "province/metrics", nil, &made)
	}
	testkit.Check(t, err)
	text, err := fetchWith(province.URL+"metrics", made.Token)
	testkit.Check(t, err)
	promtool(t, string(text), "check", "metrics")
	address := startPrometheus(t, strings.Split(province.URL, "/")[2], made.Token)
	queries := append(dashboardQueries(t),
		`count(ALERTS{alertname="VungxaOutage"}) == 1`, `ALERTS{cause="power",name="Lộ 371"}`, `count(ALERTS{kind="version"}) == 2`, `sum(vungxa_offices) == 20`)
	for _, q := range queries {
		eventually(t, q, func() error {
			var answer struct{ Data struct{ Result []any } }
			b, err := fetchWith("http://"+address+"/api/v1/query?query="+url.QueryEscape(q), "")
			if err == nil && (json.Unmarshal(b, &answer) != nil || len(answer.Data.Result) == 0) {
				return fmt.Errorf("no data: %s", b)
			}
			return err
		})
	}
	t.Logf("%d queries have data", len(queries))
}

func promtool(t *testing.T, input string, args ...string) {
	t.Helper()
	cmd := exec.Command("promtool", args...)
	cmd.Stdin = strings.NewReader(input)
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("promtool %v: %v\n%s", args, err, out)
	}
}

func fetchWith(address, token string) ([]byte, error) {
	r, err := http.NewRequest(http.MethodGet, address, nil)
	if err != nil {
		return nil, err
	}
	r.Header.Set("Authorization", "Bearer "+token)
	answer, err := http.DefaultClient.Do(r)
	if err != nil {
		return nil, err
	}
	defer answer.Body.Close()
	return io.ReadAll(answer.Body)
}

// startPrometheus changes only the target and the pace of the configuration.
func startPrometheus(t *testing.T, target, token string) (address string) {
	t.Helper()
	dir := t.TempDir()
	file := filepath.Join(dir, "prometheus.yml")
	copied := os.CopyFS(dir, os.DirFS(monitoring))
	config, err := os.ReadFile(file)
	config = regexp.MustCompile(`targets: .*`).ReplaceAll(config, fmt.Appendf(nil, "targets: [%q]", target))
	config = []byte(strings.ReplaceAll(string(config), ": 1m", ": 3s"))
	if err := errors.Join(copied, err, os.WriteFile(file, config, 0o600), os.WriteFile(filepath.Join(dir, "token"), []byte(token), 0o600)); err != nil {
		t.Fatal(err)
	}
	p, err := start(exec.Command("prometheus", "--config.file", file, "--storage.tsdb.path", filepath.Join(dir, "data"), "--web.listen-address", "127.0.0.1:0"), "")
	testkit.Check(t, err)
	t.Cleanup(p.kill)
	listening := regexp.MustCompile(`Listening on.*address=(127\.0\.0\.1:[1-9]\d*)\s`)
	eventually(t, "Prometheus's address", func() error {
		found := listening.FindStringSubmatch(p.err.String())
		if found == nil {
			return errors.New(p.err.String())
		}
		address = found[1]
		return nil
	})
	return address
}

func dashboardQueries(t *testing.T) (all []string) {
	t.Helper()
	var dashboard struct {
		Panels []struct{ Targets []struct{ Expr string } }
	}
	b, err := os.ReadFile(filepath.Join(monitoring, "dashboard.json"))
	if err := errors.Join(err, json.Unmarshal(b, &dashboard)); err != nil || len(dashboard.Panels) == 0 {
		t.Fatalf("the dashboard has %d panels: %v", len(dashboard.Panels), err)
	}
	for _, panel := range dashboard.Panels {
		all = append(all, panel.Targets[0].Expr)
	}
	return all
}

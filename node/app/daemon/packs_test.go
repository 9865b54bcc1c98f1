//go:build integration

package daemon_test

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/machine/maintenance"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/peers/joining/provincejoin"
	"github.com/vungxa/vungxa/node/server/province"
	"github.com/vungxa/vungxa/node/testkit"
)

// TestNoRouteOrLoopAssumesTheCommunesPack joins an office to a server with each pack, and sends both a request for every
// route that they describe. A route may refuse, but must not fail. No loop may have failed afterwards.
func TestNoRouteOrLoopAssumesTheCommunesPack(t *testing.T) {
	t.Parallel()
	for pack, suffix := range map[string]string{"commune": "", "party": "/party", "front": "/front"} {
		t.Run(pack, func(t *testing.T) {
			t.Parallel()
			log := &notes{}
			server, office := joinedPair(t, suffix, log)
			now := time.Now()
			task := signIn(t, office).ask("POST", "collections/tasks/records", object{"values": object{
				"NoiDung": "Họp thôn", "NgayGiao": now, "Han": now.AddDate(0, 0, 3),
			}})["id"].(string)
			eventually(t, "the task in the server's figures", func() error {
				return wantOneTask(signIn(t, server), "01290"+suffix)
			})
			samples := map[string][]string{
				"{c}": {"tasks", "dossiers"}, "{register}": {"outgoing"}, "records/{id}": {task},
				"figures/{id}": {"tasks.open"}, "sets/{id}": {"operations", "morning", "province"},
				"reports/{id}": {"unknown", "dossiers_2026-01-01_2026-01-31", now.UTC().Format("tt0601021504")},
				"{commune}":    {url.PathEscape("01290" + suffix)}, "{year}": {now.Format("2006")},
				"{period}": {now.Format("2006-01")}, "{code}": {"1.001193"},
			}
			for kind, d := range map[string]*daemon.Daemon{"server": server, "office": office} {
				runWaitingLoops(t, kind, d)
				tryEveryRoute(t, kind, d, samples)
			}
			for line := range strings.Lines(log.String()) {
				if strings.Contains(line, "level=ERROR") || strings.Contains(line, "a background task failed") {
					t.Error(line)
				}
			}
		})
	}
}

// joinedPair runs a server and an office that has joined it. suffix follows their codes.
func joinedPair(t *testing.T, suffix string, log io.Writer) (server, office *daemon.Daemon) {
	opts, serverDir, officeDir := inviting(), filepath.Join(t.TempDir(), "server"), filepath.Join(t.TempDir(), "office")
	opts.Log = slog.New(slog.NewTextHandler(log, nil))
	opts.Roadmap = shippedRoadmap(t)
	opts.OrganisationRoadmap = testkit.Must(os.ReadFile("../../../deploy/roadmap/organisations.yaml"))
	_, err := daemon.FoundProvince(t.Context(), serverDir, founding.ProvinceRequest{
		Province: "04" + suffix, Officer: "Lò Thị Mẫu", Password: "mật khẩu quản trị", Passphrase: passphrase,
		HTTP: "127.0.0.1:0", Listen: ownAddress(), Practice: true,
	}, opts)
	noError(t, err)
	request := officeRequest()
	request.Commune += suffix
	_, err = daemon.Found(t.Context(), officeDir, request, opts)
	noError(t, err)
	server, office = runningWith(t, serverDir, opts), runningWith(t, officeDir, opts)
	desk := testkit.Must(server.Province())
	testkit.Must(desk.Certify(province.CertifyOrder{Passphrase: passphrase})) // This opens the key.
	testkit.Must(desk.Invite("Lò Thị Mẫu", province.InviteOrder{Communes: []string{request.Commune}, Days: 3}))
	testkit.Must(office.JoinBy(t.Context(), provincejoin.Request{Code: server.Letter(request.Commune), Yes: true}))
	return server, office
}

func wantOneTask(admin *browser, office string) error {
	path := "figures/tasks.open/rows?commune=" + url.QueryEscape(office)
	if status, answer := admin.try("GET", path, ""); status != http.StatusOK || !strings.Contains(answer, "Họp thôn") {
		return fmt.Errorf("%d %s", status, answer)
	}
	return nil
}

// try sends a request, and returns the answer's status and text. A handler that panics gives the status 500.
func (b *browser) try(method, path, body string) (int, string) {
	ctx, cancel := context.WithTimeout(b.t.Context(), time.Minute)
	defer cancel()
	r := testkit.Must(http.NewRequestWithContext(ctx, method, b.url+path, strings.NewReader(body)))
	r.Header.Set("Content-Type", "application/json")
	r.Header.Set("X-Vungxa-Session", b.secret)
	r.AddCookie(b.cookie)
	answer, err := http.DefaultClient.Do(r)
	if err != nil {
		return http.StatusInternalServerError, err.Error()
	}
	defer answer.Body.Close()
	if answer.Header.Get("Content-Type") == "text/event-stream" { // It never ends.
		return answer.StatusCode, ""
	}
	return answer.StatusCode, string(testkit.Must(io.ReadAll(answer.Body)))
}

// bodySchema is what the API's description says about a request's body, or about a part of it.
type bodySchema struct {
	Ref        string `json:"$ref"`
	Type       any
	Format     string
	Enum       []any
	Required   []string
	Properties map[string]bodySchema
}

// least returns the smallest value that has all required parts, so that a request gets as far as its handler. Its texts
// are empty, so it names no file and no host.
func (s bodySchema) least(named map[string]bodySchema) any {
	if s.Ref != "" {
		return named[filepath.Base(s.Ref)].least(named)
	}
	switch {
	case len(s.Enum) > 0:
		return s.Enum[0]
	case s.Format == "date-time":
		return time.Now()
	case s.Type == "object":
		value := object{}
		for _, name := range s.Required {
			value[name] = s.Properties[name].least(named)
		}
		return value
	}
	return object{"string": "", "integer": 0, "number": 0, "boolean": false, "array": []any{}}[fmt.Sprint(s.Type)]
}

func tryEveryRoute(t *testing.T, kind string, d *daemon.Daemon, samples map[string][]string) {
	var described struct {
		Components struct{ Schemas map[string]bodySchema }
		Paths      map[string]map[string]struct {
			RequestBody struct {
				Content map[string]struct{ Schema bodySchema }
			}
		}
	}
	admin := signIn(t, d)
	_, document := admin.try("GET", "openapi.json", "")
	noError(t, json.Unmarshal([]byte(document), &described))
	answered := 0
	// Writes come first, so that the reading routes also meet what they have saved.
	for _, method := range []string{"POST", "PUT", "PATCH", "GET", "DELETE"} {
		for _, full := range slices.Sorted(maps.Keys(described.Paths)) {
			operation, served := described.Paths[full][strings.ToLower(method)]
			template, isPages := strings.CutPrefix(full, "/api/v0/")
			if !served || !isPages || template == "session" && method != "GET" {
				continue
			}
			body := operation.RequestBody.Content["application/json"].Schema.least(described.Components.Schemas)
			inputs := append([]string{string(testkit.Must(json.Marshal(body)))}, furtherInputs(method+" "+template)...)
			for _, path := range fillPath(template, samples) {
				for i, input := range inputs {
					query := ""
					if method == "GET" && i > 0 {
						query = "?" + input
					}
					status, answer := admin.try(method, path+query, input)
					if status >= http.StatusInternalServerError && status != http.StatusServiceUnavailable {
						t.Errorf("the %s fails at %s %s %s: %d %s", kind, method, path, input, status, answer)
					}
					if status < http.StatusBadRequest {
						answered++
					}
				}
			}
		}
	}
	if status, _ := admin.try("GET", "node", ""); status != http.StatusOK || answered < 80 {
		t.Errorf("the %s has granted only %d requests, and ends with the status %d", kind, answered, status)
	}
}

// fillPath returns a route's paths with the samples of each parameter, which are found by its name, or by that and the
// word before it.
func fillPath(template string, samples map[string][]string) (paths []string) {
	found := wordAndParameter.FindStringSubmatch(template)
	if found == nil {
		return []string{template}
	}
	values := slices.Concat(samples[found[0]], samples[found[1]])
	if len(values) == 0 {
		values = []string{"1"}
	}
	for _, value := range values {
		paths = append(paths, fillPath(strings.Replace(template, found[1], value, 1), samples)...)
	}
	return paths
}

// runWaitingLoops runs a pass of each loop whose first one isn't due yet, and expects that no other has failed.
func runWaitingLoops(t *testing.T, kind string, d *daemon.Daemon) {
	var answer struct{ Loops []maintenance.LoopStatus }
	_, text := signIn(t, d).try("GET", "node/loops", "")
	noError(t, json.Unmarshal([]byte(text), &answer))
	for _, l := range d.Loops() {
		i := slices.IndexFunc(answer.Loops, func(s maintenance.LoopStatus) bool { return s.Name == l.Name })
		switch {
		case i < 0:
			t.Errorf("the %s doesn't run its loop %s", kind, l.Name)
		case answer.Loops[i].LastError != "":
			t.Errorf("the %s's loop %s has failed: %s", kind, l.Name, answer.Loops[i].LastError)
		case answer.Loops[i].LastRunMS == 0:
			if err := l.Run(t.Context()); err != nil {
				t.Errorf("the %s's loop %s fails: %v", kind, l.Name, err)
			}
		}
	}
}

// furtherInputs returns the bodies or queries that take a route further than the least one does.
func furtherInputs(route string) (inputs []string) {
	if route != "POST province/rules/try" {
		return growthInputs[route]
	}
	for _, rule := range []string{
		`"terms", "values": {"So": "tasks", "GioXong": 40}`, `"terms", "values": {"GioXong": 40}`,
		`"slip_forms", "values": {"Phieu": "01"}`, `"own_procedures", "values": {"Ma": "1.001193", "Ten": "Thử"}`,
	} {
		inputs = append(inputs, `{"from": "2049-01-04", "basis": "Thử", "kind": `+rule+`}`)
	}
	return inputs
}

//go:build integration

package daemon_test

import (
	"bytes"
	"context"
	"encoding/base32"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/cookiejar"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/api/client"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/machine/accounts/cmdguard"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/server/members"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
)

// These tests follow a curious colleague and a province's viewer through whole nodes. The rules themselves are tested
// in packages auth, signin, notices and cmdguard.

const (
	adminPassword = "con trâu đi trước"
	otherPassword = "mùa lúa chín vàng"
)

// tab is a browser tab whose requests may be refused.
type tab struct {
	t      *testing.T
	page   string
	client *http.Client
	secret string
}

func newTab(t *testing.T, page string) *tab {
	jar, err := cookiejar.New(nil)
	noError(t, err)
	b := &tab{t: t, page: page, client: &http.Client{Jar: jar, Transport: &http.Transport{}}}
	t.Cleanup(b.client.CloseIdleConnections)
	return b
}

func (b *tab) send(method, path string, body any) (status int, text string) {
	b.t.Helper()
	sent, err := json.Marshal(body)
	noError(b.t, err)
	r, err := http.NewRequest(method, b.page+"api/v0/"+path, bytes.NewReader(sent))
	noError(b.t, err)
	r.Header.Set("Content-Type", "application/json")
	r.Header.Set("X-Vungxa-Session", b.secret)
	response, err := b.client.Do(r)
	noError(b.t, err)
	defer response.Body.Close()
	got, err := io.ReadAll(response.Body)
	noError(b.t, err)
	return response.StatusCode, string(got)
}

func (b *tab) want(status int, method, path string, body any) (answer object) {
	b.t.Helper()
	got, text := b.send(method, path, body)
	if got != status {
		b.t.Fatalf("%s %s: status %d; want %d: %s", method, path, got, status, text)
	}
	_ = json.Unmarshal([]byte(text), &answer) // Some answers are empty, or lists.
	return answer
}

func (b *tab) signIn(credentials object) (nextStep any) {
	b.t.Helper()
	answer := b.want(200, "POST", "session", credentials)
	b.secret = answer["secret"].(string)
	return answer["next_step"]
}

// enter signs in with a one-time code, which is of no use until a password is set.
func enter(t *testing.T, page string, code any, password string) *tab {
	t.Helper()
	b := newTab(t, page)
	if step := b.signIn(object{"code": code}); step != "password" {
		t.Fatalf("after a code, the next step is %v", step)
	}
	b.want(401, "GET", "node", nil)
	b.want(422, "PUT", "session/password", object{"password": "Matkhau@123"})
	b.want(204, "PUT", "session/password", object{"password": password})
	return b
}

func consoleCode(t *testing.T, d *daemon.Daemon) string {
	link, err := d.SignIn("")
	noError(t, err)
	_, code, _ := strings.Cut(link.URL, "#code=")
	return code
}

func (b *tab) addOfficer(name string, roles ...string) (code any) {
	b.t.Helper()
	return b.want(201, "POST", "office/officers", object{"name": name, "roles": roles})["code"]
}

// enrol sets up the second factor that the session owes.
func (b *tab) enrol() (printed []any) {
	b.t.Helper()
	b.want(401, "GET", "office/officers", nil)
	text := b.want(200, "POST", "session/second-factor/key", object{})["key"].(string)
	key, err := base32.StdEncoding.DecodeString(text)
	noError(b.t, err)
	return b.want(200, "PUT", "session/second-factor/key", object{"code": testkit.TOTP(key, time.Now())})["codes"].([]any)
}

func (b *tab) wantText(path string, parts ...string) {
	b.t.Helper()
	eventually(b.t, path, func() error {
		_, text := b.send("GET", path, nil)
		for _, part := range parts {
			if !strings.Contains(text, part) {
				return fmt.Errorf("%q is missing from %s", part, text)
			}
		}
		return nil
	})
}

func (b *tab) readNotices() {
	b.t.Helper()
	var ids []any
	for _, n := range b.want(200, "GET", "notices", nil)["notices"].([]any) {
		ids = append(ids, n.(object)["id"])
	}
	if left := b.want(200, "POST", "notices/read", object{"ids": ids})["notices"].([]any); len(left) > 0 {
		b.t.Fatalf("still unread: %v", left)
	}
}

func switchProtection(t *testing.T, dir string, on bool) {
	config, err := datadir.ReadConfig(dir)
	noError(t, err)
	config.Protected = on
	noError(t, config.Write(dir))
}

// strictBox is a protected box with an administrator, Lan, and a chairman, Thắng, who has read his notices.
type strictBox struct {
	*daemon.Daemon
	dir           string
	stop          func()
	lan, chairman *tab
}

func newStrictBox(t *testing.T) strictBox {
	box := strictBox{dir: filepath.Join(provision(t), "box")}
	switchProtection(t, box.dir, true)
	box.Daemon, box.stop = runMember(t, box.dir)
	founder := enter(t, box.URL(), consoleCode(t, box.Daemon), "một câu của người lập")
	box.lan = enter(t, box.URL(), founder.addOfficer("Lan", "quan-tri"), adminPassword)
	box.chairman = enter(t, box.URL(), box.lan.addOfficer("Thắng", "lanh-dao"), otherPassword)
	box.chairman.readNotices()
	return box
}

func TestAnAdministratorCannotQuietlyBecomeTheChairman(t *testing.T) {
	t.Parallel()
	box := newStrictBox(t)
	lan, stranger := box.lan, newTab(t, box.URL())
	if _, listed := stranger.send("GET", "officers", nil); strings.TrimSpace(listed) != "[]" {
		t.Errorf("before signing in, the officers are %s", listed)
	}

	codeForChairman := func() any { return lan.want(200, "POST", "office/officers/thang/code", object{})["code"] }
	enter(t, box.URL(), codeForChairman(), "mật khẩu do kẻ tò mò đặt").readNotices()
	box.chairman.want(401, "GET", "session", nil)
	stranger.want(401, "POST", "session", object{"officer": "thang", "password": otherPassword})
	chairman := enter(t, box.URL(), codeForChairman(), otherPassword)
	if _, text := chairman.send("GET", "notices", nil); strings.Count(text, "replaced the password of Thắng") != 2 {
		t.Errorf("the chairman isn't told of both resets: %s", text)
	}

	enter(t, box.URL(), lan.addOfficer("Bù Nhìn", "lanh-dao"), "mật khẩu của bù nhìn").readNotices()
	lan.want(200, "PUT", "office/officers/lan", object{"name": "Lan", "roles": []string{"quan-tri", "lanh-dao"}})
	lan.readNotices()
	chairman.wantText("notices", "Lan has given Bù Nhìn (bu-nhin) a leader's access",
		"opened the account of Bù Nhìn", "Lan has granted the role Leader to their own account")
	notice := chairman.want(200, "GET", "notices", nil)["notices"].([]any)[0].(object)["id"].(string)
	version := lan.want(200, "GET", "collections/notices/records/"+notice, nil)["version"]
	lan.want(403, "POST", "collections/notices/records/"+notice+"/delete", object{"version": version})
}

func TestCommandsOnAProtectedNodeNeedAnAdministrator(t *testing.T) {
	t.Parallel()
	box := newStrictBox(t)
	control, err := daemon.ReadControl(box.dir)
	noError(t, err)
	door := client.Door{Page: control.URL, Secret: control.Secret, English: true}
	ignore := func(json.RawMessage) error { return nil }
	do := func(job string, request any) error { return door.Do(t.Context(), job, request, ignore, new(any)) }
	admit := func(job string, c cmdguard.Credentials) error {
		var admission cmdguard.Admission
		err := door.Do(t.Context(), cmdguard.Job, cmdguard.Request{Job: job, Credentials: c}, nil, &admission)
		door.Grant = admission.Grant
		return err
	}
	forbidden := func(what string, err error) {
		t.Helper()
		if err == nil || node.CodeOf(err) != node.Forbidden {
			t.Errorf("%s: %v; want it forbidden", what, err)
		}
	}
	for _, job := range []string{"dump", "export", "signin", "tokens", "backup", "database", "kpi", "audit", "invite"} {
		forbidden(job+" without credentials", do(job, object{}))
	}
	forbidden("the chairman's password", admit("dump", cmdguard.Credentials{Password: otherPassword}))
	noError(t, admit("signin", cmdguard.Credentials{Password: adminPassword}))
	forbidden("a grant for another command", do("dump", object{}))
	noError(t, do("signin", object{"officer": "thang"}))
	noError(t, admit("dump", cmdguard.Credentials{Password: adminPassword}))
	noError(t, do("dump", object{}))
	box.chairman.wantText("notices", "Lan asked to run “vungxa dump”")
	box.lan.wantText("office/acts", `"by":"Lan"`, "vungxa signin: Thắng", "A command was refused")

	// Someone who has left can use neither her session nor her token, even after she has come back.
	leaver := enter(t, box.URL(), box.lan.addOfficer("Hoa", "quan-tri"), "một câu của chị Hoa")
	scope := object{"name": "nightly", "rights": []string{}, "collections": []string{}, "commands": []string{"dump"}}
	token := cmdguard.Credentials{Token: leaver.want(200, "POST", "office/tokens", scope)["secret"].(string)}
	box.chairman.wantText("notices", "Hoa made the token “nightly”")
	forbidden("a token for another command", admit("signin", token))
	noError(t, admit("dump", token))
	noError(t, do("dump", object{}))
	hoa := object{"name": "Hoa", "roles": []string{"quan-tri"}, "left": "2020-01-01"}
	box.lan.want(200, "PUT", "office/officers/hoa", hoa)
	leaver.want(401, "GET", "session", nil)
	forbidden("the grant of a token whose maker has left", do("dump", object{}))
	box.lan.wantText("office/tokens", "revoked_ms")
	delete(hoa, "left")
	box.lan.want(200, "PUT", "office/officers/hoa", hoa)
	forbidden("the token after her return", admit("dump", token))

	// At rest the same holds, even after the switch was taken out of node.json.
	box.chairman.readNotices()
	box.stop()
	switchProtection(t, box.dir, false)
	again := daemon.ProtectRequest{Officer: "hoa", Password: "mật khẩu do kẻ tò mò đặt"} // She has none here now.
	if daemon.Protect(t.Context(), box.dir, restOptions(), again, func() { t.Fatal("it is converted again") }) == nil {
		t.Error("protecting the node again has set an administrator's password")
	}
	atRest, err := daemon.OpenStore(box.dir, restOptions())
	noError(t, err)
	try := func(password string) (cmdguard.Admission, error) {
		credentials := cmdguard.Credentials{Password: password}
		return atRest.AdmitAtRest(t.Context(), cmdguard.Request{Job: "dump", Credentials: credentials})
	}
	if admission, err := try(""); err != nil || admission.Needs != cmdguard.NeedsPassword {
		t.Errorf("without a password: %+v, %v", admission, err)
	}
	_, err = try(otherPassword)
	forbidden("the chairman's password at rest", err)
	if admission, err := try(adminPassword); err != nil || admission.Operator.ID != "lan" {
		t.Errorf("with Lan's password: %+v, %v", admission, err)
	}
	closed(t, atRest)
	restarted, _ := runMember(t, box.dir)
	chairman := newTab(t, restarted.URL())
	chairman.signIn(object{"officer": "Thắng", "password": otherPassword})
	chairman.wantText("notices", "Lan asked to run “vungxa dump”")
}

func TestAProvincesOfficersWorkAtEveryMember(t *testing.T) {
	t.Parallel()
	dirs := []string{t.TempDir(), t.TempDir()}
	_, err := daemon.FoundProvince(t.Context(), dirs[0], founding.ProvinceRequest{
		Province: "12", Officer: "Lò Thị Mẫu", Password: adminPassword, Passphrase: passphrase, Listen: ownAddress(),
		Practice: true,
	}, restOptions())
	noError(t, err)
	first, stop := runMember(t, dirs[0])
	invited, err := first.Admin().Invite(t.Context(), members.ChangeRequest{Passphrase: passphrase})
	noError(t, err)
	joining := members.NewMember{Code: invited.Code, Machine: "Máy hai", Listen: ownAddress()}
	noError(t, members.Join(t.Context(), dirs[1], joining, restOptions().Rand))
	switchProtection(t, dirs[1], true)
	second, _ := runMember(t, dirs[1])
	whole(t, second)
	stop()
	switchProtection(t, dirs[0], true)
	first, _ = runMember(t, dirs[0])
	whole(t, first)

	founder, password := newTab(t, first.URL()), object{"officer": "Lò Thị Mẫu", "password": adminPassword}
	if step := founder.signIn(password); step != "enrol" {
		t.Fatalf("the founder's next step is %v", step)
	}
	printed := founder.enrol()
	founder.want(422, "POST", "office/officers", object{"name": "Sơn", "roles": []string{"lanh-dao"}})
	founder.addOfficer("Sơn", "tinh-quan-tri")
	founder.want(200, "PUT", "office/sign-in", object{"idle_minutes": 5})
	eventually(t, "the second member to know Sơn", func() error { _, err := second.SignIn("son"); return err })
	code := founder.want(200, "POST", "office/officers/son/code", object{"device": second.Info().Device})["code"]
	son := enter(t, second.URL(), code, otherPassword)
	son.enrol()
	son.wantText("session", `"idle_seconds":300`)

	// A visit to the first member's page follows that member's rules.
	visited, err := second.Visit(t.Context(), first.Info().Device)
	noError(t, err)
	visitor := newTab(t, visited.URL)
	if step := visitor.signIn(password); step != "second_factor" {
		t.Fatalf("a visitor's next step is %v", step)
	}
	visitor.want(401, "GET", "office/officers", nil)
	visitor.want(401, "POST", "session/second-factor/key", object{"password": adminPassword})
	visitor.want(204, "POST", "session/second-factor", object{"code": printed[0]})
	visitor.want(200, "GET", "office/officers", nil)

	// The founder, who is named in node.json, is an administrator until someone changes that.
	son.want(200, "PUT", "office/officers/lo-thi-mau", object{"name": "Lò Thị Mẫu", "roles": []string{"tinh-xem"}})
	founder.wantText("session", `"rights":["figures"]`)
}

// marker is in every text that the viewer must not get.
const marker = "Zqxmarker"

// saveMarkedRecords gives each register a record whose free texts all have the marker.
func saveMarkedRecords(t *testing.T, d *daemon.Daemon) (ids map[string]string) {
	ids = map[string]string{}
	for _, c := range d.Pack().Collections {
		if c.Place == schema.PlaceSettings || c.KeptBy != "" {
			continue
		}
		values := object{}
		for _, f := range c.Fields {
			switch {
			case f.KeptBy != "" || f.Link != nil:
			case f.Type == schema.Multiline || f.Type == schema.Text && (f.Person || f.Required):
				values[f.Name] = marker
			case f.Type == schema.Code && f.Required:
				values[f.Name] = "1.001193"
				if items := d.Pack().CodeLists[f.List].Items; len(items) > 0 {
					values[f.Name] = items[0].Code
				}
			case f.Type == schema.Date && f.Required:
				values[f.Name] = time.Now().Format(time.DateOnly)
			case f.Type == schema.Datetime && (f.Required || c.KPI != nil && f.Name == c.KPI.Received):
				values[f.Name] = time.Now().Add(-time.Minute).UnixMilli()
			}
		}
		saved, err := d.Engine().Save(t.Context(), engine.Save{
			Officer: "mot-cua", Class: crdt.ClassRecords, Changes: []engine.Change{{Collection: c.ID, Values: values}},
		})
		if err == nil {
			ids[c.ID] = saved[0].String()
		} else if c.ID == "dossiers" || c.ID == "petitions" {
			t.Fatalf("%s: %v", c.ID, err)
		}
	}
	return ids
}

// everyRequest returns requests for all operations of the OpenAPI document, about each marked record and each figure.
func everyRequest(t *testing.T, pack *schema.Pack, records map[string]string) (requests [][2]string) {
	spec, err := daemon.Spec()
	noError(t, err)
	var document struct{ Paths map[string]map[string]any }
	noError(t, json.Unmarshal(spec, &document))
	parameter := regexp.MustCompile(`\{\w+\}`)
	for template, operations := range document.Paths {
		template = strings.TrimPrefix(template, "/api/v0/")
		paths := []string{template, template + "?q=" + marker}
		for collection, id := range records {
			if strings.Contains(template, "{c}") {
				paths = append(paths, strings.NewReplacer("{c}", collection, "{id}", id).Replace(template))
			}
		}
		for _, figure := range pack.Figures {
			if strings.HasPrefix(template, "figures/") {
				for _, by := range []string{"", "?by=officer", "?by=commune", "?by=hamlet", "?by=department"} {
					paths = append(paths, strings.Replace(template, "{id}", figure.ID, 1)+by)
				}
			} else if template == "overview/communes" {
				paths = append(paths, template+"?figures="+figure.ID)
			}
		}
		for _, set := range pack.FigureSets {
			if strings.HasPrefix(template, "overview/sets/") {
				paths = append(paths, "overview/sets/"+set.ID)
			}
		}
		for method := range operations {
			for _, path := range paths {
				// The stream never ends and carries only positions. Signing out would end the walk.
				if template != "events" && (template != "session" || method != "delete") {
					path = parameter.ReplaceAllString(path, "01290")
					requests = append(requests, [2]string{strings.ToUpper(method), path})
				}
			}
		}
	}
	return requests
}

func TestAProvincesViewerGetsFiguresAndNoCitizen(t *testing.T) {
	t.Parallel()
	province := foundedProvince(t)
	dir := filepath.Join(t.TempDir(), "office")
	_, err := daemon.Found(t.Context(), dir, officeRequest(), foundingOptions())
	noError(t, err)
	office := running(t, dir)
	joinProvince(t, province, office)
	records := saveMarkedRecords(t, office)

	admin, viewer := newTab(t, province.URL()), newTab(t, province.URL())
	admin.signIn(object{"code": consoleCode(t, province)})
	for collection, id := range records {
		if c, _ := office.Pack().Collection(collection); !c.Confidential { // A province shows those to nobody.
			admin.wantText("collections/"+collection+"/records/"+id, id)
		}
	}
	admin.wantText("collections/dossiers/records/"+records["dossiers"], marker)
	viewer.signIn(object{"code": admin.addOfficer("Trưởng phòng", "tinh-xem")})
	figures := 0
	for _, request := range everyRequest(t, province.Pack(), records) {
		status, text := viewer.send(request[0], request[1], object{})
		if status < 400 && strings.Contains(text, marker) {
			t.Errorf("%s gives the viewer a citizen: %.300s", request, text)
		}
		if status == 200 && strings.HasPrefix(request[1], "figures/") {
			figures++
		}
	}
	if figures == 0 {
		t.Error("the viewer got no figure")
	}
	viewer.want(200, "GET", "kpis", nil)
	viewer.want(403, "GET", "node/status", nil)
	viewer.want(403, "POST", "node/doctor", nil)
	admin.want(200, "POST", "province/rules", object{
		"kind": "copy_fees", "from": "2026-01-01", "basis": "QĐ 12", "values": object{"TrangDau": 2, "TrangSau": 1},
	})
	if _, text := viewer.send("GET", "rules", nil); !strings.Contains(text, "QĐ 12") || strings.Contains(text, "Mẫu") {
		t.Errorf("the viewer should get the rules without their author: %.300s", text)
	}
}

func noError(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func runMember(t *testing.T, dir string) (d *daemon.Daemon, stop func()) {
	opts := restOptions()
	opts.Listen = "127.0.0.1:0"
	d, err := daemon.New(dir, opts)
	noError(t, err)
	ctx, cancel := context.WithCancel(context.Background())
	var group errgroup.Group
	group.Go(func() error { return errors.Join(d.Run(ctx), d.Close()) })
	stop = func() { cancel(); noError(t, group.Wait()) }
	t.Cleanup(stop)
	return d, stop
}

func whole(t *testing.T, d *daemon.Daemon) {
	untilSo(t, func() error {
		all, err := d.Admin().Members(t.Context())
		if err == nil && all.State != "whole" {
			err = fmt.Errorf("%+v", all)
		}
		return err
	})
}

// untilSo asks until nothing is against it.
func untilSo(t *testing.T, holds func() error) {
	t.Helper()
	again, late := time.NewTicker(100*time.Millisecond), time.After(2*time.Minute)
	defer again.Stop()
	for err := holds(); err != nil; err = holds() {
		select {
		case <-again.C:
		case <-late:
			t.Fatal(err)
		}
	}
}

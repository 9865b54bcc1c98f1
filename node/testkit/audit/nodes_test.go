//go:build integration

package audit

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/machine/accounts/signin"
	"github.com/vungxa/vungxa/node/peers/joining/founding"
	"github.com/vungxa/vungxa/node/peers/joining/officejoin"
	"github.com/vungxa/vungxa/node/peers/joining/provincejoin"
	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
)

const (
	communeCode, provinceCode = "01290", "04"
	passphrase                = "bảy con trâu qua suối lúc trời mưa"
)

// network is the four nodes. Their clock stands still until the test moves it.
type network struct {
	t                *testing.T
	nowMS            atomic.Int64
	office           [2]*machine
	province, centre *machine
}

func (n *network) now() time.Time { return time.UnixMilli(n.nowMS.Load()).In(vietnam) }

func (n *network) options() daemon.Options {
	return daemon.Options{
		Now: n.now, PacketClock: time.Now, Rand: rand.Reader, Log: slog.New(slog.DiscardHandler),
		Network: testkit.Loopback(),
	}
}

func newNetwork(t *testing.T, now time.Time) *network {
	n := &network{t: t}
	n.nowMS.Store(now.UnixMilli())
	n.centre, n.province = n.foundServer("the centre", places.Country.Code), n.foundServer("the province", provinceCode)
	n.province.join(n.centre, provinceCode)

	first, second := filepath.Join(t.TempDir(), "first"), filepath.Join(t.TempDir(), "second")
	testkit.Must(daemon.Found(t.Context(), first, founding.OfficeRequest{
		Commune: communeCode, Officer: "Nông Thị Hoa", Password: passphrase, HTTP: "127.0.0.1:0", Practice: true,
	}, n.options()))
	configure := func(c *datadir.Config) {
		free := testkit.Must(net.Listen("tcp", testkit.Loopback()+":0"))
		testkit.Check(t, free.Close())
		c.Sync, c.Demo = free.Addr().String(), true // Only a demo keeps residents without being protected.
	}
	n.office[0] = n.start("the main machine", first, configure)
	n.office[0].join(n.province, communeCode)
	invitation := n.office[0].do(admin, "POST", "office/invitation", nil)
	request := officejoin.Request{
		Code: invitation.text("code"), Address: invitation.list("addresses")[0].text(""), Machine: "Laptop",
	}
	agree := func(context.Context, officejoin.Comparison) (bool, error) {
		_, err := n.office[0].try(admin, "PUT", "office/invitation/words", object{"same": true})
		return true, err
	}
	testkit.Must(testkit.Must(daemon.NewNewcomer(second, "127.0.0.1:0", n.options())).Join(t.Context(), request, agree))
	n.office[1] = n.start("the laptop", second, configure)
	return n
}

func (n *network) foundServer(name, code string) *machine {
	dir := filepath.Join(n.t.TempDir(), "server")
	testkit.Must(daemon.FoundProvince(n.t.Context(), dir, founding.ProvinceRequest{
		Province: code, Officer: "Lò Thị Mẫu", Passphrase: passphrase,
		HTTP: "127.0.0.1:0", Listen: testkit.Loopback() + ":0", Practice: true,
	}, n.options()))
	m := n.start(name, dir, func(c *datadir.Config) {
		if code == provinceCode {
			c.Public = "127.0.0.1:0"
		}
	})
	m.do(admin, "POST", "province/certify", object{"passphrase": passphrase})
	return m
}

func (n *network) start(name, dir string, configure func(*datadir.Config)) *machine {
	config := testkit.Must(datadir.ReadConfig(dir))
	configure(config)
	testkit.Check(n.t, config.Write(dir))
	d := testkit.Must(daemon.New(dir, n.options()))
	var running sync.WaitGroup
	running.Go(func() {
		if err := errors.Join(d.Run(n.t.Context()), d.Close()); err != nil {
			n.t.Errorf("%s: %v", name, err)
		}
	})
	n.t.Cleanup(running.Wait)
	return &machine{Daemon: d, t: n.t, name: name, sessions: map[string]http.Header{}}
}

// await ends the test unless something comes true.
func await(t *testing.T, what string, holds func() bool) {
	t.Helper()
	again, late := time.Tick(5*time.Millisecond), time.After(2*time.Minute)
	for !holds() {
		select {
		case <-again:
		case <-late:
			t.Fatalf("waited in vain for %s", what)
		}
	}
}

// machine is a running node.
type machine struct {
	*daemon.Daemon
	t        *testing.T
	name     string
	sessions map[string]http.Header // by officer
}

// admin stands for the officer who has founded a node.
const admin = ""

func (m *machine) join(server *machine, code string) {
	server.do(admin, "POST", "province/invitations", object{"communes": []string{code}, "days": 3})
	letters := server.do(admin, "POST", "province/letters", object{"communes": []string{code}})
	typed := regexp.MustCompile(`<b>([^<]+/)<br>([A-Z0-9-]+)</b>`).FindStringSubmatch(letters.text(""))
	testkit.Must(m.JoinBy(m.t.Context(), provincejoin.Request{Code: typed[1] + typed[2], Yes: true}))
}

// catchUp waits until the machine has all that some others have of the commune.
func (m *machine) catchUp(others ...*machine) {
	scope := downlink.ScopeOf(communeCode)
	for _, other := range others {
		for log, head := range testkit.Must(other.Engine().Heads(scope)) {
			await(m.t, m.name+" to hear from "+other.name, func() bool {
				return testkit.Must(m.Engine().Heads(scope))[log].Seq >= head.Seq
			})
		}
	}
}

func fetch(method, url string, header http.Header, body any) (*http.Response, []byte) {
	var content []byte
	if body != nil {
		content = testkit.Must(json.Marshal(body))
	}
	request := testkit.Must(http.NewRequest(method, url, bytes.NewReader(content)))
	request.Header = http.Header{"Content-Type": {"application/json"}, "Accept-Language": {"en"}}
	for name, values := range header {
		request.Header[name] = values
	}
	response := testkit.Must(http.DefaultClient.Do(request))
	defer response.Body.Close()
	return response, testkit.Must(io.ReadAll(response.Body))
}

func (m *machine) signIn(officer string) {
	var link signin.Link
	await(m.t, "the officers at "+m.name, func() bool {
		var err error
		link, err = m.SignIn(officer)
		return err == nil
	})
	_, code, _ := strings.Cut(link.URL, "#code=")
	response, content := fetch("POST", m.URL()+"api/v0/session", nil, object{"code": code})
	cookie, _, _ := strings.Cut(response.Header.Get("Set-Cookie"), ";")
	m.sessions[officer] = http.Header{"Cookie": {cookie}, "X-Vungxa-Session": {decode(m.t, content).text("secret")}}
}

// try makes a request as an officer, who signs in if she has no session or it has expired.
func (m *machine) try(officer, method, path string, body any) (answer, error) {
	response, content := fetch(method, m.URL()+"api/v0/"+path, m.sessions[officer], body)
	if response.StatusCode == http.StatusUnauthorized {
		m.signIn(officer)
		response, content = fetch(method, m.URL()+"api/v0/"+path, m.sessions[officer], body)
	}
	if response.StatusCode >= http.StatusBadRequest {
		return answer{}, fmt.Errorf("%s: %s %s: %s", m.name, method, path, bytes.TrimSpace(content))
	}
	return decode(m.t, content), nil
}

// do makes a request that must succeed.
func (m *machine) do(officer, method, path string, body any) answer {
	m.t.Helper()
	a, err := m.try(officer, method, path, body)
	testkit.Check(m.t, err)
	return a
}

type object = map[string]any

// answer is a decoded response, or a part of one.
type answer struct{ value any }

// decode returns a response's JSON. A stream becomes the list of its lines.
func decode(t *testing.T, content []byte) answer {
	var lines []any
	d := json.NewDecoder(bytes.NewReader(content))
	for d.UseNumber(); d.More(); {
		lines = append(lines, nil)
		testkit.Check(t, d.Decode(&lines[len(lines)-1]))
	}
	if len(lines) == 1 {
		return answer{lines[0]}
	}
	return answer{lines}
}

// at follows a path of keys, such as "card.now". What is missing has the value nil.
func (a answer) at(path string) answer {
	for key := range strings.FieldsFuncSeq(path, func(r rune) bool { return r == '.' }) {
		fields, _ := a.value.(object)
		a.value = fields[key]
	}
	return a
}

func (a answer) text(path string) string {
	if value := a.at(path).value; value != nil {
		return fmt.Sprint(value)
	}
	return ""
}

// number returns a whole number, or 0 if it is missing.
func (a answer) number(path string) int {
	if n, ok := a.at(path).value.(json.Number); ok {
		return int(testkit.Must(n.Int64()))
	}
	return 0
}

func (a answer) list(path string) (all []answer) {
	items, _ := a.at(path).value.([]any)
	for _, item := range items {
		all = append(all, answer{item})
	}
	return all
}

// find returns the item of a list that has a text under a key.
func (a answer) find(path, key, text string) answer {
	for _, item := range a.list(path) {
		if item.text(key) == text {
			return item
		}
	}
	return answer{}
}

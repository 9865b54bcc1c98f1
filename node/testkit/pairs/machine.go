package pairs

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/crdt/wire"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/testkit"
)

// Machine is an open node that doesn't sync or run its loops by itself.
type Machine struct {
	Page   http.Handler
	URL    string // of the page, with a final slash
	Device string
	Engine *engine.Engine
	Files  *attach.Store
	Pack   func() *schema.Pack
	SaveIn downlink.SaveIn // of a province
	// Code returns a one-time code with which an officer signs in.
	Code func(officer string) string
	// Work makes a pass of the background loops that react to records. The sweep for restricted ones reads whole
	// registers, so it runs only on request.
	Work  func(sweep bool) error
	Close func()

	sessions map[string]http.Header // by officer
	stale    map[string]bool        // the questions that earlier runs have left
	counts   string                 // of the inbox, when it held only those
}

// push gives one machine the entries of another, and reports whether there were any.
func push(t testing.TB, scope crdt.Scope, from, to *Machine) (sent bool) {
	held := testkit.Must(to.Engine.Heads(scope))
	for log, head := range testkit.Must(from.Engine.Heads(scope)) {
		for seq := held[log].Seq; seq < head.Seq; {
			segment := testkit.Must(from.Engine.Segment(log, seq, head.Seq))
			testkit.Check(t, to.Engine.Ingest(t.Context(), []*wire.Segment{segment}))
			seq, sent = segment.Last(), true
		}
	}
	return sent
}

// pushFiles gives one machine the attachments of another.
func pushFiles(t testing.TB, from, to *Machine) {
	testkit.Check(t, from.Files.Each(t.Context(), func(h attach.Hash) error {
		if has, err := to.Files.Has(h); has || err != nil {
			return err
		}
		file := testkit.Must(from.Files.Open(h))
		_, _, err := to.Files.Put(t.Context(), file)
		return errors.Join(err, file.Close())
	}, func(damaged attach.Finding) { t.Error(damaged) }))
}

type object = map[string]any

// connection lets the routes that take long set their deadlines.
type connection struct{ *httptest.ResponseRecorder }

func (connection) SetReadDeadline(time.Time) error  { return nil }
func (connection) SetWriteDeadline(time.Time) error { return nil }

// request sends a body as JSON, unless it is a file.
func (m *Machine) request(session http.Header, method, path string, body any) *httptest.ResponseRecorder {
	content, isFile := body.([]byte)
	if !isFile && body != nil {
		content = testkit.Must(json.Marshal(body))
	}
	r := httptest.NewRequest(method, m.URL+"api/v0/"+path, bytes.NewReader(content))
	r.RemoteAddr, r.Header = "127.0.0.1:1", session.Clone()
	r.Header.Set("Content-Type", "application/json")
	r.Header.Set("Accept-Language", "en")
	w := httptest.NewRecorder()
	m.Page.ServeHTTP(connection{w}, r)
	return w
}

// session returns the headers of an officer's session, and signs her in if she has none.
func (m *Machine) session(t testing.TB, officer string) http.Header {
	if m.sessions == nil {
		m.sessions = map[string]http.Header{}
	}
	if m.sessions[officer] == nil {
		w := m.request(http.Header{}, "POST", "session", object{"code": m.Code(officer)})
		if w.Code >= http.StatusBadRequest {
			t.Fatalf("%s can't sign in: %s", officer, w.Body)
		}
		cookie, _, _ := strings.Cut(w.Header().Get("Set-Cookie"), ";")
		m.sessions[officer] = http.Header{"Cookie": {cookie}, "X-Vungxa-Session": {decode(t, w).text("secret")}}
	}
	return m.sessions[officer]
}

// answer is a decoded response, or a part of one.
type answer struct{ value any }

// decode returns a response's JSON. Of a stream it returns the last line.
func decode(t testing.TB, w *httptest.ResponseRecorder) (last answer) {
	for d := json.NewDecoder(w.Body); d.More(); {
		last = answer{}
		testkit.Check(t, d.Decode(&last.value))
	}
	return last
}

// at follows a path of keys and indexes, such as "items.0.id". What is missing has the value nil.
func (a answer) at(path string) answer {
	for key := range strings.FieldsFuncSeq(path, func(r rune) bool { return r == '.' }) {
		fields, _ := a.value.(object)
		items, _ := a.value.([]any)
		a.value = fields[key]
		if i, err := strconv.Atoi(key); err == nil && i < len(items) {
			a.value = items[i]
		}
	}
	return a
}

func (a answer) text(path string) string {
	if value := a.at(path).value; value != nil {
		return fmt.Sprint(value)
	}
	return ""
}

func (a answer) list(path string) (all []answer) {
	items, _ := a.at(path).value.([]any)
	for _, item := range items {
		all = append(all, answer{item})
	}
	return all
}

// each returns one text of every item of a list.
func (a answer) each(path, key string) (all []string) {
	for _, item := range a.list(path) {
		all = append(all, item.text(key))
	}
	return all
}

// having returns the items of a list that mention a text anywhere.
func (a answer) having(path, text string) (all []answer) {
	for _, item := range a.list(path) {
		if strings.Contains(item.text(""), text) {
			all = append(all, item)
		}
	}
	return all
}

// first is like having for one item.
func (a answer) first(path, text string) answer { return append(a.having(path, text), answer{})[0] }

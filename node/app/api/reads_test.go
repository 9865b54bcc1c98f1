package api

import (
	"fmt"
	"net/http/httptest"
	"os"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

type readAnswer struct {
	status int
	body   string
}

// readTogether returns the answers in the order of the reads.
func (b *tab) readTogether(reads ...Read) []readAnswer {
	b.o.t.Helper()
	a := b.ask("POST", "/api/v0/reads", fieldValues{"reads": reads})
	a.is(200)
	answers := make([]readAnswer, len(reads))
	for event := range strings.SplitSeq(strings.TrimSuffix(string(a.raw), "\n\n"), "\n\n") {
		var index, status int
		name, data, _ := strings.Cut(event, "\ndata: ")
		_, err := fmt.Sscanf(name, "event: %d %d", &index, &status)
		b.o.must(err)
		answers[index] = readAnswer{status, data}
	}
	return answers
}

func TestReadsGetWhatEachWouldGetAloneAndAreLoggedLikeIt(t *testing.T) {
	o, log := loggedOffice(t)
	lan := o.signIn("lan")
	id := lan.create("Đường hỏng\nở bản Lĩnh")["id"].(string)
	reads := []Read{
		{Path: "/api/v0/session"}, {Path: "/api/v0/sticks"}, {Path: "/api/v0/today?limit=3"},
		{Path: "/api/v0/today?limit=many"}, {Path: "/api/v0/office/officers"}, {Path: "/api/v0/nothing"},
		{Path: "/api/v0/collections/petitions/records/" + id},
		{Path: "/api/v0/collections/petitions/search", Search: []byte(`{"limit":1}`)},
		{Path: "/api/v0/collections/households/search", Search: []byte(`{"limit":1}`)},
	}
	logged := func() (events []string) {
		for _, e := range log.take() {
			events = append(events, fmt.Sprint(e))
		}
		return slices.Sorted(slices.Values(events))
	}
	for _, b := range []*tab{lan, lan.with("Accept-Language", "en"), lan.specialist(nil)} {
		log.take()
		var want []readAnswer
		for _, read := range reads {
			method, body := "GET", any(nil)
			if read.Search != nil {
				method, body = "POST", read.Search
			}
			a := b.ask(method, read.Path, body)
			want = append(want, readAnswer{a.StatusCode, strings.TrimSpace(string(a.raw))})
		}
		wantLogged := logged()
		for i, got := range b.readTogether(reads...) {
			if got != want[i] {
				t.Errorf("%s gets %v; alone it gets %v", reads[i].Path, got, want[i])
			}
		}
		if got := logged(); len(got) == 0 || !slices.Equal(got, wantLogged) {
			t.Errorf("the access log has %q; want %q", got, wantLogged)
		}
	}
}

func TestReadsNeitherWriteNorStream(t *testing.T) {
	b := newOffice(t).signIn("lan")
	record := b.create("Đường hỏng")
	address := "/api/v0/collections/petitions/records/" + record["id"].(string)
	version := fmt.Appendf(nil, `{"version":%q}`, record["version"])
	for path, want := range map[string]int{
		address + "/delete": 404, "/api/v0/reads": 404, "/api/v0/events": 406, "/metrics": 404, "no address": 404,
		"/api/v0/../../index.html": 406,
	} {
		if got := b.readTogether(Read{Path: path, Search: version})[0].status; got != want {
			t.Errorf("%s gets %d; want %d", path, got, want)
		}
	}
	if now := b.ask("GET", address, nil).json["version"]; now != record["version"] {
		t.Errorf("the record has become version %v", now)
	}
	b.ask("POST", "/api/v0/reads", fieldValues{"reads": make([]Read, 65)}).is(422)
}

// slowClient takes 64 KiB a second, and only counts them.
type slowClient struct {
	*httptest.ResponseRecorder
	wait     func(time.Duration)
	deadline time.Time
	taken    atomic.Int64
}

func (c *slowClient) SetWriteDeadline(at time.Time) error { c.deadline = at; return nil }

func (c *slowClient) WriteString(text string) (int, error) {
	if c.wait(time.Duration(len(text)) * time.Second / (64 << 10)); time.Now().After(c.deadline) {
		return 0, os.ErrDeadlineExceeded
	}
	c.taken.Add(int64(len(text)))
	return len(text), nil
}

func TestLargeReadsWaitForASlowClientAndAllArrive(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const size = 1 << 20
		client, body := &slowClient{ResponseRecorder: httptest.NewRecorder(), wait: time.Sleep}, make([]byte, size)
		var made atomic.Int64
		var tooMany atomic.Bool
		answerReads(client, make([]Read, 64), func(Read) (int, []byte) {
			if made.Add(size)-client.taken.Load() > 8*size {
				tooMany.Store(true)
			}
			return 200, body
		})
		if tooMany.Load() || client.taken.Load() < 64*size {
			t.Errorf("more than eight answers held at once: %v; %d bytes arrived", tooMany.Load(), client.taken.Load())
		}
	})
}

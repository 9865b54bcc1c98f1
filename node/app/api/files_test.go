package api

import (
	"bytes"
	"image"
	"image/png"
	"io"
	"net/http"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/storage/attach"
)

func (b *tab) attach(r map[string]any, name string, content []byte) *answer {
	b.o.t.Helper()
	return b.ask("POST", pathOf(r)+"/files?name="+name, bytes.NewReader(content))
}

func filesIn(a *answer) (files []map[string]any) {
	for _, f := range a.json["files"].([]any) {
		files = append(files, f.(map[string]any))
	}
	return files
}

// A picture is kept with its record and shown as one; what only calls itself a picture is
// saved, and runs nowhere.
func TestFilesOfARecord(t *testing.T) {
	o := newOffice(t)
	b := o.signIn("lan")
	r := b.received(map[string]any{"ChuHoSo": "Hoàng Thị Hồng"})
	var scan bytes.Buffer
	if err := png.Encode(&scan, image.NewGray(image.Rect(0, 0, 300, 400))); err != nil {
		t.Fatal(err)
	}
	page := []byte("<!doctype html><script>alert(1)</script>")
	b.attach(r, "gi%E1%BA%A5y%20ch%E1%BB%A9ng%20sinh.png", scan.Bytes()).is(201)
	b.attach(r, "again.png", scan.Bytes()).is(201)
	files := filesIn(b.attach(r, "x.png", page).is(201))
	if len(files) != 2 || files[0]["name"] != "giấy chứng sinh.png" || files[0]["picture"] != true || files[0]["here"] != true || files[1]["picture"] != false {
		t.Fatalf("files %v", files)
	}
	hash, _ := attach.ParseHash(files[0]["hash"].(string))
	if follows, err := o.engine.PointsTo([]crdt.Scope{"c/03646"}, hash); !follows || err != nil {
		t.Errorf("it doesn't follow its record: %v", err)
	}
	at := func(i int) string { return pathOf(r) + "/files/" + files[i]["hash"].(string) }
	for i, want := range []struct {
		kind, how string
		content   []byte
	}{{"image/png", "inline", scan.Bytes()}, {"application/octet-stream", "attachment", page}} {
		a := b.ask("GET", at(i), nil).is(200)
		if a.Header.Get("Content-Type") != want.kind || !strings.HasPrefix(a.Header.Get("Content-Disposition"), want.how) || !bytes.Equal(a.raw, want.content) {
			t.Errorf("file %d: %v", i, a.Header)
		}
		if a.Header.Get("Content-Security-Policy") != "default-src 'none'; sandbox" || a.Header.Get("X-Content-Type-Options") != "nosniff" {
			t.Errorf("file %d may do something: %v", i, a.Header)
		}
	}
	if h := string(b.ask("GET", pathOf(r)+"/history?limit=1", nil).is(200).raw); !strings.Contains(h, `"what":"attached","value":"x.png"`) {
		t.Errorf("its history says %s", h)
	}
	other := b.received(map[string]any{"ChuHoSo": "Lục Thị Sen"})
	b.ask("GET", pathOf(other)+"/files/"+files[0]["hash"].(string), nil).is(404).problem(node.NotFound)
	if left := filesIn(b.ask("DELETE", at(0), nil).is(200)); len(left) != 1 || left[0]["name"] != "x.png" {
		t.Errorf("taken off: %v", left)
	}
	b.ask("GET", at(0), nil).is(404).problem(node.NotFound)
	b.ask("PATCH", pathOf(r), map[string]any{"version": r["version"], "values": map[string]any{"TepDinhKem": []string{"x"}}}).is(422).problem(node.Invalid)
}

// What is too large is refused before it has come, where its length is said, and else when it
// has got too far.
func TestAFileThatIsTooLarge(t *testing.T) {
	o := newOffice(t)
	b := o.signIn("lan")
	r := b.received(nil)
	for name, length := range map[string]int64{"said": attach.MaxBytes + 1, "not said": -1} {
		sent := &counted{r: io.LimitReader(zeros{}, attach.MaxBytes+1)}
		q, err := http.NewRequest("POST", "http://"+o.host+pathOf(r)+"/files?name=a", io.NopCloser(sent))
		o.must(err)
		q.Header, q.ContentLength = b.header.Clone(), length
		q.Header.Set("Expect", "100-continue")
		q.AddCookie(b.cookie)
		a, err := http.DefaultTransport.RoundTrip(q)
		o.must(err)
		o.must(a.Body.Close())
		if a.StatusCode != http.StatusRequestEntityTooLarge || length > 0 && sent.n > 0 {
			t.Errorf("%s: status %d after %d bytes", name, a.StatusCode, sent.n)
		}
	}
	if files := filesIn(b.ask("GET", pathOf(r), nil).is(200)); len(files) != 0 {
		t.Errorf("it has %v", files)
	}
}

type zeros struct{}

func (zeros) Read(p []byte) (int, error) { clear(p); return len(p), nil }

type counted struct {
	r io.Reader
	n int
}

func (c *counted) Read(p []byte) (int, error) {
	n, err := c.r.Read(p)
	c.n += n
	return n, err
}

func TestProgramsAndHugePicturesAreNotAttached(t *testing.T) {
	b := newOffice(t).signIn("lan")
	r := b.received(map[string]any{"ChuHoSo": "Hoàng Thị Hồng"})
	b.attach(r, "don.pdf.exe", []byte("MZ")).problem(node.Invalid)
	b.attach(r, "scan.gif", []byte("GIF89a\xff\xff\xff\xff\x00\x00\x00")).is(413).problem(node.TooLarge)
	files := filesIn(b.attach(r, "don%E2%80%AEgnp.pdf", []byte("%PDF-1.7")).is(201))
	if len(files) != 1 || files[0]["name"] != "dongnp.pdf" {
		t.Errorf("the record has the files %v", files)
	}
}

func TestUploadWithAnEarlierVersionKeepsTheFilesAddedSince(t *testing.T) {
	b := newOffice(t).signIn("lan")
	r := b.received(nil)
	b.attach(r, "a.txt&version="+r["version"].(string), []byte("a")).is(201)
	if files := filesIn(b.attach(r, "b.txt&version="+r["version"].(string), []byte("b")).is(201)); len(files) != 2 {
		t.Errorf("the record has %v; want both files", files)
	}
	b.attach(r, "c.txt&version=!", []byte("c")).is(422).problem(node.Invalid)
}

func TestFileWithALongNameIsAttached(t *testing.T) {
	b := newOffice(t).signIn("lan")
	for _, length := range []int{154, 255} {
		r := b.received(nil)
		b.header.Set("X-File-Name", url.PathEscape(strings.Repeat("ệ", length-len(".pdf"))+".pdf"))
		files := filesIn(b.attach(r, "", []byte("%PDF-1.7")).is(201))
		if want := strings.Repeat("ệ", 44) + "…" + strings.Repeat("ệ", 12) + ".pdf"; files[0]["name"] != want {
			t.Errorf("a name of %d characters is kept as %q; want %q", length, files[0]["name"], want)
		}
	}
}

func TestTheAllowanceIsAskedOnceForARecordsWaitingFiles(t *testing.T) {
	var asked atomic.Int32
	b := newOffice(t, func(c *options) {
		c.Files.Waits = func(crdt.Scope, bool, bool) bool {
			asked.Add(1)
			return true
		}
	}).signIn("lan")
	r := b.received(map[string]any{"ChuHoSo": "Lò Thị Mẫu"})
	b.attach(r, "a.txt", []byte("a")).is(201)
	b.attach(r, "b.txt", []byte("b")).is(201)
	asked.Store(0)
	files := filesIn(b.ask("GET", pathOf(r), nil).is(200))
	if asked.Load() != 1 || files[0]["waits"] != true || files[1]["waits"] != true {
		t.Errorf("after %d questions, the files are %v", asked.Load(), files)
	}
}

func TestAnEmptyFileIsAccepted(t *testing.T) {
	b := newOffice(t).signIn("lan")
	r := b.received(map[string]any{"ChuHoSo": "Hoàng Thị Hồng"})
	if files := filesIn(b.attach(r, "note.txt", nil).is(201)); len(files) != 1 {
		t.Errorf("files: %v", files)
	}
}

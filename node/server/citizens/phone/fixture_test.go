package phone

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"image"
	"image/jpeg"
	"io"
	"log/slog"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/people/hamletforms"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/server/citizens"
	"github.com/vungxa/vungxa/node/server/citizens/lookup"
	"github.com/vungxa/vungxa/node/storage/attach"
	"github.com/vungxa/vungxa/node/storage/keyring"
	"github.com/vungxa/vungxa/node/storage/store"
	"github.com/vungxa/vungxa/node/testkit"
)

type object = map[string]any

const (
	commune, neighbour = "01290", "01294"
	secret             = "AAAAAAAAAAAAAAAAAAAAAA"
	goodSlip           = commune + "." + secret
	citizen            = "Lò Văn Mẫu"
)

// province has a public side with phones switched on, and one office that has printed goodSlip.
type province struct {
	*testkit.World
	t        *testing.T
	hub, box *testkit.Node
	files    *attach.Store
	on       bool
	heard    time.Time // up to when the province has the office's saves
	pack     *schema.Pack
	room     store.Room
	log      bytes.Buffer
	site     http.Handler
}

func newProvince(t *testing.T) *province {
	t.Parallel()
	p := &province{World: testkit.NewWorld(t), t: t, on: true, room: store.Room{Free: 1 << 40, Total: 1 << 40}}
	p.pack = new(*testkit.Pack(t).ForProvince())
	p.hub, p.box = p.Province(commune, neighbour), p.Box(commune)
	p.files = testkit.Must(attach.OpenStore(t.TempDir(), attach.Options{Keys: keyring.Keys{Data: [32]byte{1}}}))
	p.box.Create("hamlets", object{"Ten": "Nà Pồng", "TruongThon": "Hoàng Văn Trưởng"})
	p.box.Create("office", object{"TenCoQuan": "UBND xã Bảo Lâm", "DienThoai": "0206 000 500"})
	p.writeSlip(secret, object{"Thon": "Nà Pồng", "Mau": []string{"danger", "damage"}})
	p.start()
	return p
}

// start begins with empty memory, as a restarted server does.
func (p *province) start() {
	pack, log := func() *schema.Pack { return p.pack }, slog.New(slog.NewTextHandler(&p.log, nil))
	finder := &lookup.Finder{Records: p.hub, Pack: pack, Now: p.Now, Scopes: []crdt.Scope{"c/" + commune}}
	p.site = citizens.NewHandler([]citizens.Mount{
		lookup.Mount(lookup.Site{Find: finder.Find, Now: p.Now, Log: log}),
		Mount(Site{
			IsOn: func(context.Context) (bool, error) { return p.on, nil }, Office: finder.OfficeOf, Now: p.Now, Log: log,
			News: func(crdt.Scope) (time.Time, error) { return p.heard, nil },
			Intake: &hamletforms.Intake{
				Env: part.Env{Unfiltered: p.hub.Engine, Pack: pack, Now: p.Now}, SaveIn: p.hub.SaveIn,
				CatchUp: func(context.Context) error { return nil }, HasFile: p.files.Has,
				Room: func() (store.Room, error) { return p.room, nil },
				PutFile: func(ctx context.Context, content io.Reader) error {
					_, _, err := p.files.Put(ctx, content)
					return err
				},
			},
		}),
	}, nil)
}

func (p *province) writeSlip(secret string, values object) {
	p.t.Helper()
	_, err := p.box.Save(p.t.Context(), engine.Save{
		Officer: "lan", Keeper: "hamletforms", Class: crdt.ClassRecords,
		Changes: []engine.Change{{Collection: "hamlet_slips", Key: hashOf([]byte(secret)), Values: values}},
	})
	testkit.Check(p.t, err)
	p.Sync(p.box, p.hub)
}

func (p *province) serve(r *http.Request) *httptest.ResponseRecorder {
	w := httptest.NewRecorder()
	p.site.ServeHTTP(w, r)
	return w
}

// request takes bytes or a reader as the body, and encodes anything else.
func request(slip, method, path string, body any) *http.Request {
	content, isReader := body.(io.Reader)
	if raw, isRaw := body.([]byte); isRaw {
		content = bytes.NewReader(raw)
	} else if !isReader {
		content = bytes.NewReader(testkit.Must(json.Marshal(body)))
	}
	r := httptest.NewRequest(method, "/thon/"+path, content)
	r.Header.Set("X-Slip", slip)
	return r
}

// answer has the fields of every answer but a slip's.
type answer struct {
	Code   int
	Error  string
	Offset int
	State  string
}

func (p *province) ask(slip, method, path string, body any) answer {
	p.t.Helper()
	w := p.serve(request(slip, method, path, body))
	got := answer{Code: w.Code}
	testkit.Check(p.t, json.Unmarshal(w.Body.Bytes(), &got))
	return got
}

func (p *province) want(what string, got, want answer) {
	p.t.Helper()
	if got != want {
		p.t.Errorf("%s: got %+v, want %+v", what, got, want)
	}
}

var (
	accepted = answer{Code: http.StatusOK, State: "province"}
	invalid  = answer{Code: http.StatusBadRequest, Error: "invalid"}
	tooLarge = answer{Code: http.StatusRequestEntityTooLarge, Error: "too_large"}
	slowDown = answer{Code: http.StatusTooManyRequests, Error: "slow_down"}
	stranger = answer{Code: http.StatusUnauthorized, Error: "unknown_slip"}
	later    = answer{Code: http.StatusServiceUnavailable, Error: "later"}
)

func reached(offset int) answer { return answer{Code: http.StatusOK, Offset: offset} }

func idOf(n int) string { return fmt.Sprintf("%032x", n) }

func hashOf(content []byte) string { return fmt.Sprintf("%x", sha256.Sum256(content)) }

func damage(photos ...[]byte) object {
	announced := []object{}
	for _, photo := range photos {
		announced = append(announced, object{"sha256": hashOf(photo), "size": len(photo)})
	}
	return object{
		"form": "damage", "name": citizen, "written_ms": testkit.Start.UnixMilli(), "photos": announced,
		"answers": []object{{"name": "ChuHo", "label": "Chủ hộ", "value": citizen}},
	}
}

func (p *province) send(n int, form any) answer {
	p.t.Helper()
	return p.ask(goodSlip, "PUT", "forms/"+idOf(n), form)
}

func (p *province) sendPiece(n int, photo []byte, offset int, piece any) answer {
	p.t.Helper()
	return p.ask(goodSlip, "PUT", fmt.Sprintf("forms/%s/photos/%s?offset=%d", idOf(n), hashOf(photo), offset), piece)
}

// sendPhoto returns the answer to the last piece.
func (p *province) sendPhoto(n int, photo []byte, offset int) (last answer) {
	p.t.Helper()
	for piece := range slices.Chunk(photo[offset:], maxBody) {
		last = p.sendPiece(n, photo, offset, piece)
		offset += len(piece)
	}
	return last
}

func (p *province) status(n int) status {
	p.t.Helper()
	var all statuses
	w := p.serve(request(goodSlip, "POST", "status", object{"ids": []string{idOf(n)}}))
	if err := json.Unmarshal(w.Body.Bytes(), &all); err != nil || len(all.Forms) != 1 || all.NowMS != p.Now().UnixMilli() {
		p.t.Fatalf("the status is %d %s", w.Code, w.Body)
	}
	return all.Forms[0]
}

// picture returns a JPEG of noise, of about 0.6 bytes a pixel.
func picture(seed, width, height int) []byte {
	noise := image.NewGray(image.Rect(0, 0, width, height))
	testkit.Must(rand.NewChaCha8([32]byte{byte(seed), byte(seed >> 8)}).Read(noise.Pix))
	var file bytes.Buffer
	return testkit.Must(&file, jpeg.Encode(&file, noise, nil)).Bytes()
}

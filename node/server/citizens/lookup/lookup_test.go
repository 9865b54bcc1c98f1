package lookup

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/feature/part"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/dossiers/slips"
	"github.com/vungxa/vungxa/node/office/dossiers/slips/slipcode"
	"github.com/vungxa/vungxa/node/office/mergers"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/records/checkpoints/erasure"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/server/citizens"
	. "github.com/vungxa/vungxa/node/testkit"
)

const (
	commune, neighbour = "01290", "01294"
	address            = "https://tracuu.example.org"
	unheardOf          = "Có thể xã đang mất mạng"
)

// scene is a province with one office.
type scene struct {
	*World
	t        *testing.T
	hub, box *Node
	province *Province
	finder   *Finder
	site     http.Handler
	random   *rand.ChaCha8
}

func newScene(t *testing.T) *scene {
	s := &scene{World: NewWorld(t), t: t, random: rand.NewChaCha8([32]byte{7})}
	s.hub, s.box = s.Province(commune, neighbour), s.Box(commune)
	s.province = &Province{
		Env: part.Env{
			Unfiltered: s.hub.Engine, Scope: ProvinceScope,
			Audit: func(context.Context, audit.Act) error { return nil },
		},
		SaveIn: s.hub.SaveIn,
		Joined: func() ([]places.Commune, error) { return []places.Commune{{Code: commune}}, nil },
		Port:   func() citizens.PortStatus { return citizens.PortStatus{} },
	}
	s.finder = &Finder{
		Records: s.hub, Pack: s.pack, Now: s.Now, Scopes: []crdt.Scope{"c/" + neighbour, "c/" + commune},
		Machines: func() ([]overview.Machine, error) {
			return []overview.Machine{{Commune: commune, CompleteMS: Start.UnixMilli()}}, nil
		},
	}
	s.site = citizens.NewHandler([]citizens.Mount{Mount(Site{Find: s.finder.Find, Now: s.Now, Log: slog.Default()})}, nil)
	return s
}

func (s *scene) pack() *schema.Pack { return Pack(s.t) }

func (s *scene) announce(address string) *scene {
	Check(s.t, s.province.Set(s.t.Context(), "admin", address))
	s.Sync(s.hub, s.box)
	return s
}

func (s *scene) receive() crdt.RecordID {
	return s.box.Create(slipcode.Dossiers, map[string]any{
		"MaTTHC": "1.001193", "ChuHoSo": "Lò Thị Mai", "TrangThaiHoSo": "2", "NgayTiepNhan": Start.UnixMilli(),
		"NgayHenTra": Start.Add(72 * time.Hour).UnixMilli(),
	})
}

func (s *scene) desk(at *Node) *reception.Desk {
	return &reception.Desk{Engine: at, Pack: s.pack, Now: s.Now, Rand: s.random}
}

func (s *scene) view(at *Node, id crdt.RecordID) *engine.View {
	return Must(at.Get(s.t.Context(), slipcode.Dossiers, id))
}

// print prints a new receipt, as the API does.
func (s *scene) print(at *Node, id crdt.RecordID) slips.Slip {
	dossier := s.view(at, id)
	slip, saved, err := s.desk(at).Print(dossier, reception.Order{Form: "receipt", Anew: true})
	Check(s.t, err)
	at.Edit(slipcode.Dossiers, id, saved)
	if slip.LookupCode != "" {
		s.register(at, slip.LookupCode, dossier)
	}
	return slip
}

func (s *scene) register(at *Node, code string, dossier *engine.View) {
	changes := Must(slipcode.Register(s.t.Context(), at, slipcode.Code(code), dossier))
	Check(s.t, addresses.Save(s.t.Context(), at, "lan", changes...))
}

// wantPage looks a code up, and checks the status and some words of the page, which it returns.
func (s *scene) wantPage(typed string, status int, words ...string) string {
	s.t.Helper()
	response := httptest.NewRecorder()
	s.site.ServeHTTP(response, httptest.NewRequest("GET", "/?m="+url.QueryEscape(typed), nil))
	page := response.Body.String()
	if response.Code != status || len(page) > citizens.MaxPageBytes {
		s.t.Errorf("got the status %d and %d bytes, want the status %d", response.Code, len(page), status)
	}
	for _, want := range words {
		if !strings.Contains(page, want) {
			s.t.Errorf("the page lacks %q:\n%s", want, page[strings.Index(page, "<body"):])
		}
	}
	return page
}

func TestTheAddressReachesTheCommuneAndSlipsFollowIt(t *testing.T) {
	s := newScene(t)
	Check(t, addresses.Check(s.pack()))
	state := func() downlink.Status { return Must(s.province.Status()).Communes[0].State }
	id := s.receive()
	before := s.print(s.box, id)
	if html := string(Must(slips.Render(before))); strings.Contains(html, "Tra cứu") || before.LookupCode != "" {
		t.Errorf("a slip promises a look-up while there is no address:\n%s", html)
	}

	Check(t, s.province.Set(t.Context(), "admin", " TraCuu.example.org/ "))
	Equal(t, "the state before a contact", state(), downlink.Queued)
	s.Sync(s.hub, s.box)
	Check(t, Confirm(t.Context(), s.box))
	s.Sync(s.hub, s.box)
	Equal(t, "the state after it", state(), downlink.Answered)
	Equal(t, "the old slip is outdated", Must(s.desk(s.box).Outdated(s.view(s.box, id), before)), true)

	slip := s.print(s.box, id)
	code, html := slipcode.Code(slip.LookupCode), string(Must(slips.Render(slip)))
	picture := Must(slips.Picture(code.Link(address)))
	for _, want := range []string{code.String(), "tracuu.example.org", string(picture)} {
		if !strings.Contains(html, want) {
			t.Errorf("the slip lacks %.40s", want)
		}
	}
	Equal(t, "the new slip is outdated", Must(s.desk(s.box).Outdated(s.view(s.box, id), slip)), false)
	Equal(t, "the code of a later slip", s.print(s.box, id).LookupCode, slip.LookupCode)

	s.announce("")
	Equal(t, "the code after the address was withdrawn", s.print(s.box, id).LookupCode, "")
	Equal(t, "the state until the office confirms that", state() == downlink.Answered, false)
}

func TestOfficesLearnWhetherPhonesAreServed(t *testing.T) {
	s := newScene(t).announce(address)
	want := func(when string, on bool, printed string) {
		t.Helper()
		s.Sync(s.hub, s.box)
		served := Must(s.province.ServesPhones(t.Context()))
		if got := Must(slipcode.PhoneAddress(s.box)); got != printed || served != on || Must(s.province.Status()).Phones != on {
			t.Errorf("%s: the office prints %q, and the province serves phones: %t", when, got, served)
		}
	}
	want("by default", false, "")
	Check(t, s.province.SetPhones(t.Context(), "admin", true))
	want("switched on", true, address+"/thon/")
	handedBack := Must(addresses.List(s.box))
	Check(t, s.province.SetPhones(t.Context(), "admin", false))
	want("switched off", false, "")
	if Must(s.province.Explains(handedBack[0])) {
		t.Error("a copy that says on follows from a switch that is off")
	}
	Check(t, s.province.Adopt(t.Context(), "admin", handedBack))
	want("after an office has handed the decision back", true, address+"/thon/")
	s.announce("")
	want("without an address", true, "")
}

func TestAnAddressThatAnOfficesMachineWroteIsNotPrinted(t *testing.T) {
	s := newScene(t)
	impostor, out := s.Impostor(commune), downlink.NewOutbox(addresses, "")
	out.Add("c/"+commune, addresses.Put(slipcode.AddressKey, addresses.Address.Set("https://false.example.org")))
	Check(t, out.Send(t.Context(), impostor.SaveIn))
	s.Push(impostor, s.box)
	Equal(t, "the address", s.print(s.box, s.receive()).LookupAddress, "")
}

func TestBadAddressesAreRefused(t *testing.T) {
	for _, typed := range []string{
		"http://example.org", "javascript:alert(1)", "https://a@example.org", "example.org/?m=1", "tra cứu.vn",
		"tracuu", "https://" + strings.Repeat("a", 60) + ".org",
	} {
		_, err := parseAddress(typed)
		Refused(t, typed, err, node.Invalid)
	}
	Equal(t, "one with a path", Must(parseAddress("example.org:8443/tra-cuu/")), "https://example.org:8443/tra-cuu")
}

func TestThePageFollowsADossier(t *testing.T) {
	s := newScene(t).announce(address)
	id := s.receive()
	code := s.print(s.box, id).LookupCode
	notArrived := s.wantPage(code, http.StatusOK, unheardOf)
	guessed := Must(slipcode.New(s.random))
	other := s.wantPage(string(guessed), http.StatusOK)
	other = strings.ReplaceAll(other, guessed.String(), slipcode.Code(code).String())
	Equal(t, "the page of a guessed code", other, notArrived)
	s.wantPage("A"+code[1:], http.StatusBadRequest, "gõ nhầm")
	s.wantPage(`"><script>`+strings.Repeat("<", 9000), http.StatusBadRequest, "16 chữ và số", "&#34;&gt;&lt;script")

	s.Sync(s.hub, s.box)
	zone := s.pack().Zone()
	asOf := Start.In(zone).Format("15:04 ngày 02/01/2006")
	s.wantPage(code, http.StatusOK, "đang được giải quyết", asOf, Start.Add(72*time.Hour).In(zone).Format("02/01/2006"),
		"XÃ BẢO LÂM", "thứ Hai đến thứ Sáu", "7:30–11:30 và 13:30–17:00")

	s.Advance(96 * time.Hour)
	tomorrow := s.Now().In(zone).AddDate(0, 0, 1)
	s.box.Create("office", map[string]any{"TenCoQuan": "UBND <b>xã</b>", "DienThoai": "0206 000 500"})
	s.box.Create("office_hours", map[string]any{
		"TuNgay": "2020-01-01", "Thu": []string{"6", "7"}, "SangTu": "08:00", "SangDen": "11:00",
	})
	s.box.Create("office_days", map[string]any{"Ngay": tomorrow.Format(time.DateOnly), "LamViec": false, "Ten": "Lễ"})
	s.Sync(s.hub, s.box)
	s.wantPage(code, http.StatusOK, "Đã qua ngày hẹn", asOf, "có thể đã thay đổi", "UBND &lt;b&gt;xã", "tel:0206000500",
		"thứ Bảy đến Chủ nhật", "Xã nghỉ ngày "+tomorrow.Format("02/01"))

	for _, step := range [][2]string{
		{"5", "bổ sung giấy tờ"}, {"6", "nộp tiền"}, {"3", "đã dừng"}, {"9", "Hồ sơ đã xong"}, {"10", "đã trả kết quả"},
	} {
		s.box.Edit(slipcode.Dossiers, id, map[string]any{
			"TrangThaiHoSo": step[0], "LyDo": "lý do", "NgayKetThucXuLy": s.Now().UnixMilli(),
		})
		s.Sync(s.hub, s.box)
		s.wantPage(code, http.StatusOK, step[1])
	}
}

func TestTwoMachinesCodesBothWorkAndADisputedStatusIsNotTold(t *testing.T) {
	s := newScene(t).announce(address)
	id, laptop := s.receive(), s.Laptop(commune)
	s.Sync(s.box, laptop)
	first, second := s.print(s.box, id).LookupCode, s.print(laptop, id).LookupCode
	Equal(t, "the codes are the same", first == second, false)
	s.box.Edit(slipcode.Dossiers, id, map[string]any{"TrangThaiHoSo": "5"})
	s.Advance(time.Minute)
	laptop.Edit(slipcode.Dossiers, id, map[string]any{"TrangThaiHoSo": "9", "NgayKetThucXuLy": s.Now().UnixMilli()})
	s.Sync(s.box, laptop)
	s.Sync(s.hub, s.box)
	s.wantPage(first, http.StatusOK, "đang được giải quyết")
	s.wantPage(second, http.StatusOK, "đang được giải quyết")
}

func TestDeletedErasedAndForeignDossiersAreUnknown(t *testing.T) {
	s := newScene(t).announce(address)
	id := s.receive()
	code := s.print(s.box, id).LookupCode
	s.box.Write(engine.Change{Collection: slipcode.Dossiers, Record: &id, Delete: true})
	s.Sync(s.hub, s.box)
	s.wantPage(code, http.StatusOK, unheardOf)
	s.box.Write(engine.Change{Collection: slipcode.Dossiers, Record: &id, Restore: true})
	s.Sync(s.hub, s.box)
	s.wantPage(code, http.StatusOK, "đang được giải quyết")

	other, planted := s.Box(neighbour), string(Must(slipcode.New(s.random)))
	s.register(other, planted, s.view(s.box, id))
	s.Sync(s.hub, other)
	s.wantPage(planted, http.StatusOK, unheardOf)

	dossiers, _ := s.pack().Collection(slipcode.Dossiers)
	order := erasure.Rule{Number: "1", Scope: "c/" + commune, Collection: dossiers.ID, Record: id}
	for _, field := range dossiers.PersonalFields() {
		order.Fields = append(order.Fields, field.ID)
	}
	Check(t, errors.Join(s.hub.EraseFields(order), s.box.EraseFields(order)))
	Equal(t, "the code of a slip after the erasure", s.print(s.box, id).LookupCode, "")
	s.wantPage(code, http.StatusOK, unheardOf)
}

func TestACommuneCannotAnswerForACodeOfAnother(t *testing.T) {
	s := newScene(t).announce(address)
	code := s.print(s.box, s.receive()).LookupCode
	s.Sync(s.hub, s.box)
	other := s.Box(neighbour)
	ready := other.Create(slipcode.Dossiers, map[string]any{
		"MaTTHC": "1.001193", "ChuHoSo": "Lò Văn Bình", "TrangThaiHoSo": "9", "NgayTiepNhan": Start.UnixMilli(),
		"NgayKetThucXuLy": Start.UnixMilli(),
	})
	s.register(other, code, s.view(other, ready))
	s.Sync(s.hub, other)
	s.wantPage(code, http.StatusOK, unheardOf)
}

func TestAMergedCommunesDossierIsFoundUnderTheNewName(t *testing.T) {
	s := newScene(t).announce(address)
	s.box.Create("office", map[string]any{"TenCoQuan": "UBND xã Bảo Lâm"})
	code := s.print(s.box, s.receive()).LookupCode
	s.Sync(s.hub, s.box)
	s.wantPage(code, http.StatusOK, "UBND xã Bảo Lâm")
	_, communes, _ := places.Members("04")
	Must(mergers.New(mergers.Config{
		Env: part.Env{
			Unfiltered: s.hub.Engine, Pack: s.pack, Now: s.Now, Audit: (&audit.Log{Engine: s.hub.Engine}).Note,
			Scope: ProvinceScope,
		},
		Province: &mergers.Province{Communes: communes, SaveIn: s.hub.SaveIn},
	}).Add(t.Context(), "admin", mergers.MergerDraft{
		From: Start.AddDate(0, 0, -1).Format(time.DateOnly), Merged: []string{commune}, Into: neighbour,
		Name: "Xã Sông Gâm",
	}))
	s.wantPage(code, http.StatusOK, "UBND Xã Sông Gâm")
}

func TestOnlyAPracticeServersPageIsMarked(t *testing.T) {
	for practice, want := range map[bool]int{false: 0, true: 1} {
		page := httptest.NewRecorder()
		site := Site{Now: time.Now, Practice: practice}
		Mount(site).Handler.ServeHTTP(page, httptest.NewRequest(http.MethodGet, "/", nil))
		if got := strings.Count(page.Body.String(), citizens.PracticeMark.VI); got != want {
			t.Errorf("for practice: %t, the page says it %d times, want %d", practice, got, want)
		}
	}
}

func TestAFailureIsLoggedOnceAndWithoutTheCode(t *testing.T) {
	var log strings.Builder
	s := &scene{t: t, site: Mount(Site{
		Find: func(context.Context, slipcode.Code) (*Answer, error) { return nil, errors.New("damaged") },
		Now:  func() time.Time { return Start }, Log: slog.New(slog.NewTextHandler(&log, nil)),
	}).Handler}
	code := Must(slipcode.New(rand.NewChaCha8([32]byte{})))
	for range 2 {
		s.wantPage(string(code), http.StatusServiceUnavailable, "chưa tra cứu được")
	}
	if strings.Count(log.String(), "damaged") != 1 || strings.Contains(log.String(), string(code[:4])) {
		t.Errorf("the log has %s", &log)
	}
}

func TestALaptopInTownDoesNotDateTheNewsOfAnOfficeThatIsOffline(t *testing.T) {
	now, lastWeek := Start.UnixMilli(), Start.AddDate(0, 0, -7).UnixMilli()
	news := lastNews([]overview.Machine{
		{Commune: "1", Laptop: true, CompleteMS: now}, {Commune: "1", CompleteMS: lastWeek},
		{Commune: "2", Laptop: true, CompleteMS: now}, {Commune: "2", Laptop: true, CompleteMS: lastWeek},
		{Commune: "3"},
	})
	Equal(t, "the news of an office with a box", news["c/1"].UnixMilli(), lastWeek)
	Equal(t, "the news of an office without one", news["c/2"].UnixMilli(), now)
	Equal(t, "an office that has sent nothing has no time", news["c/3"].IsZero(), true)
}

// BenchmarkUnknownCode measures a look-up in the largest province.
func BenchmarkUnknownCode(b *testing.B) {
	hub, pack := NewWorld(b).Province(), Pack(b)
	var scopes []crdt.Scope
	for n := range 168 {
		scopes = append(scopes, downlink.ScopeOf(fmt.Sprint(n)))
	}
	for b.Loop() {
		Must(slipcode.Find(b.Context(), hub, pack, scopes, "0000000000000000"))
	}
}

// A wait for papers, or the portal's list, stores such a deadline as the day's last millisecond.
func TestADeadlineWithoutAnHourPromisesOnlyTheDay(t *testing.T) {
	s := newScene(t)
	c, _ := s.pack().Collection(slipcode.Dossiers)
	id, day := s.receive(), time.Date(2026, 12, 4, 0, 0, 0, 0, c.Zone())
	for after, want := range map[time.Duration]bool{0: true, 10 * time.Hour: false, 24*time.Hour - 1: true} {
		s.box.Edit(c.ID, id, map[string]any{"NgayHenTra": day.Add(after).UnixMilli()})
		Equal(t, after.String(), ProgressOf(c, s.view(s.box, id), day).AllDay, want)
	}
}

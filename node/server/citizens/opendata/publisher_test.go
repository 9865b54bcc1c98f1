package opendata

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/base/places/succession"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/server/citizens"
	. "github.com/vungxa/vungxa/node/testkit"
)

const marker = "Zqxmarker"

var twoCommunes = []places.Commune{{Code: "01279", Name: "Xã Một"}, {Code: "01288", Name: "Xã Hai"}}

// fixture is a province with one office that has joined.
type fixture struct {
	*World
	t           *testing.T
	server, box *Node
	choice      PublicationChoice
	audited     []string
	auditError  error
}

func newFixture(t *testing.T) *fixture {
	w := NewWorld(t)
	f := &fixture{World: w, t: t, server: w.Province("01279", "01288"), box: w.Box("01279")}
	f.choice = PublicationChoice{FigureChoice{everyFigure(Pack(t)), "2026-10", "2026-10", 5}, "CC0-1.0"}
	f.receive(7)
	return f
}

// receive saves dossiers of October, and sends them to the province.
func (f *fixture) receive(n int) {
	for range n {
		f.box.Create("dossiers", map[string]any{
			"MaTTHC": "1.001193", "ChuHoSo": marker, "NgayTiepNhan": Start.AddDate(0, -1, 0).UnixMilli(),
		})
	}
	f.Sync(f.box, f.server)
}

func (f *fixture) source(n *Node) Source {
	return Source{
		Engine: n, Pack: func() *schema.Pack { return Pack(f.t) }, Communes: twoCommunes, Now: f.Now,
		Machines: func() ([]overview.Machine, error) {
			return []overview.Machine{{Commune: "01279", Name: marker, CompleteMS: f.Now().UnixMilli()}}, nil
		},
	}
}

func (f *fixture) publisher() *Publisher {
	return NewPublisher(Config{
		Source: f.source(f.server), Province: caoBang, Archive: Archive{f.server, ProvinceScope},
		SaveIn: f.server.SaveIn, CatchUp: func(context.Context) error { return nil },
		Audit: func(_ context.Context, event audit.Act) error {
			f.audited = append(f.audited, event.By+": "+event.About)
			return f.auditError
		},
	})
}

func (f *fixture) publish() (OpenData, error) {
	p := f.publisher()
	return p.Publish(f.t.Context(), marker, f.choice, Must(p.Preview(f.t.Context(), f.choice)).Digest)
}

// visitor returns a function that asks a server's public side for a file.
func visitor(server *Node) func(name string) *httptest.ResponseRecorder {
	return visitorOf(&Site{Archive: Archive{server, ProvinceScope}, Now: time.Now, Log: slog.Default()})
}

func visitorOf(site *Site) func(name string) *httptest.ResponseRecorder {
	handler := citizens.NewHandler([]citizens.Mount{site.Mount()}, nil)
	return func(name string) *httptest.ResponseRecorder {
		answer := httptest.NewRecorder()
		handler.ServeHTTP(answer, httptest.NewRequest(http.MethodGet, "/so-lieu/"+name, nil))
		return answer
	}
}

func TestDeclarationsAgreeWithThePack(t *testing.T) {
	Check(t, errors.Join(publications.Check(Pack(t)), zipFiles.Check(Pack(t))))
}

func TestPreviewedBytesAreServedUntilTheyAreWithdrawn(t *testing.T) {
	t.Parallel()
	f, ctx := newFixture(t), t.Context()
	p, get := f.publisher(), visitor(f.server)
	preview := Must(p.Preview(ctx, f.choice))
	previewed := Must(p.File(ctx, preview.Digest, "")).Content
	Equal(t, "before publishing", get("").Code, http.StatusNotFound)
	contains(t, "the way back", get("").Body.String(), `href="../"`)

	Must(p.Publish(ctx, "Lan", f.choice, preview.Digest))
	status := Must(p.Publish(ctx, "Lan", f.choice, preview.Digest)) // a double click
	Equal(t, "publications", len(status.Publications), 1)
	f.receive(10) // Later records change nothing by themselves.
	f.server.Restart()
	get = visitor(f.server)
	member := f.Province("01279", "01288")
	f.Push(f.server, member)
	for _, get := range []func(string) *httptest.ResponseRecorder{get, visitor(member)} {
		for name, content := range filesIn(previewed) {
			Equal(t, name, get(name).Body.String(), content)
		}
		contains(t, "the figures", get(figuresFile).Body.String(), "01279,Xã Một,2026-10,complete,5,9,")
		Equal(t, "a missing file", get("nothing.html").Code, http.StatusNotFound)
		Equal(t, "the policy", get("").Header().Get("Content-Security-Policy"),
			get("nothing.html").Header().Get("Content-Security-Policy"))
	}
	if !bytes.Equal(Must(f.publisher().File(ctx, preview.Digest, "")).Content, previewed) {
		t.Error("the stored ZIP file isn't the previewed one")
	}

	second := Must(f.publish()).Publications
	contains(t, "the second figures", get(figuresFile).Body.String(), "complete,15,19,")
	_, err := p.Withdraw(ctx, "Lan", second[1].ID)
	Refused(t, "withdrawing a replaced one", err, node.Conflict)
	all := Must(p.Withdraw(ctx, "Lan", second[0].ID)).Publications
	Equal(t, "states", all[0].State+" "+all[1].State, "withdrawn replaced")
	Equal(t, "after the withdrawal", get(figuresFile).Code, http.StatusNotFound)
	Equal(t, "audit events", len(f.audited), 3)
	contains(t, "the audit log", fmt.Sprint(f.audited), "Lan: Công bố "+preview.Digest, "Lan: Thu hồi "+all[0].Digest)
}

// watchedRecords counts the reads of a node's records, and can make those of single records fail.
type watchedRecords struct {
	*Node
	reads int
	err   error
}

func (w *watchedRecords) EachPlaced(collection string, f func(engine.Placed) error) error {
	w.reads++
	return w.Node.EachPlaced(collection, f)
}

func (w *watchedRecords) Get(ctx context.Context, collection string, id crdt.RecordID) (*engine.View, error) {
	if w.reads++; w.err != nil {
		return nil, w.err
	}
	return w.Node.Get(ctx, collection, id)
}

func TestVisitorsCauseNoReadsCopiesOrLogLinesOfTheirOwn(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	Must(f.publish())
	var log strings.Builder
	records := &watchedRecords{Node: f.server, err: errors.New("damaged")}
	site := &Site{Archive: Archive{records, ProvinceScope}, Now: f.Now, Log: slog.New(slog.NewTextHandler(&log, nil))}
	get := visitorOf(site)
	for _, want := range []int{http.StatusServiceUnavailable, http.StatusOK} {
		Equal(t, "the first answer", get(figuresFile).Code, want)
		records.reads = 0
		Equal(t, "the next answer", get(indexFile).Code, want)
		Equal(t, "it is linked", site.IsPublished(), true)
		Equal(t, "further reads", records.reads, 0)
		records.err = nil
		f.Advance(retryAfter)
	}
	Equal(t, "logged failures", strings.Count(log.String(), "damaged"), 1)
	first, second := Must(site.current().files[figuresFile]()), Must(site.current().files[figuresFile]())
	Equal(t, "two downloads share their bytes", &first[0] == &second[0], true)
}

func TestNothingGoesOutUnseenOrUnrecorded(t *testing.T) {
	t.Parallel()
	f, ctx := newFixture(t), t.Context()
	p, get := f.publisher(), visitor(f.server)
	digest := Must(p.Preview(ctx, f.choice)).Digest
	f.receive(3)
	_, err := p.Publish(ctx, "Lan", f.choice, digest)
	Refused(t, "changed figures", err, node.Conflict)
	_, err = p.Preview(ctx, PublicationChoice{FigureChoice: f.choice.FigureChoice})
	Refused(t, "no licence", err, node.Invalid)
	_, err = p.File(ctx, "unknown", "")
	Refused(t, "an unknown file", err, node.NotFound)

	f.auditError = errors.New("the disk is full")
	_, err = f.publish()
	Equal(t, "without an audit event", err, f.auditError)
	f.auditError = nil
	f.server.FailAfter(1)
	_, err = f.publish()
	Equal(t, "an interrupted save", err, ErrInterrupted)
	Equal(t, "meanwhile", get("").Code, http.StatusNotFound)
	Must(f.publish())
	Equal(t, "after trying again", get("").Code, http.StatusOK)
}

func TestPublicationIsStaleAfterThreeMonths(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	Must(f.publish())
	f.Advance(Start.AddDate(0, 3, 0).Sub(Start))
	Equal(t, "on the day", Must(f.publisher().Status()).Stale, false)
	f.Advance(time.Hour)
	Equal(t, "afterwards", Must(f.publisher().Status()).Stale, true)
}

func TestMarkersInEveryRegisterAreInNoPublishedByte(t *testing.T) {
	t.Parallel()
	f, planted := newFixture(t), 0
	for _, register := range Pack(t).Collections {
		if register.KeptBy != "" {
			continue
		}
		values := map[string]any{}
		for _, field := range register.Fields {
			switch {
			case field.From == schema.FromProvince:
			case field.Type == schema.Text, field.Type == schema.Multiline:
				values[field.Name] = marker
			case field.Type == schema.Datetime:
				values[field.Name] = Start.AddDate(0, -1, 0).UnixMilli()
			case field.Type == schema.Date:
				values[field.Name] = "2026-10-23"
			case !field.Required:
			case field.List != "":
				code := marker
				if items := Pack(t).CodeLists[field.List].Items; len(items) > 0 {
					code = items[0].Code
				}
				if values[field.Name] = code; field.Type != schema.Code {
					values[field.Name] = []string{code}
				}
			case field.Type == schema.Integer, field.Type == schema.Money:
				values[field.Name] = int64(2026)
			}
		}
		if register.ID == "score_rules" { // Its checks allow only numbers in these fields.
			maps.Copy(values, map[string]any{
				"DiemChung": "3 3 3 3 3 3 3 3 3 3", "TruMoiLan": int64(25), "MucThap": int64(50), "DiemDat": int64(50),
			})
		}
		if len(values) == 0 {
			continue
		}
		save := engine.Save{Officer: marker, Class: crdt.ClassRecords}
		copies := 1
		if register.ID == "copies" || register.ID == "documents" { // enough for their figures to be published
			copies = 5
		}
		for range copies {
			save.Changes = append(save.Changes, engine.Change{Collection: register.ID, Values: values})
		}
		if _, err := f.box.Save(t.Context(), save); err != nil {
			t.Errorf("plant a marker in %s: %v", register.ID, err)
		}
		planted++
	}
	f.Sync(f.box, f.server)
	files := filesIn(Must(f.publisher().File(t.Context(), Must(f.publish()).Publications[0].Digest, "")).Content)
	row := readCSV([]byte(files[figuresFile]))[0]
	Equal(t, "marked records that were counted", row["copies_received_min"]+" "+row["documents_received_min"], "5 5")
	files["the poster"] = fmt.Sprint(Must(f.posters().Figures(t.Context(), f.choice.FigureChoice)))
	for name, content := range files {
		if strings.Contains(strings.ToLower(name+content), strings.ToLower(marker)) {
			t.Errorf("%s has a marker", name)
		}
	}
	t.Logf("markers were planted in %d registers", planted)
}

func TestMergedCommunesGoUnderTheirSuccessorAndWaitForEveryMachine(t *testing.T) {
	pack := *Pack(t)
	pack.Successors.Communes = succession.On("2026-11-23", []succession.Change{
		{From: "2026-10-01", Merged: []string{"01288"}, Into: "01279", Name: "Xã Chung"},
	}, func(code string) string { return map[string]string{"01279": "Xã Một", "01288": "Xã Hai"}[code] })
	september := time.Date(2026, 9, 1, 0, 0, 0, 0, pack.Zone())
	october, midOctober := september.AddDate(0, 1, 0), september.AddDate(0, 1, 15).UnixMilli()
	communes := communesOf(&pack, twoCommunes, []overview.Machine{
		{Commune: "01279", CompleteMS: Start.UnixMilli()}, {Commune: "01279", CompleteMS: midOctober},
	})
	c := communes[0]
	Equal(t, "communes", fmt.Sprint(len(communes), " ", c.name, c.former), "1 Xã Chung[Xã Một Xã Hai]")
	Equal(t, "the office", []bool{c.offices[0].hasSent(september), c.offices[0].hasSent(october)}, "[true false]")
	Equal(t, "the closed office", []bool{c.offices[1].hasSent(september), c.offices[1].hasSent(october)},
		"[false true]")
}

func (f *fixture) posters() *Posters {
	source := f.source(f.box)
	source.Communes = twoCommunes[:1]
	return &Posters{source, &reception.Desk{Engine: f.box, Pack: source.Pack, Now: f.Now}}
}

func TestOfficePostsItsOwnFiguresInRanges(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	choice := FigureChoice{[]string{"dossiers.late", "dossiers.received"}, "2026-09", "2026-10", 5}
	poster := Must(f.posters().Figures(t.Context(), choice))
	Equal(t, "cells", fmt.Sprint(poster.Months, poster.Rows[0].Cells, poster.Rows[1].Cells),
		"[09/2026 10/2026] [chưa có số liệu 5–9] [chưa có số liệu dưới 5]")
	choice.From = "2025-10"
	_, err := f.posters().Figures(t.Context(), choice)
	Refused(t, "thirteen months", err, node.Invalid)
}

func TestPostedProceduresSayWhatIsUnknown(t *testing.T) {
	t.Parallel()
	const birth, marriage, assistance = "1.001193", "1.000894", "1.116909"
	f := newFixture(t)
	posted := func(code string) string { return fmt.Sprint(Must(f.posters().Procedure(code))) }
	contains(t, "a birth", posted(birth), "Trong ngày, nhận trước 15:00", "ngày sinh: miễn phí", unknownAmount, "true}")
	contains(t, "a marriage", posted(marriage), "điều kiện kết hôn: tối đa 5 ngày làm việc")
	contains(t, "assistance", posted(assistance), "[Chưa rõ mức thu")
	contains(t, "copies", posted(reception.CertifiedCopies), "mỗi trang: 2.000 đồng")

	for _, values := range []map[string]any{
		{"Ma": birth, "Ten": "Khai sinh", "Phi": "8.000 đồng"},
		{"Ma": marriage, "Ten": "Kết hôn", "Ngung": true},
		{"Ma": "X1", "Ten": "Mượn hội trường"},
	} {
		f.box.Create("own_procedures", values)
	}
	contains(t, "a birth with the office's fee", posted(birth), "[8.000 đồng ", "ngày sinh: miễn phí", "false}")
	offered := fmt.Sprint(Must(f.posters().Offer()).Procedures)
	contains(t, "the offer", offered, birth, "X1 Mượn hội trường ["+unknownTerm)
	Equal(t, "the ended procedure is offered", strings.Contains(offered, marriage), false)
	for _, code := range []string{marriage, "nothing"} {
		_, err := f.posters().Procedure(code)
		Refused(t, code, err, node.NotFound)
	}
}

func TestPostedProceduresHaveNoNotesForOfficers(t *testing.T) {
	t.Parallel()
	offered := fmt.Sprint(Must(newFixture(t).posters().Offer()).Procedures)
	contains(t, "the offer", offered, "vùng khó khăn: ", unverified)
	for _, note := range []string{"suy ra", "Cổng còn ghi"} {
		Equal(t, note, strings.Contains(offered, note), false)
	}
}

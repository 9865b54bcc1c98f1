package demo

import (
	"context"
	"errors"
	"io"
	"path/filepath"
	"time"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/app/demo/sample"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/directives"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/office/rules"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/server/requests"
	"github.com/vungxa/vungxa/node/storage/datadir"
)

// lead creates what the leaders of the demo's province and office would have sent by now: requests for reports, a rule,
// a question, and a directive on each side.
func lead(ctx context.Context, dir string, home datadir.Commune, o Order, opts daemon.Options) (err error) {
	hub, err := daemon.OpenSticks(filepath.Join(dir, Nodes[0].Name), opts)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, hub.Close()) }()
	now := o.Now.In(hub.Pack().Zone())
	lastReport, err := askForReports(ctx, hub, home, o.Communes, now)
	if err != nil {
		return err
	}
	if err := sendLaw(ctx, hub, home, opts); err != nil {
		return err
	}
	if o.Communes <= 1 || o.Roadmap != nil { // otherwise story.populate has sent them, and collected the replies
		only := []string{home.Code}
		if err := (instructions{asked: only, directed: only}).send(ctx, hub, hub.Pack(), now, opts.Rand); err != nil {
			return err
		}
	}
	office, err := daemon.OpenOffice(filepath.Join(dir, Nodes[founder].Name), opts)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, office.Close()) }()
	if err := deliver(ctx, hub, office, downlink.ScopeOf(home.Code), filepath.Join(dir, Nodes[0].Name)); err != nil {
		return err
	}
	if err := lastReport.sendFrom(ctx, office, home.Name, now); err != nil {
		return err
	}
	if o.Tour { // Its office has directives already.
		return nil
	}
	return issueOwnDirective(ctx, office.Engine(), office.Pack(), now)
}

// provinceWriter is a province that can write for its communes.
type provinceWriter interface {
	Engine() *engine.Engine
	SaveIn(context.Context, []engine.Save) ([][]crdt.RecordID, error)
}

// instructions are a rule for the whole province, and a question and a directive for the communes with these codes.
type instructions struct{ asked, directed []string }

func (i instructions) send(
	ctx context.Context, p provinceWriter, pack *schema.Pack, now time.Time, random io.Reader,
) error {
	by := Nodes[0].Officer.Name
	var asked []places.Commune
	for _, code := range i.asked {
		commune, _ := places.Find(code)
		asked = append(asked, commune)
	}
	_, everyone, _ := places.FindProvince(asked[0].Province.Code)
	ruleBook := &rules.Book{Pack: pack, Engine: p.Engine(), Communes: everyone, SaveIn: p.SaveIn}
	_, errRule := ruleBook.Send(ctx, by, rules.Draft{
		Kind: "terms", From: dayAfter(now, 0), Basis: "Công văn về xử lý phản ánh mất nước",
		Values: map[string]any{"So": "petitions", "LinhVuc": "water", "GioXong": int64(24)},
	})

	reader := requests.Reader{Records: p.Engine(), Pack: pack, Now: func() time.Time { return now }}
	_, errQuestion := (&requests.Province{Reader: reader, SaveIn: p.SaveIn, Rand: random}).Send(ctx, requests.Ask{
		Kind: requests.Question, By: by, Due: dayAfter(now, 10),
		Text: "Bộ phận một cửa của xã có mấy máy quét còn dùng được?",
	}, asked)

	book, err := openDirectives(p.Engine(), pack, by)
	if err == nil {
		book.SaveIn = p.SaveIn
		_, err = book.Issue(ctx, directives.Draft{
			Text: "Giải quyết dứt điểm hồ sơ quá hạn", Owner: "Chủ tịch UBND xã", Deadline: dayAfter(now, 30),
			Units: i.directed, Aims: []directives.Aim{{Figure: "dossiers.punctual", Target: 95}},
		})
	}
	return errors.Join(errRule, errQuestion, err)
}

// issueOwnDirective enters a chairman's directive that was given on paper five weeks ago, so its effect is measured.
func issueOwnDirective(ctx context.Context, records officeRecords, pack *schema.Pack, now time.Time) error {
	book, err := openDirectives(records, pack, sample.Clerk)
	if err != nil {
		return err
	}
	_, err = book.Issue(ctx, directives.Draft{
		Text: "Trả lời phản ánh của người dân đúng hạn", Owner: "Chánh Văn phòng",
		Issued: dayAfter(now, -35), Deadline: dayAfter(now, 25),
		Aims: []directives.Aim{{Figure: "petitions.on_time", Target: 95}},
	})
	return err
}

// officeRecords is what directives need of an engine.
type officeRecords interface {
	overview.Records
	directives.Records
}

func openDirectives(records officeRecords, pack *schema.Pack, officer string) (*directives.Book, error) {
	records.Figures().Wait()
	desk, err := overview.Open(records, pack, nil)
	return &directives.Book{Desk: desk, Records: records, Officer: officer}, err
}

func dayAfter(t time.Time, days int) string { return t.AddDate(0, 0, days).Format(time.DateOnly) }

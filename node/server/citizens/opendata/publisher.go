package opendata

import (
	"context"
	"fmt"
	"io/fs"
	"slices"
	"sync"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/places"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/office/dossiers/portal/portallists"
)

// updateWithinMonths is how soon published data must be updated (Nghị định 47/2020/NĐ-CP, articles 17 to 21).
const updateWithinMonths = 3

// keptPreviews lets a few administrators look at their previews at the same time.
const keptPreviews = 3

// Config is what a [Publisher] works with.
type Config struct {
	Source
	Province places.Province
	Archive  Archive
	SaveIn   downlink.SaveIn
	// CatchUp waits until this member has everything that its cluster has committed.
	CatchUp func(context.Context) error
	Audit   func(context.Context, audit.Act) error
	// Served reports whether this server has a public listener.
	Served bool
	// Practice has every page say that its figures aren't real.
	Practice bool
}

// Publisher previews, publishes and withdraws a province's open data. It does nothing unless it is asked to.
type Publisher struct {
	cfg     Config
	writing sync.Mutex // held from reading the publications until one is saved

	mu       sync.Mutex // guards previews
	previews []file     // ZIP files by their digest, the latest last
}

// NewPublisher returns a Publisher.
func NewPublisher(cfg Config) *Publisher { return &Publisher{cfg: cfg} }

// OpenData is what can be published, and what has been.
type OpenData struct {
	Offer        FigureOffer   `json:"offer"`
	Licences     []OpenLicence `json:"licences" nullable:"false"`
	Publications []Publication `json:"publications" nullable:"false" doc:"The latest first."`
	UpdateByMS   int64         `json:"update_by_ms" doc:"When the current one is three months old; 0 without one."`
	Stale        bool          `json:"stale" doc:"That moment has passed."`
	Served       bool          `json:"served" doc:"This server has a public listener."`
}

// Status returns what can be published, and what has been.
func (p *Publisher) Status() (OpenData, error) {
	pack, now := p.cfg.Pack(), p.cfg.Now()
	all, err := p.cfg.Archive.list()
	status := OpenData{Offer: offerOf(pack, now), Licences: licences, Publications: all, Served: p.cfg.Served}
	if out, ok := current(all); ok {
		due := time.UnixMilli(out.AtMS).In(pack.Zone()).AddDate(0, updateWithinMonths, 0)
		status.UpdateByMS, status.Stale = due.UnixMilli(), now.After(due)
	}
	return status, err
}

// PublicationPreview describes exactly what would be published.
type PublicationPreview struct {
	Digest   string              `json:"digest" doc:"Names the bytes, for reading and for publishing them."`
	Bytes    int                 `json:"bytes" doc:"The size of the ZIP file."`
	Files    []string            `json:"files" nullable:"false"`
	Coverage PublicationCoverage `json:"coverage"`

	ShortSources []portallists.ShortSource `json:"short_sources,omitempty" doc:"Their lists miss a part of the months."`
}

func (p *Publisher) build(ctx context.Context, choice PublicationChoice) (*table, []byte, error) {
	t, err := p.cfg.table(ctx, choice.FigureChoice)
	if err != nil {
		return nil, nil, err
	}
	licence, err := licenceNamed(choice.Licence)
	if err != nil {
		return nil, nil, err
	}
	content, err := edition{t, p.cfg.Province, licence, p.cfg.today(), p.cfg.Practice}.zip()
	return t, content, err
}

// Preview builds a publication, and keeps it in memory for [Publisher.File].
func (p *Publisher) Preview(ctx context.Context, choice PublicationChoice) (PublicationPreview, error) {
	t, content, err := p.build(ctx, choice)
	if err != nil {
		return PublicationPreview{}, err
	}
	files, err := unzip(content)
	if err != nil {
		return PublicationPreview{}, err
	}
	preview := PublicationPreview{Digest: downlink.Digest(content), Bytes: len(content), Coverage: t.coverage()}
	if preview.ShortSources, err = p.cfg.shortSources(t); err != nil {
		return PublicationPreview{}, err
	}
	for _, f := range files.File {
		preview.Files = append(preview.Files, f.Name)
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.previews = append(p.previews, file{preview.Digest, content})
	p.previews = slices.Delete(p.previews, 0, max(0, len(p.previews)-keptPreviews))
	return preview, nil
}

// PublicationFile is a ZIP file of open data, or one file from it.
type PublicationFile struct {
	Content []byte `json:"content"`
}

// File returns one file of a preview or of a publication, or without a name the whole ZIP file.
func (p *Publisher) File(ctx context.Context, digest, name string) (PublicationFile, error) {
	content, err := p.zipNamed(ctx, digest)
	if err != nil || name == "" {
		return PublicationFile{content}, err
	}
	files, err := unzip(content)
	if err != nil {
		return PublicationFile{}, err
	}
	if content, err = fs.ReadFile(files, name); err != nil {
		return PublicationFile{}, node.Errorf(node.NotFound, "Không có tệp này: %w.", "there is no such file: %w", err)
	}
	return PublicationFile{content}, nil
}

func (p *Publisher) zipNamed(ctx context.Context, digest string) ([]byte, error) {
	p.mu.Lock()
	previews := slices.Clone(p.previews)
	p.mu.Unlock()
	for _, preview := range previews {
		if preview.name == digest {
			return preview.content, nil
		}
	}
	return p.cfg.Archive.read(ctx, digest)
}

var errChanged = node.Errorf(node.Conflict,
	"Chưa công bố: số liệu hoặc ngày đã thay đổi từ lúc xem trước. Hãy xem trước lần nữa.",
	"nothing was published: the figures or the date have changed since the preview; look at a new one")

// Publish publishes what a preview showed, in place of the current publication. Repeating it changes nothing.
func (p *Publisher) Publish(ctx context.Context, by string, choice PublicationChoice, digest string) (OpenData, error) {
	p.writing.Lock()
	defer p.writing.Unlock()
	all, err := p.committed(ctx)
	if err != nil {
		return OpenData{}, err
	}
	if out, ok := current(all); ok && out.Digest == digest {
		return p.Status()
	}
	t, content, err := p.build(ctx, choice)
	if err != nil {
		return OpenData{}, err
	}
	if downlink.Digest(content) != digest {
		return OpenData{}, errChanged
	}
	number := int64(1)
	if len(all) > 0 {
		number = all[0].number + 1
	}
	var figures []string
	for _, figure := range t.figures {
		figures = append(figures, figure.ID)
	}
	// The record comes last, so an interrupted save leaves the earlier publication in place.
	r := publications
	saves := downlink.NewOutbox(r, by)
	for _, piece := range zipFiles.Pieces(content) {
		saves.Add(p.cfg.Archive.Scope, piece)
	}
	saves.Add(p.cfg.Archive.Scope, r.Create(
		r.Number.Set(number), r.AtMS.Set(p.cfg.Now().UnixMilli()), r.By.Set(by), r.Digest.Set(digest),
		r.Figures.Set(figures), r.From.Set(choice.From), r.To.Set(choice.To),
		r.Threshold.Set(int64(choice.Threshold)), r.Licence.Set(choice.Licence)))
	about := fmt.Sprintf("Công bố %s: %d chỉ số, %s đến %s, ngưỡng %d, %s",
		digest, len(figures), choice.From, choice.To, choice.Threshold, choice.Licence)
	return p.save(ctx, by, about, saves)
}

// Withdraw takes the current publication off the public listener.
func (p *Publisher) Withdraw(ctx context.Context, by, id string) (OpenData, error) {
	p.writing.Lock()
	defer p.writing.Unlock()
	all, err := p.committed(ctx)
	if err != nil {
		return OpenData{}, err
	}
	if len(all) == 0 || all[0].ID != id {
		return OpenData{}, node.Errorf(node.Conflict, "Đây không phải là bản đang công bố. Hãy xem lại danh sách.",
			"this isn't the current publication; look at the list again")
	}
	if all[0].State == stateWithdrawn {
		return p.Status()
	}
	saves := downlink.NewOutbox(publications, by)
	saves.Add(p.cfg.Archive.Scope, publications.Update(all[0].record, publications.Withdrawn.Set(true)))
	return p.save(ctx, by, "Thu hồi "+all[0].Digest, saves)
}

// committed returns the publications, including one that was just made at another member.
func (p *Publisher) committed(ctx context.Context) ([]Publication, error) {
	if err := p.cfg.CatchUp(ctx); err != nil {
		return nil, err
	}
	return p.cfg.Archive.list()
}

// save writes the audit event first, so that nothing goes out unrecorded.
func (p *Publisher) save(ctx context.Context, by, about string, saves *downlink.Outbox) (OpenData, error) {
	if err := p.cfg.Audit(ctx, audit.Act{Kind: audit.OpenData, By: by, About: about}); err != nil {
		return OpenData{}, err
	}
	if err := saves.Send(ctx, p.cfg.SaveIn); err != nil {
		return OpenData{}, err
	}
	return p.Status()
}

package opendata

import (
	"archive/zip"
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/vungxa/vungxa/crdt"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/downlink"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/records/fields"
)

const (
	keeper                = "opendata"
	publicationCollection = "publications"
)

// maxZipBytes is several times what 168 communes need for the most months and figures.
const maxZipBytes = 16 << 20

var publications = fields.Declare[struct {
	fields.Collection
	Number    fields.Number `field:"Lan"`
	AtMS      fields.Number `field:"Luc"`
	By        fields.Text   `field:"NguoiCongBo"`
	Digest    fields.Text   `field:"Tep"`
	Figures   fields.List   `field:"ChiSo"`
	From      fields.Text   `field:"TuThang"`
	To        fields.Text   `field:"DenThang"`
	Threshold fields.Number `field:"Nguong"`
	Licence   fields.Text   `field:"GiayPhep"`
	Withdrawn fields.Flag   `field:"DaRut"`
}](publicationCollection, keeper)

var zipFiles = downlink.DeclareFiles("publication_files", keeper)

// The states of a [Publication].
const (
	stateCurrent   = "current"
	stateReplaced  = "replaced"
	stateWithdrawn = "withdrawn"
)

// Publication is one time that figures were published.
type Publication struct {
	ID     string            `json:"id"`
	AtMS   int64             `json:"at_ms"`
	By     string            `json:"by"`
	Digest string            `json:"digest" doc:"The name of its ZIP file's content."`
	Choice PublicationChoice `json:"choice"`
	State  string            `json:"state" enum:"current,replaced,withdrawn"`

	record crdt.RecordID
	number int64
}

// Archive reads what a province has published.
type Archive struct {
	Unfiltered interface {
		fields.Records
		downlink.Getter
		Revision(collection string) uint64
	}
	Scope crdt.Scope // the province's own
}

// list returns the publications, the latest first. Only that one can be current: withdrawing it brings no other back.
func (a Archive) list() ([]Publication, error) {
	records, err := publications.Where(a.Unfiltered, func(p engine.Placed) bool { return p.Scope == a.Scope })
	p := publications
	slices.SortFunc(records, func(x, y engine.Placed) int {
		return cmp.Or(cmp.Compare(p.Number.Get(y.Values), p.Number.Get(x.Values)), bytes.Compare(x.ID[:], y.ID[:]))
	})
	all := make([]Publication, len(records))
	for i, record := range records {
		v := record.Values
		figures := FigureChoice{p.Figures.Get(v), p.From.Get(v), p.To.Get(v), int(p.Threshold.Get(v))}
		all[i] = Publication{
			ID: record.ID.String(), AtMS: p.AtMS.Get(v), By: p.By.Get(v), Digest: p.Digest.Get(v),
			Choice: PublicationChoice{figures, p.Licence.Get(v)}, State: stateReplaced,
			record: record.ID, number: p.Number.Get(v),
		}
		if p.Withdrawn.Get(v) {
			all[i].State = stateWithdrawn
		} else if i == 0 {
			all[i].State = stateCurrent
		}
	}
	return all, err
}

// current returns the publication that is out, given all of them.
func current(all []Publication) (Publication, bool) {
	if len(all) == 0 || all[0].State != stateCurrent {
		return Publication{}, false
	}
	return all[0], true
}

var errNoFile = node.Errorf(node.NotFound, "Máy chủ không còn giữ tệp này. Hãy bấm Xem trước lần nữa.",
	"the server no longer has this file; make the preview again")

func (a Archive) read(ctx context.Context, digest string) ([]byte, error) {
	content, err := zipFiles.Read(ctx, a.Unfiltered, a.Scope, digest, maxZipBytes)
	if errors.Is(err, downlink.ErrIncomplete) {
		return nil, errNoFile
	}
	return content, err
}

func unzip(content []byte) (*zip.Reader, error) {
	files, err := zip.NewReader(bytes.NewReader(content), int64(len(content)))
	if err != nil {
		return nil, fmt.Errorf("open a publication: %w", err)
	}
	return files, nil
}

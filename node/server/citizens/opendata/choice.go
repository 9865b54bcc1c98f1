package opendata

import (
	"slices"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/office/overview"
	"github.com/vungxa/vungxa/node/records/schema"
)

// Limits that keep a commune's page for one year, and the whole package, small.
const (
	maxFigures = 24
	maxMonths  = 60
	maxCounts  = 4 // behind one percentage
)

const monthLayout = "2006-01"

// FigureChoice says which figures are wanted, and how coarsely.
type FigureChoice struct {
	Figures   []string `json:"figures" nullable:"false" maxItems:"100"`
	From      string   `json:"from" maxLength:"16" doc:"The first month, as 2026-01."`
	To        string   `json:"to" maxLength:"16" doc:"The last month, which must be over."`
	Threshold int      `json:"threshold" doc:"Counts are given in ranges of this width."`
}

// PublicationChoice is all that the administrator decides about a publication.
type PublicationChoice struct {
	FigureChoice
	Licence string `json:"licence" maxLength:"32"`
}

// PublicFigure is a figure that can be chosen.
type PublicFigure struct {
	ID         string    `json:"id"`
	Label      node.Text `json:"label"`
	Definition node.Text `json:"definition"`
}

// FigureOffer is what can be chosen.
type FigureOffer struct {
	Figures    []PublicFigure `json:"figures" nullable:"false"`
	Restricted []node.Text    `json:"restricted" nullable:"false" doc:"Registers whose figures can't be published."`
	Thresholds []int          `json:"thresholds" nullable:"false"`
	Months     []string       `json:"months" nullable:"false" doc:"The latest first."`
}

// OpenLicence is a licence under which data can be published. Its name is its SPDX identifier.
type OpenLicence struct {
	Name  string `json:"name"`
	Title string `json:"title"`
	Path  string `json:"path"`
}

var licences = []OpenLicence{
	{"CC-BY-4.0", "Creative Commons Attribution 4.0", "https://creativecommons.org/licenses/by/4.0/"},
	{"CC0-1.0", "Creative Commons Zero 1.0", "https://creativecommons.org/publicdomain/zero/1.0/"},
	{"ODC-By-1.0", "Open Data Commons Attribution 1.0", "https://opendatacommons.org/licenses/by/1-0/"},
}

func licenceNamed(name string) (OpenLicence, error) {
	for _, licence := range licences {
		if licence.Name == name {
			return licence, nil
		}
	}
	return OpenLicence{}, node.Errorf(node.Invalid, "Hãy chọn một giấy phép.", "choose a licence")
}

// isPublishable reports whether a figure is a count of events, or a percentage of such counts, that the pack allows.
// Backlogs, sums and averages never are, and neither is anything from a register that can hold restricted records.
func isPublishable(figure *schema.Figure) bool {
	counts := figure.Counts()
	isPercentage := figure.Unit == "percent" && len(counts) > 0 && len(counts) <= maxCounts
	if figure.Public.VI == "" || figure.Counted == nil && !isPercentage {
		return false
	}
	for _, count := range counts {
		if count.Public.VI == "" || count.At == "" || count.Sum != "" || count.Counted.Collection.Secret != nil {
			return false
		}
	}
	return true
}

func describe(figure *schema.Figure) PublicFigure {
	return PublicFigure{figure.ID, overview.AboutOf(figure).Label, figure.Public}
}

// publishable returns the figures that can be chosen, register by register.
func publishable(pack *schema.Pack) (figures []*schema.Figure) {
	for _, register := range pack.Collections {
		for _, figure := range pack.Figures {
			if isPublishable(figure) && figure.Counts()[0].Counted.Collection.ID == register.ID {
				figures = append(figures, figure)
			}
		}
	}
	return figures
}

func offerOf(pack *schema.Pack, now time.Time) FigureOffer {
	offer := FigureOffer{Figures: []PublicFigure{}, Restricted: []node.Text{}, Thresholds: thresholds}
	for _, figure := range publishable(pack) {
		offer.Figures = append(offer.Figures, describe(figure))
	}
	for _, register := range pack.Collections {
		if register.Secret != nil && pack.Counted[register.ID] != nil {
			offer.Restricted = append(offer.Restricted, register.Label)
		}
	}
	for ago := 1; ago <= maxMonths; ago++ {
		offer.Months = append(offer.Months, startOfMonth(now, pack).AddDate(0, -ago, 0).Format(monthLayout))
	}
	return offer
}

func startOfMonth(t time.Time, pack *schema.Pack) time.Time {
	year, month, _ := t.In(pack.Zone()).Date()
	return time.Date(year, month, 1, 0, 0, 0, 0, pack.Zone())
}

// selection is a checked [FigureChoice].
type selection struct {
	figures   []*schema.Figure
	months    []time.Time // their first moments, in order
	threshold int
}

func (c FigureChoice) check(pack *schema.Pack, now time.Time) (s selection, err error) {
	if s.threshold = c.Threshold; !slices.Contains(thresholds, c.Threshold) {
		return s, node.Errorf(node.Invalid, "Ngưỡng ẩn phải là một trong các số %v.",
			"the threshold must be one of %v", thresholds)
	}
	if s.figures, err = c.checkFigures(pack); err == nil {
		s.months, err = c.checkMonths(pack, now)
	}
	return s, err
}

func (c FigureChoice) checkFigures(pack *schema.Pack) ([]*schema.Figure, error) {
	for _, id := range c.Figures {
		if figure, known := pack.Figure(id); !known || !isPublishable(figure) {
			return nil, node.Errorf(node.Invalid, "Không thể công bố chỉ số %.64q.",
				"the figure %.64q can't be published", id)
		}
	}
	figures := slices.DeleteFunc(publishable(pack), func(f *schema.Figure) bool {
		return !slices.Contains(c.Figures, f.ID)
	})
	if len(figures) == 0 || len(figures) > maxFigures {
		return nil, node.Errorf(node.Invalid, "Hãy chọn từ 1 đến %d chỉ số.", "choose 1 to %d figures", maxFigures)
	}
	return figures, nil
}

func (c FigureChoice) checkMonths(pack *schema.Pack, now time.Time) (months []time.Time, err error) {
	first, firstErr := time.ParseInLocation(monthLayout, c.From, pack.Zone())
	last, lastErr := time.ParseInLocation(monthLayout, c.To, pack.Zone())
	current := startOfMonth(now, pack)
	switch {
	case firstErr != nil || lastErr != nil:
		return nil, node.Errorf(node.Invalid, "Hãy ghi tháng theo dạng 2026-01.", "write a month as 2026-01")
	case last.Before(first):
		return nil, node.Errorf(node.Invalid, "Tháng đầu không được sau tháng cuối.",
			"the first month must not be after the last")
	case !last.Before(current) || first.Before(current.AddDate(0, -maxMonths, 0)):
		return nil, node.Errorf(node.Invalid, "Chỉ chọn được trong %d tháng đã kết thúc gần nhất.",
			"only the latest %d months that are over can be chosen", maxMonths)
	}
	for month := first; !month.After(last); month = month.AddDate(0, 1, 0) {
		months = append(months, month)
	}
	return months, nil
}

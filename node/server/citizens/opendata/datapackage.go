package opendata

import (
	"archive/zip"
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/formats/sheet"
	"github.com/vungxa/vungxa/node/base/places"
)

// The files of a publication, beside the communes' pages.
const (
	figuresFile    = "so-lieu.csv"
	communesFile   = "cac-xa.csv"
	descriptorFile = "datapackage.json"
	indexFile      = "index.html"
	aboutFile      = "giai-thich.html"
)

// edition is a table with what is said about it.
type edition struct {
	*table
	province places.Province
	licence  OpenLicence
	day      time.Time // the hour is left out, so that a preview holds for the whole day
	practice bool
}

type file struct {
	name    string
	content []byte
}

func (e edition) title() string {
	return "Số liệu giải quyết công việc của các xã, " + e.province.Name
}

// zip returns all files in one. The same edition always gives the same bytes.
func (e edition) zip() ([]byte, error) {
	data, err := e.dataPackage()
	if err != nil {
		return nil, err
	}
	pages, err := e.pages(data)
	if err != nil {
		return nil, err
	}
	var out bytes.Buffer
	archive := zip.NewWriter(&out)
	for _, f := range slices.Concat(data, pages) {
		w, err := archive.CreateHeader(&zip.FileHeader{Name: f.name, Method: zip.Deflate, Modified: e.day})
		if err == nil {
			_, err = w.Write(f.content)
		}
		if err != nil {
			return nil, fmt.Errorf("compress %s: %w", f.name, err)
		}
	}
	err = archive.Close()
	return out.Bytes(), err
}

// field describes a column in a Frictionless Table Schema. Its texts are also given in English.
type field struct {
	Name          string         `json:"name"`
	Type          string         `json:"type"`
	Title         string         `json:"title"`
	TitleEN       string         `json:"title_en"`
	Description   string         `json:"description,omitempty"`
	DescriptionEN string         `json:"description_en,omitempty"`
	Constraints   map[string]any `json:"constraints,omitempty"`
}

// resource is a CSV file of the package.
type resource struct {
	name, path, title string
	fields            []field
	key               []string
	rows              [][]any
}

var (
	codeField = field{Name: "commune_code", Type: "string", Title: "Mã xã", TitleEN: "Commune's code"}
	nameField = field{Name: "commune", Type: "string", Title: "Tên xã hiện nay", TitleEN: "Commune's present name"}
)

func (e edition) figuresResource() resource {
	r := resource{name: "figures", path: figuresFile, title: "Số liệu theo xã và tháng"}
	r.key = []string{codeField.Name, "month"}
	r.fields = []field{codeField, nameField, {Name: "month", Type: "yearmonth", Title: "Tháng", TitleEN: "Month"}, {
		Name: "status", Type: "string", Title: "Tình trạng số liệu", TitleEN: "Completeness",
		Description: "complete: xã đã gửi đủ. incomplete: còn máy chưa gửi hết, nên chỉ có cận dưới. " +
			"not_reported: chưa có số liệu.",
		DescriptionEN: "complete: the commune has sent everything. incomplete: a machine hasn't, so there are only " +
			"lower bounds. not_reported: there are no figures.",
		Constraints: map[string]any{"enum": []string{statusComplete, statusIncomplete, statusNotReported}},
	}}
	for _, figure := range e.figures {
		about := describe(figure)
		bound := func(suffix string, end node.Text) field {
			return field{
				Name: strings.ReplaceAll(figure.ID, ".", "_") + suffix, Type: "integer",
				Title: about.Label.VI + end.VI, TitleEN: about.Label.EN + end.EN,
				Description: about.Definition.VI, DescriptionEN: about.Definition.EN,
			}
		}
		r.fields = append(r.fields, bound("_min", node.Text{VI: ", thấp nhất", EN: ", at least"}),
			bound("_max", node.Text{VI: ", cao nhất", EN: ", at most"}))
	}
	for _, c := range e.rows {
		for _, month := range c.months {
			values := []any{c.code, c.name, month.month.Format(monthLayout), month.status}
			for _, cell := range month.cells {
				low, high := cell.bounds()
				values = append(values, low, high)
			}
			r.rows = append(r.rows, values)
		}
	}
	return r
}

func (e edition) communesResource() resource {
	r := resource{name: "communes", path: communesFile, title: "Các xã, và số tháng đã có số liệu"}
	r.key = []string{codeField.Name}
	r.fields = []field{
		codeField, nameField,
		{Name: "former_names", Type: "string", Title: "Tên cũ", TitleEN: "Former names"},
		{Name: "merged_codes", Type: "string", Title: "Mã các xã đã nhập vào", TitleEN: "Codes of merged communes"},
		{Name: "months_complete", Type: "integer", Title: "Số tháng đủ", TitleEN: "Complete months"},
		{Name: "months_incomplete", Type: "integer", Title: "Số tháng chưa đủ", TitleEN: "Incomplete months"},
		{Name: "months_not_reported", Type: "integer", Title: "Số tháng chưa có", TitleEN: "Months without figures"},
	}
	for _, c := range e.rows {
		var merged []string
		for _, o := range c.offices[1:] {
			merged = append(merged, o.code)
		}
		r.rows = append(r.rows, []any{
			c.code, c.name, strings.Join(c.former, ", "), strings.Join(merged, ", "),
			int64(c.monthsWith(statusComplete)), int64(c.monthsWith(statusIncomplete)),
			int64(c.monthsWith(statusNotReported)),
		})
	}
	return r
}

func (r resource) csv() ([]byte, error) {
	var columns []sheet.Column
	for _, f := range r.fields {
		columns = append(columns, sheet.Column{Heading: f.Name})
	}
	var out bytes.Buffer
	w, err := sheet.NewWriter(&out, sheet.CSV, r.name, columns)
	if err != nil {
		return nil, err
	}
	for _, values := range r.rows {
		if err := w.Write(values...); err != nil {
			return nil, err
		}
	}
	err = w.Close()
	return out.Bytes(), err
}

const mergersNote = "Xã đã sáp nhập được tính vào xã hiện nay, kể cả các tháng trước ngày sáp nhập, nên khoảng số " +
	"của xã đó rộng hơn. Không có số cộng của cả tỉnh hay cả năm."

const descriptionEN = "Each value is a range, in the columns _min and _max, so that nobody can be recognised. Counts " +
	"below the threshold, including zero, share one range. Percentages are computed from the ranges. An empty cell " +
	"means unknown or too few to tell, and never zero. Merged communes are counted under their successor in all months."

// dataPackage returns the CSV files and their descriptor, by version 1 of the Data Package specification.
func (e edition) dataPackage() (files []file, err error) {
	var resources []map[string]any
	for _, r := range []resource{e.figuresResource(), e.communesResource()} {
		content, err := r.csv()
		if err != nil {
			return nil, fmt.Errorf("write %s: %w", r.path, err)
		}
		files = append(files, file{r.path, content})
		resources = append(resources, map[string]any{
			"profile": "tabular-data-resource", "name": r.name, "path": r.path, "title": r.title,
			"format": "csv", "mediatype": "text/csv", "encoding": "utf-8",
			"bytes": len(content), "hash": fmt.Sprintf("sha256:%x", sha256.Sum256(content)),
			"schema": map[string]any{"fields": r.fields, "primaryKey": r.key, "missingValues": []string{""}},
		})
	}
	coverage := e.coverage()
	descriptor, err := json.MarshalIndent(map[string]any{
		"profile": "tabular-data-package", "name": "so-lieu-cac-xa-" + e.province.Code, "title": e.title(),
		"description":    strings.Join(append(e.explanation(), mergersNote, "Ô trống không phải là số 0."), " "),
		"description_en": descriptionEN,
		"created":        e.day.Format(time.RFC3339),
		"licenses":       []OpenLicence{e.licence},
		"contributors":   []map[string]string{{"title": e.province.Name, "role": "publisher"}},
		"threshold":      e.threshold,
		"coverage":       coverage,
		"resources":      resources,
	}, "", "  ")
	return append(files, file{descriptorFile, append(descriptor, '\n')}), err
}

// PublicationCoverage says which months and communes a publication is about, and what is missing.
type PublicationCoverage struct {
	From        string   `json:"from"`
	To          string   `json:"to"`
	Communes    int      `json:"communes"`
	Partial     []string `json:"partial" nullable:"false" doc:"Codes of the communes that lack some months."`
	NotReported []string `json:"not_reported" nullable:"false" doc:"Codes of those that have no figures at all."`
}

func (t *table) coverage() PublicationCoverage {
	coverage := PublicationCoverage{
		From: t.months[0].Format(monthLayout), To: t.months[len(t.months)-1].Format(monthLayout),
		Communes: len(t.rows), Partial: []string{}, NotReported: []string{},
	}
	for _, c := range t.rows {
		if c.monthsWith(statusNotReported) == len(t.months) {
			coverage.NotReported = append(coverage.NotReported, c.code)
		} else if c.monthsWith(statusComplete) < len(t.months) {
			coverage.Partial = append(coverage.Partial, c.code)
		}
	}
	return coverage
}

package api

import (
	"context"
	"net/http"

	"github.com/danielgtaylor/huma/v2"

	"github.com/vungxa/vungxa/node/schema"
)

// Watch stores what a province's administrator enters about the offices, and serves metrics.
type Watch interface {
	// Announce enters a notice, or replaces the one with its ID.
	Announce(Notice) error
	Withdraw(id string) error
	SetSite(commune string, s Site) error
	// ImportSites imports a table of communes, either all rows or none.
	ImportSites(file []byte) (SitesImported, error)
	ReportLost(device string, lost bool) error

	// Metrics returns the metrics in Prometheus's text format, if the token is right.
	Metrics(token string) ([]byte, error)
	MetricsOpen() (bool, error)
	// OpenMetrics creates a token for Metrics, which replaces the previous one.
	OpenMetrics() (token string, err error)
	CloseMetrics() error
}

type noticeInput struct{ Body Notice }

type withdrawNoticeInput struct {
	ID string `path:"id" maxLength:"16"`
}

type siteInput struct {
	Commune string `path:"commune" maxLength:"8"`
	Body    Site
}

type sitesInput struct {
	RawBody []byte `contentType:"application/octet-stream"`
}

type sitesOutput struct{ Body SitesImported }

type reportLostInput struct {
	Device string `path:"device" maxLength:"64"`
	Body   struct {
		Lost bool `json:"lost"`
	}
}

// addWatch registers an operation of a province's administrator.
func addWatch[I, O any](s *server, api huma.API, method, path, id, summary string, f func(context.Context, *I) (*O, error)) {
	add(s, api, s.signedIn(schema.Manage, method, "/province"+path, id, summary), func(ctx context.Context, in *I) (*O, error) {
		if s.Watch == nil {
			return nil, errNoProvince
		}
		return f(ctx, in)
	})
}

func (s *server) registerWatch(api huma.API) {
	addWatch(s, api, http.MethodPost, "/notices", "announce-outage", "Enter or change works or a storm, which then explain silences.",
		func(_ context.Context, in *noticeInput) (*struct{}, error) { return nil, s.Watch.Announce(in.Body) })
	addWatch(s, api, http.MethodDelete, "/notices/{id}", "withdraw-outage", "Take a notice back.",
		func(_ context.Context, in *withdrawNoticeInput) (*struct{}, error) {
			return nil, s.Watch.Withdraw(in.ID)
		})
	addWatch(s, api, http.MethodPut, "/sites/{commune}", "set-site", "Set a commune's region, feeder and line.",
		func(_ context.Context, in *siteInput) (*struct{}, error) {
			return nil, s.Watch.SetSite(in.Commune, in.Body)
		})
	addWatch(s, api, http.MethodPost, "/sites", "import-sites", "Import regions, feeders and lines from Excel or CSV.",
		func(_ context.Context, in *sitesInput) (*sitesOutput, error) {
			done, err := s.Watch.ImportSites(in.RawBody)
			return &sitesOutput{done}, err
		})
	addWatch(s, api, http.MethodPut, "/machines/{device}/lost", "report-lost", "Note that a machine was reported lost, or found. This cuts nothing off.",
		func(_ context.Context, in *reportLostInput) (*struct{}, error) {
			return nil, s.Watch.ReportLost(in.Device, in.Body.Lost)
		})
}

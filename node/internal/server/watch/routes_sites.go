package watch

import (
	"context"

	"github.com/vungxa/vungxa/node/internal/base/officestatus"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/schema"
)

// Watch stores what a province's administrator enters about the offices, and serves metrics.
type Watch interface {
	// Announce enters a notice, or replaces the one with its ID.
	Announce(officestatus.Notice) error
	Withdraw(id string) error                          // deletes a notice
	SetSite(commune string, s officestatus.Site) error // sets a commune's region, power feeder and network line
	// ImportSites imports a table of communes, either all rows or none.
	ImportSites(file []byte) (officestatus.SitesImported, error)
	ReportLost(device string, lost bool) error // marks a machine as lost, or clears the mark

	// Metrics returns the metrics in Prometheus's text format, if the token is right.
	Metrics(token string) ([]byte, error)
	MetricsOpen() (bool, error) // reports whether a token for Metrics exists
	// OpenMetrics creates a token for Metrics, which replaces the previous one.
	OpenMetrics() (token string, err error)
	CloseMetrics() error // revokes that token
}

type withdrawNoticeInput struct {
	ID string `path:"id" maxLength:"16"`
}

type siteInput struct {
	Commune string `path:"commune" maxLength:"16"`
	Body    officestatus.Site
}

type sitesInput struct {
	RawBody []byte `contentType:"application/octet-stream"`
}

type reportLostInput struct {
	Device string `path:"device" maxLength:"64"`
	Body   struct {
		Lost bool `json:"lost"`
	}
}

// SiteRoutes returns the routes for what explains an office's silence: outages, sites and lost machines.
func SiteRoutes(w Watch) []route.Route {
	sites := route.Post("/province/sites", schema.Manage, "import-sites",
		"Import regions, power feeders and network connections from Excel or CSV.")
	sites.Upload, sites.MaxFileBytes = true, route.MaxJSONBytes
	return route.Group(route.TagFleet, route.Servers,
		route.Raw(route.Post("/province/notices", schema.Manage, "announce-outage",
			"Enter or change works or a storm, which then explain silences.").
			With(route.Policy{Idempotency: route.CachedKey}),
			func(_ context.Context, _ route.Caller, in *struct{ Body officestatus.Notice }) (*struct{}, error) {
				return nil, w.Announce(in.Body)
			}),
		route.Raw(route.Delete("/province/notices/{id}", schema.Manage, "withdraw-outage", "Take a notice back."),
			func(_ context.Context, _ route.Caller, in *withdrawNoticeInput) (*struct{}, error) {
				return nil, w.Withdraw(in.ID)
			}),
		route.Raw(route.Put("/province/sites/{commune}", schema.Manage, "set-site",
			"Set a commune's region, power feeder and network connection."),
			func(_ context.Context, _ route.Caller, in *siteInput) (*struct{}, error) {
				return nil, w.SetSite(in.Commune, in.Body)
			}),
		route.New(sites,
			func(_ context.Context, _ route.Caller, in *sitesInput) (officestatus.SitesImported, error) {
				return w.ImportSites(in.RawBody)
			}),
		route.Raw(route.Put("/province/machines/{device}/lost", schema.Manage, "report-lost",
			"Note that a machine was reported lost, or found. This doesn't revoke it."),
			func(_ context.Context, _ route.Caller, in *reportLostInput) (*struct{}, error) {
				return nil, w.ReportLost(in.Device, in.Body.Lost)
			}),
	)
}

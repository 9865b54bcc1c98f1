package monitor

import (
	"context"

	"github.com/vungxa/vungxa/node/feature/officestatus"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/schema"
)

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

// siteRoutes returns the routes for what explains an office's silence: outages, sites and lost machines.
func (h OfficeHandlers) siteRoutes() []route.Route {
	sites := route.Post("/province/sites", schema.Manage, "import-sites",
		"Import regions, power feeders and network connections from Excel or CSV.")
	sites.Upload, sites.MaxFileBytes = true, route.MaxJSONBytes
	return route.Group(route.TagFleet, route.Servers,
		route.Raw(route.Post("/province/notices", schema.Manage, "announce-outage",
			"Enter or change works or a storm, which then explain silences.").
			With(route.Policy{Idempotency: route.CachedKey}),
			func(_ context.Context, _ route.Caller, in *struct{ Body officestatus.Notice }) (*struct{}, error) {
				return nil, h.Service.Announce(in.Body)
			}),
		route.Raw(route.Delete("/province/notices/{id}", schema.Manage, "withdraw-outage", "Take a notice back."),
			func(_ context.Context, _ route.Caller, in *withdrawNoticeInput) (*struct{}, error) {
				return nil, h.Service.Withdraw(in.ID)
			}),
		route.Raw(route.Put("/province/sites/{commune}", schema.Manage, "set-site",
			"Set a commune's region, power feeder and network connection."),
			func(_ context.Context, _ route.Caller, in *siteInput) (*struct{}, error) {
				return nil, h.Service.SetSite(in.Commune, in.Body)
			}),
		route.New(sites,
			func(_ context.Context, _ route.Caller, in *sitesInput) (officestatus.SitesImported, error) {
				return h.Service.ImportSites(in.RawBody)
			}),
		route.Raw(route.Put("/province/machines/{device}/lost", schema.Manage, "report-lost",
			"Note that a machine was reported lost, or found. This doesn't revoke it."),
			func(_ context.Context, _ route.Caller, in *reportLostInput) (*struct{}, error) {
				return nil, h.Service.ReportLost(in.Device, in.Body.Lost)
			}),
	)
}

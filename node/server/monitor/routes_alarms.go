package monitor

import (
	"context"

	"github.com/vungxa/vungxa/node/base/jsontype"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/schema"
	"github.com/vungxa/vungxa/node/server/alarms"
)

// This file has the routes by which an administrator says where a server's alarms and metrics go.
//
// Package alarms delivers the alarms, and the loops of [Service] raise them.

type alarmsAnswer struct {
	Channels    alarms.Channels                `json:"channels" doc:"Without the password."`
	Deliveries  jsontype.List[alarms.Delivery] `json:"deliveries"`
	MetricsOpen bool                           `json:"metrics_open"`
}

type alarmsInput struct{ Body alarms.Channels }

type metricsTokenOutput struct {
	Body struct {
		Token string `json:"token" doc:"The bearer token for /metrics. It is shown only once."`
	}
}

// AlarmHandlers has what the routes of alarms and metrics need.
type AlarmHandlers struct {
	Watch *Watch
}

// Routes returns the routes that say where alarms and metrics go.
func (h AlarmHandlers) Routes() []route.Route {
	return route.Group(route.TagFleet, route.Servers,
		route.New(route.Get("/province/alarms", schema.Manage, "alarms",
			"Where alarms go, and how the last attempts went."),
			func(context.Context, route.Caller, *struct{}) (alarmsAnswer, error) { return alarmSettings(h.Watch) }),
		route.Raw(route.Put("/province/alarms", schema.Manage, "set-alarms", "Set where alarms go."),
			func(_ context.Context, _ route.Caller, in *alarmsInput) (*struct{}, error) {
				return nil, h.Watch.Alarms.Set(in.Body)
			}, route.Audit(audit.Export, func(*alarmsInput, *struct{}) string { return "e-mail, webhook" })),
		route.Raw(route.Post("/province/alarms/test", schema.Manage, "test-alarms",
			"Send a test on each channel. The deliveries show the outcome."),
			func(ctx context.Context, _ route.Caller, _ *struct{}) (*struct{}, error) {
				return nil, h.Watch.Alarms.Test(ctx)
			}),
		route.Raw(route.Post("/province/metrics", schema.Manage, "open-metrics",
			"Make a token for /metrics, in place of the last one."),
			func(context.Context, route.Caller, *struct{}) (out *metricsTokenOutput, err error) {
				out = &metricsTokenOutput{}
				out.Body.Token, err = h.Watch.OpenMetrics()
				return out, err
			}, route.Audit(audit.Export, func(*struct{}, *metricsTokenOutput) string { return "/metrics" })),
		route.Raw(route.Delete("/province/metrics", schema.Manage, "close-metrics", "End the token for /metrics."),
			func(context.Context, route.Caller, *struct{}) (*struct{}, error) {
				return nil, h.Watch.CloseMetrics()
			}),
	)
}

func alarmSettings(w *Watch) (alarmsAnswer, error) {
	channels, deliveries, err := w.Alarms.State()
	if err != nil {
		return alarmsAnswer{}, err
	}
	open, err := w.MetricsOpen()
	return alarmsAnswer{channels, deliveries, open}, err
}

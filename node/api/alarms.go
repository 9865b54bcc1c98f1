package api

import (
	"context"
	"net/http"
	"strings"

	"github.com/vungxa/vungxa/node/acts"
	"github.com/vungxa/vungxa/node/alarms"
	"github.com/vungxa/vungxa/node/internal/feature/route"
	"github.com/vungxa/vungxa/node/schema"
)

type alarmsAnswer struct {
	Channels    alarms.Channels       `json:"channels" doc:"Without the password."`
	Deliveries  list[alarms.Delivery] `json:"deliveries"`
	MetricsOpen bool                  `json:"metrics_open"`
}

type alarmsInput struct{ Body alarms.Channels }

type metricsTokenOutput struct {
	Body struct {
		Token string `json:"token" doc:"The bearer token for /metrics. It is shown only once."`
	}
}

func (s *server) registerAlarms() {
	add := s.groupIf(s.Watch != nil, route.TagFleet, route.Servers)
	add(route.New(route.Get("/province/alarms", schema.Manage, "alarms",
		"Where alarms go, and how the last attempts went."), s.alarmSettings))
	add(route.Raw(route.Put("/province/alarms", schema.Manage, "set-alarms", "Set where alarms go."),
		func(_ context.Context, _ route.Caller, in *alarmsInput) (*struct{}, error) {
			return nil, s.Alarms.Set(in.Body)
		},
		route.Audit(acts.Export, func(*alarmsInput, *struct{}) string { return "e-mail, webhook" })))
	add(route.Raw(route.Post("/province/alarms/test", schema.Manage, "test-alarms",
		"Send a test on each channel. The deliveries show the outcome."),
		func(ctx context.Context, _ route.Caller, _ *struct{}) (*struct{}, error) {
			return nil, s.Alarms.Test(ctx)
		}))
	add(route.Raw(route.Post("/province/metrics", schema.Manage, "open-metrics",
		"Make a token for /metrics, in place of the last one."),
		func(context.Context, route.Caller, *struct{}) (out *metricsTokenOutput, err error) {
			out = &metricsTokenOutput{}
			out.Body.Token, err = s.Watch.OpenMetrics()
			return out, err
		},
		route.Audit(acts.Export, func(*struct{}, *metricsTokenOutput) string { return "/metrics" })))
	add(route.Raw(route.Delete("/province/metrics", schema.Manage, "close-metrics", "End the token for /metrics."),
		func(context.Context, route.Caller, *struct{}) (*struct{}, error) {
			return nil, s.Watch.CloseMetrics()
		}))
}

func (s *server) alarmSettings(context.Context, route.Caller, *struct{}) (alarmsAnswer, error) {
	channels, deliveries, err := s.Alarms.State()
	if err != nil {
		return alarmsAnswer{}, err
	}
	open, err := s.Watch.MetricsOpen()
	return alarmsAnswer{channels, deliveries, open}, err
}

func (s *server) metrics(w http.ResponseWriter, r *http.Request) {
	if s.Watch == nil {
		writeProblem(w, r, errNoProvince)
		return
	}
	text, err := s.Watch.Metrics(strings.TrimPrefix(r.Header.Get("Authorization"), "Bearer "))
	if err != nil {
		writeProblem(w, r, err)
		return
	}
	w.Header().Set("Content-Type", "text/plain; version=0.0.4; charset=utf-8")
	_, _ = w.Write(text) // a client that has disconnected will ask again
}

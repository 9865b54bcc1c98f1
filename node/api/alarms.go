package api

import (
	"context"
	"net/http"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"github.com/vungxa/vungxa/node/alarms"
)

type alarmsAnswer struct {
	Channels    alarms.Channels       `json:"channels" doc:"Without the password."`
	Deliveries  list[alarms.Delivery] `json:"deliveries"`
	MetricsOpen bool                  `json:"metrics_open"`
}

type alarmsOutput struct{ Body alarmsAnswer }

type alarmsInput struct{ Body alarms.Channels }

type metricsTokenOutput struct {
	Body struct {
		Token string `json:"token" doc:"The bearer token for /metrics. It is shown only once."`
	}
}

func (s *server) registerAlarms(api huma.API) {
	addWatch(s, api, http.MethodGet, "/alarms", "alarms", "Where alarms go, and how the last attempts went.", s.alarmSettings)
	addWatch(s, api, http.MethodPut, "/alarms", "set-alarms", "Set where alarms go.",
		func(_ context.Context, in *alarmsInput) (*struct{}, error) { return nil, s.Alarms.Set(in.Body) })
	addWatch(s, api, http.MethodPost, "/alarms/test", "test-alarms", "Send a test on each channel. The deliveries show the outcome.",
		func(ctx context.Context, _ *struct{}) (*struct{}, error) { return nil, s.Alarms.Test(ctx) })
	addWatch(s, api, http.MethodPost, "/metrics", "open-metrics", "Make a token for /metrics, in place of the last one.",
		func(context.Context, *struct{}) (out *metricsTokenOutput, err error) {
			out = &metricsTokenOutput{}
			out.Body.Token, err = s.Watch.OpenMetrics()
			return out, err
		})
	addWatch(s, api, http.MethodDelete, "/metrics", "close-metrics", "End the token for /metrics.",
		func(context.Context, *struct{}) (*struct{}, error) { return nil, s.Watch.CloseMetrics() })
}

func (s *server) alarmSettings(context.Context, *struct{}) (*alarmsOutput, error) {
	channels, deliveries, err := s.Alarms.State()
	if err != nil {
		return nil, err
	}
	open, err := s.Watch.MetricsOpen()
	return &alarmsOutput{alarmsAnswer{channels, deliveries, open}}, err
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

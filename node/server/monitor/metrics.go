package monitor

import (
	"bytes"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/hex"
	"fmt"
	"io"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/common/expfmt"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/server/alarms"
	"github.com/vungxa/vungxa/sync/fleet"
)

// OpenMetrics creates the token for /metrics, which replaces the previous one. Only its hash is kept.
func (w *Watch) OpenMetrics() (string, error) {
	secret := make([]byte, 24)
	if _, err := io.ReadFull(w.cfg.Rand, secret); err != nil {
		return "", fmt.Errorf("draw a token: %w", err)
	}
	token := hex.EncodeToString(secret)
	hash := sha256.Sum256([]byte(token))
	return token, w.save(KindWatch, nameToken, hash[:])
}

// CloseMetrics revokes the token for /metrics.
func (w *Watch) CloseMetrics() error { return w.save(KindWatch, nameToken, nil) }

// MetricsOpen reports whether a token for /metrics exists.
func (w *Watch) MetricsOpen() (bool, error) {
	var hash []byte
	err := w.load(KindWatch, nameToken, &hash)
	return hash != nil, err
}

func (w *Watch) admit(token string) error {
	var want []byte
	if err := w.load(KindWatch, nameToken, &want); err != nil {
		return err
	}
	if got := sha256.Sum256([]byte(token)); subtle.ConstantTimeCompare(got[:], want) != 1 {
		return node.Errorf(node.Unauthenticated, "Cần mã truy cập (Bearer), tạo ở Cài đặt › Cảnh báo.", "this needs the bearer token from Settings › Alarms")
	}
	return nil
}

// Metrics returns the province's, the offices' and the process's metrics in Prometheus's format, if the token is right.
func (w *Watch) Metrics(token string) ([]byte, error) {
	if err := w.admit(token); err != nil {
		return nil, err
	}
	s, err := w.survey()
	if err != nil {
		return nil, err
	}
	_, deliveries, err := w.Alarms.State()
	if err != nil {
		return nil, err
	}
	g := gauges{prometheus.NewRegistry()}
	g.ofProvince(s, deliveries)
	g.ofOffices(s.offices)
	families, err := prometheus.Gatherers{g, prometheus.DefaultGatherer}.Gather()
	var out bytes.Buffer
	for _, family := range families {
		if _, err := expfmt.MetricFamilyToText(&out, family); err != nil {
			return nil, err
		}
	}
	return out.Bytes(), err
}

// gauges is the Prometheus registry for one scrape. Each scrape builds a new one, so nothing stale remains.
type gauges struct{ *prometheus.Registry }

func (g gauges) add(name, help string, labels ...string) func(values ...string) prometheus.Gauge {
	vector := prometheus.NewGaugeVec(prometheus.GaugeOpts{Namespace: "vungxa", Name: name, Help: help}, labels)
	g.MustRegister(vector)
	return vector.WithLabelValues
}

func (g gauges) ofProvince(s *survey, deliveries []alarms.Delivery) {
	states := g.add("offices", "Offices in each state of contact.", "state")
	for _, state := range []fleet.State{fleet.Well, fleet.Due, fleet.Late, fleet.Explained, fleet.Silent, fleet.CutOff, fleet.New} {
		states(string(state)).Set(0)
	}
	for _, o := range s.offices {
		states(o.State).Inc()
	}
	silences := g.add("silence_offices", "Offices whose silence one reason explains.", "cause", "name")
	for _, one := range s.silences() {
		silences(one.Cause, one.Name).Set(float64(len(one.Communes)))
	}
	outages := g.add("outage_offices", "Offices in an unannounced outage that is worth an alarm.", "cause", "name")
	for _, one := range s.alarming() {
		outages(one.Cause, one.Name).Set(float64(len(one.Communes)))
	}
	own := g.add("server_needs", "What needs attention at this server.", "kind")
	for _, need := range s.serverTroubles() {
		own(need.Kind).Set(1)
	}
	if len(s.MembersOut) > 0 {
		own(string(trouble.Member)).Set(float64(len(s.MembersOut)))
	}
	if s.CentreSilent {
		own(string(trouble.Centre)).Set(1)
	}
	if len(s.unreachable().Communes) > 0 {
		own(string(trouble.Unreachable)).Set(1)
	}
	failing := g.add("alarm_channel_failing", "1 if the last alarm on a channel wasn't accepted.", "channel")
	for _, d := range deliveries {
		failing(d.Channel).Set(float64(min(1, len(d.Error))))
	}
	g.add("server_disk_used_ratio", "How full the disk of the province's server is, measured hourly.")().Set(float64(s.Hub.Last.Full) / 100)
}

// officeGauges defines the Prometheus gauges per office. An office whose value is unknown is left out.
var officeGauges = []struct {
	name, help string
	value      func(*office) (float64, bool)
}{
	{"last_contact_timestamp_seconds", "When the office was last in touch.", func(o *office) (float64, bool) { return seconds(o.LastMS) }},
	{"oldest_unsent_timestamp_seconds", "When its oldest unsent save was made.", func(o *office) (float64, bool) { return seconds(o.OldestMS) }},
	{"backup_timestamp_seconds", "When its newest backup was made.", func(o *office) (float64, bool) { return seconds(o.BackupMS) }},
	{"unsent_saves", "Saves that hadn't reached the province, by its last word.", func(o *office) (float64, bool) { return float64(o.Unsent), true }},
	{"conflicts", "Records in which a person has to choose.", func(o *office) (float64, bool) { return float64(o.Conflicts), true }},
	{"disk_used_ratio", "How full its fullest disk is.", func(o *office) (float64, bool) { return float64(o.Full) / 100, o.Full > 0 }},
}

func seconds(ms *int64) (float64, bool) {
	if ms == nil {
		return 0, false
	}
	return float64(*ms / 1000), true
}

func (g gauges) ofOffices(all []*office) {
	info := g.add("office_info", "Always 1; the labels describe the office.", "commune", "name", "state", "version", "region")
	needs := g.add("office_needs", "What needs a hand at an office.", "commune", "name", "kind")
	well := g.add("office_well", "1 if the office keeps to its schedule and has no trouble.", "commune", "name")
	for _, o := range all {
		if gauge := well(o.Code, o.Name); o.Well {
			gauge.Set(1)
		}
		info(o.Code, o.Name, o.State, o.Version, "III"[:o.Site.Region]).Set(1)
		for _, need := range o.Needs {
			needs(o.Code, o.Name, need.Kind).Inc()
		}
	}
	for _, one := range officeGauges {
		gauge := g.add("office_"+one.name, one.help, "commune", "name")
		for _, o := range all {
			if value, known := one.value(o); known {
				gauge(o.Code, o.Name).Set(value)
			}
		}
	}
}

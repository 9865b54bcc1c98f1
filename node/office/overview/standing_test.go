package overview

import (
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/records/schema"
)

func TestBandNeverContradictsTheTarget(t *testing.T) {
	for _, c := range []struct {
		better string
		target *float64
		value  float64
		want   string
	}{
		{"high", new(95.0), 93.2, "fair"}, {"high", new(95.0), 95, "good"}, {"high", new(95.0), 74, "poor"},
		{"high", new(50.0), 60, "good"}, {"high", new(50.0), 49, "poor"}, {"high", nil, 93.2, "good"},
		{"low", new(50.0), 60, "fair"}, {"low", new(95.0), 95, "good"}, {"low", new(95.0), 96, "poor"},
	} {
		f := &schema.Figure{FigureDefinition: schema.FigureDefinition{Better: c.better, Bands: []float64{75, 90}}}
		if got := band(f, c.target, c.value); got != c.want {
			t.Errorf("%v with the %s target %v is %s, want %s", c.value, c.better, orZero(c.target), got, c.want)
		}
	}
}

func TestProvinceNeedsRecentSumsOfMostCommunes(t *testing.T) {
	now := (25 * time.Hour).Milliseconds()
	for name, c := range map[string]struct {
		cover      Cover
		incomplete bool
	}{
		"four fifths complete":    {Cover{AsOfMS: now, Joined: 100, Heard: 90, Behind: 10}, false},
		"one fewer":               {Cover{AsOfMS: now, Joined: 100, Heard: 89, Behind: 10}, true},
		"no commune heard":        {Cover{AsOfMS: now}, true},
		"old sums":                {Cover{AsOfMS: 1, Joined: 100, Heard: 100}, true},
		"other definitions":       {Cover{AsOfMS: now, Joined: 100, Heard: 100, Differs: true}, true},
		"earlier release":         {Cover{AsOfMS: now, Heard: 100, Behind: 20, Outdated: 1}, false},
		"earlier release, behind": {Cover{AsOfMS: now, Heard: 100, Behind: 21, Outdated: 1}, true},
	} {
		if got := (Reach{AsOfMS: now, Cover: &c.cover}).incomplete(); got != c.incomplete {
			t.Errorf("%s: incomplete is %v", name, got)
		}
	}
}

package bench

import (
	"context"
	"slices"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/office/dossiers/reception"
	"github.com/vungxa/vungxa/node/records/engine"
	"github.com/vungxa/vungxa/node/testkit"
)

// An officer's first page, and what the bar on it finds, of the box that BenchmarkLists fills:
// wall clock at p50 and p99, and processor time.
//
//	go test ./node/app/bench -run '^$' -bench Today -benchtime 50x -lists DIR -lists.records 100000
func BenchmarkToday(b *testing.B) {
	office, err := listsOffice(b)
	testkit.Check(b, err)
	defer func() {
		if err := office.Close(); err != nil {
			b.Error(err)
		}
	}()
	testkit.Check(b, indexed(b, office.Engine()))
	desk := &reception.Desk{Engine: office.Engine(), Pack: office.Pack, Now: time.Now}
	who := reception.Officer{ID: "mot-cua", Name: "Cán bộ một cửa"}
	page := func(figure string) func() error {
		return func() error {
			if _, err := desk.Figures(context.Background(), who); err != nil {
				return err
			}
			work, err := desk.Work(context.Background(), who, figure, 30)
			for _, v := range work.Items {
				if err == nil {
					_, err = desk.Next(v)
				}
			}
			return err
		}
	}
	find := func(words string) func() error {
		return func() error {
			_, err := desk.Find(context.Background(), words, 4)
			return err
		}
	}
	for _, kind := range []struct {
		name string
		run  func() error
	}{
		{"the first page", page("")}, {"overdue", page("overdue")}, {"without an official code", page(reception.OfficialFigure)},
		{"find a telephone", find("0900007919")}, {"find a name", find("nguyen van an")}, {"find two letters", find("ng")}, {"find a procedure", find("khai sinh")}, {"find nothing", find("xyzzy")},
	} {
		b.Run(kind.name, func(b *testing.B) {
			var took []time.Duration
			before := processorTime(b)
			for b.Loop() {
				began := time.Now()
				testkit.Check(b, kind.run())
				took = append(took, time.Since(began))
			}
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(float64(processorTime(b)-before)/float64(b.N)/1e6, "cpu-ms")
			b.ReportMetric(percentile(took, 50, time.Millisecond), "p50-ms")
			b.ReportMetric(percentile(took, 99, time.Millisecond), "p99-ms")
		})
	}
}

// indexed waits until the index is of today's pack.
func indexed(b *testing.B, e *engine.Engine) error {
	every := time.NewTicker(time.Second)
	defer every.Stop()
	for {
		views, err := e.Views()
		if err != nil || !slices.ContainsFunc(views, func(v engine.ViewState) bool { return !v.Ready }) {
			return err
		}
		select {
		case <-every.C:
		case <-b.Context().Done():
			return b.Context().Err()
		}
	}
}

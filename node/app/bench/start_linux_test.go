package bench

import (
	"crypto/rand"
	"flag"
	"net/http"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/app/demo"
	"github.com/vungxa/vungxa/node/testkit"
)

var startPrograms = flag.String("programs", "../../../bin/vungxa", "what BenchmarkStart compares, separated by commas")

// BenchmarkStart runs each program on the same box of 200 dossiers. It reports the processor time for starting, signing
// in, listing one page and stopping, and the anonymous memory at rest after that page.
//
//	go test ./node/app/bench -run '^$' -bench Start -benchtime 10x -programs /PATH/TO/OLDER,$PWD/bin/vungxa
func BenchmarkStart(b *testing.B) {
	const records = 200
	dir := b.TempDir()
	box := filepath.Join(dir, "box")
	testkit.Check(b, demo.Provision(dir, rand.Reader))
	testkit.Check(b, fillOffice(b.Context(), box, records, time.Now))
	testkit.Check(b, demo.Address(dir, "127.0.0.1:0"))
	b.Setenv("GOGC", "") // An office sets its own pace for the collector.
	b.Setenv("VUNGXA_LOG_LEVEL", "error")
	for program := range strings.SplitSeq(*startPrograms, ",") {
		b.Run(program, func(b *testing.B) {
			start := func() *nodeProcess {
				n, err := startProgram(b.Context(), []string{program}, box, time.Now, http.DefaultTransport)
				testkit.Check(b, err)
				testkit.Equal(b, "dossiers", n.total, records)
				return n
			}
			rest := func() (mib float64) {
				n := start()
				mib, err := settle(b.Context(), n.pid(), time.Now)
				testkit.Check(b, err)
				testkit.Check(b, n.stop())
				return mib
			}
			rest() // The first start also does the daily maintenance.
			var used []time.Duration
			for b.Loop() {
				n := start()
				testkit.Check(b, n.stop())
				used = append(used, n.cmd.ProcessState.UserTime()+n.cmd.ProcessState.SystemTime())
			}
			b.ReportMetric(percentile(used, 50, time.Millisecond), "cpu-ms/start")
			b.ReportMetric(rest(), "MiB-at-rest")
		})
	}
}

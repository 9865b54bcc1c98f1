package heartbeat

import (
	"strings"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/testkit"
)

func TestTroublesAreReportedAtOnceButDoNotFlap(t *testing.T) {
	hour := strings.Repeat(".", 60)
	for name, c := range map[string]struct {
		code        trouble.Code
		found, want string // a character for each minute
	}{
		"once":                 {trouble.Drive, ".xx..", ".xx.."},
		"a loose plug":         {trouble.Drive, "x.x.x.x" + hour, "x.x.xxx" + strings.Repeat("x", 59) + "."},
		"again much later":     {trouble.Drive, "x.x." + hour + "x.", "x.x." + hour + "x."},
		"brief failures":       {trouble.TaskRetried, "x.xx.x.", "......."},
		"a failure that lasts": {trouble.TaskRetried, "xxxx.", "..xx."},
	} {
		var d damper
		var reported trouble.Set
		sets := map[rune]trouble.Set{'x': trouble.SetOf(c.code)}
		got := ""
		for minute, found := range c.found {
			reported = d.next(reported, sets[found], testkit.Now().Add(time.Duration(minute)*time.Minute))
			got += map[trouble.Set]string{0: ".", sets['x']: "x"}[reported]
		}
		testkit.Equal(t, name, got, c.want)
	}
}

func TestARestartDoesNotInterruptATrouble(t *testing.T) {
	lasting := trouble.SetOf(trouble.SoleBackup)
	testkit.Equal(t, "the report", new(damper).next(lasting, lasting, testkit.Now()), lasting)
}

func TestARestartWaitsForTheNextAttempt(t *testing.T) {
	for name, c := range map[string]struct {
		before      trouble.Set
		found, want string // a character for each minute
	}{
		"it fails again, and is mended": {trouble.SetOf(trouble.BackupFailed), "...xx.", "xxxxx."},
		"the restart has helped":        {trouble.SetOf(trouble.Task), "...........", "xxxxxxxxxx."},
		"its cause has gone":            {trouble.SetOf(trouble.Task, trouble.DiskFull), ".", "."},
	} {
		var d damper
		reported, got := c.before, ""
		for minute, found := range c.found {
			now := testkit.Now().Add(time.Duration(minute) * time.Minute)
			reported = d.next(reported, map[rune]trouble.Set{'x': c.before}[found], now)
			got += map[trouble.Set]string{0: ".", c.before: "x"}[reported]
		}
		testkit.Equal(t, name, got, c.want)
	}
}

package doctor

import (
	"slices"
	"strings"
	"testing"
	"time"
)

func TestDoctorAdvisesNoTimeServiceOnTheBoxsImage(t *testing.T) {
	for _, isBox := range []bool{false, true} {
		s := healthy()
		s.IsBoxImage, s.ahead[server] = isBox, 20*time.Minute
		checks := New(s.Config).Doctor(t.Context()).Checks
		advice := checks[slices.IndexFunc(checks, func(c HealthCheck) bool { return c.ID == "clock" })].Advice.EN
		if strings.Contains(advice, "automatic time") == isBox || strings.Contains(advice, "box's menu") != isBox {
			t.Errorf("on the box's image: %v; the advice: %s", isBox, advice)
		}
	}
}

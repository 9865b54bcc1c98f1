package child

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"
)

func TestOnlyAnOpenMainMachineServesItsOffice(t *testing.T) {
	const (
		open   = `{"url":"http://127.0.0.1:1/"}`
		locked = `{"url":"http://127.0.0.1:1/","locked":true}`
		setup  = `{"setup":"http://127.0.0.1:1/#setup=x"}`
		main   = `{"office":{"main":true,"office_hours":true}}`
		other  = `{"office":{"main":false,"unsent":true}}`
	)
	for name, c := range map[string]struct {
		lives  []string
		serves []bool // at each start and after each line
		hours  bool   // at the end
	}{
		"a main machine":      {[]string{open + main}, []bool{false, false, true}, true},
		"an older node":       {[]string{open}, []bool{false, false}, false},
		"an update":           {[]string{open + main + open + main}, []bool{false, false, true, true, true}, true},
		"back to an old node": {[]string{open + main + open}, []bool{false, false, true, true}, false},
		"no longer main":      {[]string{open + main + other}, []bool{false, false, true, false}, false},
		"locked by a crash":   {[]string{open + main, locked}, []bool{false, false, true, true, true, false}, false},
		"its data are gone":   {[]string{open + main, setup}, []bool{false, false, true, true, true, false}, false},
	} {
		ctx, stop := context.WithCancel(t.Context())
		var serves []bool
		var hours bool
		k := NewKeeper(Node{}, time.Now, func(s State) {
			serves, hours = append(serves, s.ServesOffice()), s.Office != nil && s.Office.OfficeHours
		})
		k.Wait = func(context.Context, time.Duration) {}
		k.Run = func(_ context.Context, told func(Told), _ <-chan string) error {
			listen(strings.NewReader(strings.ReplaceAll(c.lives[0], "}{", "}\n{")), told)
			if c.lives = c.lives[1:]; len(c.lives) == 0 {
				stop()
			}
			return errors.New("crashed")
		}
		k.Keep(ctx)
		stop()
		if !slices.Equal(serves, c.serves) || hours != c.hours {
			t.Errorf("%s: serves %v with office hours %v, want %v and %v", name, serves, hours, c.serves, c.hours)
		}
	}
}

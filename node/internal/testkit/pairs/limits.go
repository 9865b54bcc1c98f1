package pairs

import "regexp"

// limit is a known way in which the promise isn't kept. Its trials are counted and logged, but don't fail the test.
type limit struct {
	trials string // a regular expression for the whole name
	faults string // likewise, for "kind: cause"
	reason string
}

var limits = []limit{}

// limitOf returns the reason of the limit that explains a fault, or "".
func limitOf(t trial, f *fault) string {
	matches := func(pattern, text string) bool { return regexp.MustCompile("^(" + pattern + ")$").MatchString(text) }
	for _, l := range limits {
		if matches(l.trials, t.String()) && matches(l.faults, f.kind+": "+f.cause) {
			return l.reason
		}
	}
	return ""
}

package facts

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/node/records/schema"
)

// KeeperListings is the KeptBy value of the list field that holds a record's [Listings].
const KeeperListings = "listed_holders"

// Listing says that an official system's list names an officer for a record, from a moment on.
type Listing struct {
	SinceMS int64
	Written string // a digest of her name as the list writes it
	Officer string // her sign-in name, or "" while nobody has said who that is
}

// String returns a listing as it is stored.
func (l Listing) String() string {
	return strings.TrimSpace(fmt.Sprintf("%d %s %s", l.SinceMS, l.Written, l.Officer))
}

// Listings returns whom the lists have named for a record, oldest first. It leaves out an entry that it can't read.
func Listings(c *schema.Collection, values map[string]any) (all []Listing) {
	if c.OfficialField == "" {
		return nil
	}
	f, ok := c.Kept(KeeperListings)
	if !ok {
		return nil
	}
	entries, _ := values[f.Name].([]string)
	for _, entry := range entries {
		parts := strings.SplitN(entry+" ", " ", 3)
		if since, err := strconv.ParseInt(parts[0], 10, 64); err == nil && len(parts) == 3 {
			all = append(all, Listing{since, parts[1], strings.TrimSpace(parts[2])})
		}
	}
	slices.SortStableFunc(all, func(a, b Listing) int { return cmp.Compare(a.SinceMS, b.SinceMS) })
	return all
}

// listedAt returns the officer whom the lists name for a moment, or "". The first one counts from the start.
func listedAt(listings []Listing, ms int64) (officer string) {
	for i, l := range listings {
		if i == 0 || l.SinceMS <= ms {
			officer = l.Officer
		}
	}
	return officer
}

// withListed gives the times in which nobody here held a record to the officers whom the lists name.
func withListed(own []Tenure, listings []Listing) (all []Tenure) {
	if len(listings) == 0 {
		return own
	}
	for i, t := range own {
		if t.Officer != "" {
			all = append(all, t)
			continue
		}
		untilMS := int64(math.MaxInt64)
		if i+1 < len(own) {
			untilMS = own[i+1].SinceMS
		}
		t.Officer, t.Basis = listedAt(listings, t.SinceMS), Listed
		all = append(all, t)
		for _, l := range listings[1:] {
			if t.SinceMS < l.SinceMS && l.SinceMS < untilMS {
				all = append(all, Tenure{Officer: l.Officer, SinceMS: l.SinceMS, Basis: Listed})
			}
		}
	}
	return all
}

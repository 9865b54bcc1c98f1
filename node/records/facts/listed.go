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
	Column  string // which column of which layout has named her; releases up to 1.3.0 don't note it
	// Void means that the name is nobody's here, or that its column is no longer read. The listing is kept only in case
	// that answer changes. No release counts it, since those up to 1.3.0 can't read its entry.
	Void bool
}

const voidMark = "~"

// String returns a listing as it is stored.
func (l Listing) String() string {
	written := strings.TrimSuffix(l.Written+"/"+l.Column, "/")
	entry := strings.TrimSpace(fmt.Sprintf("%d %s %s", l.SinceMS, written, l.Officer))
	if l.Void {
		return voidMark + entry
	}
	return entry
}

// ParseListings reads stored entries, oldest first. It leaves out those that it can't read.
func ParseListings(entries []string) (all []Listing) {
	for _, entry := range entries {
		entry, isVoid := strings.CutPrefix(entry, voidMark)
		parts := strings.SplitN(entry+" ", " ", 3)
		if since, err := strconv.ParseInt(parts[0], 10, 64); err == nil && len(parts) == 3 {
			written, column, _ := strings.Cut(parts[1], "/")
			all = append(all, Listing{since, written, strings.TrimSpace(parts[2]), column, isVoid})
		}
	}
	slices.SortStableFunc(all, func(a, b Listing) int { return cmp.Compare(a.SinceMS, b.SinceMS) })
	return all
}

// Listings returns whom the lists have named for a record, oldest first and without the void ones.
func Listings(c *schema.Collection, values map[string]any) []Listing {
	if c.OfficialField == "" {
		return nil
	}
	f, ok := c.Kept(KeeperListings)
	if !ok {
		return nil
	}
	entries, _ := values[f.Name].([]string)
	return slices.DeleteFunc(ParseListings(entries), func(l Listing) bool { return l.Void })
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

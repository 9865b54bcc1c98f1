package damages

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/vungxa/vungxa/crdt"
)

// Version is a version vector: the number of the last save in each log, by a short digest of the log's name. It says
// nothing about any household, so it may travel with a report.
type Version map[string]uint64

func logKey(log crdt.LogID) string { return fmt.Sprintf("%.4x", sha256.Sum256([]byte(log.String()))) }

// versions returns the saves that wrote the records, and all that the machine holds.
func versions(records map[crdt.RecordID]stored, heads map[crdt.LogID]crdt.Head) (read, held Version) {
	last := map[crdt.LogID]uint64{}
	for _, record := range records {
		for _, p := range record.saves {
			last[p.Log] = max(last[p.Log], p.Seq)
		}
	}
	read, held = Version{}, Version{}
	for log, head := range heads {
		held[logKey(log)] = head.Seq
		if seq := min(last[log], head.Seq); seq > 0 { // A record may name a replaced save that hasn't arrived.
			read[logKey(log)] = seq
		}
	}
	return read, held
}

// Includes reports whether v has every save that other has.
func (v Version) Includes(other Version) bool {
	for log, seq := range other {
		if v[log] < seq {
			return false
		}
	}
	return true
}

// Add makes v include another version.
func (v Version) Add(other Version) {
	for log, seq := range other {
		v[log] = max(v[log], seq)
	}
}

// String writes a version as in "0a1b2c3d:17 ffe01234:2".
func (v Version) String() string {
	var items []string
	for _, log := range slices.Sorted(maps.Keys(v)) {
		items = append(items, fmt.Sprintf("%s:%d", log, v[log]))
	}
	return strings.Join(items, " ")
}

// ParseVersion reads what String writes, and skips any other word.
func ParseVersion(text string) Version {
	v := Version{}
	for item := range strings.FieldsSeq(text) {
		log, number, _ := strings.Cut(item, ":")
		if seq, err := strconv.ParseUint(number, 10, 64); err == nil {
			v[log] = seq
		}
	}
	return v
}

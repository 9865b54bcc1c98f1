package lint

import (
	"fmt"
	"strings"
)

// FaultList is the file with the faults that tools/cmd/planted injects.
const FaultList = "sync/simtest/testdata/planted.txt"

// A Fault replaces the text Right by Wrong in one file.
type Fault struct{ Name, File, Right, Wrong string }

// ParseFaults reads a list that has a line for each field of a Fault, and an empty line between faults.
func ParseFaults(list []byte) (faults []Fault, err error) {
	for part := range strings.SplitSeq(strings.TrimSpace(string(list)), "\n\n") {
		lines := strings.Split(part, "\n")
		if len(lines) != 4 {
			return nil, fmt.Errorf("the fault %q has %d lines instead of 4", lines[0], len(lines))
		}
		faults = append(faults, Fault{lines[0], lines[1], lines[2], lines[3]})
	}
	return faults, nil
}

// Apply returns the file's source with the fault in it. The text to replace must occur exactly once.
func (f Fault) Apply(source []byte) ([]byte, error) {
	if n := strings.Count(string(source), f.Right); n != 1 {
		return nil, fmt.Errorf("the fault %q replaces %q, which %s has %d times", f.Name, f.Right, f.File, n)
	}
	return []byte(strings.Replace(string(source), f.Right, f.Wrong, 1)), nil
}

// staleFaults finds the faults that no longer apply to the source. Only `make planted` shows whether they compile.
func staleFaults(t *Tree) (found []Finding) {
	faults, err := ParseFaults(t.data(FaultList))
	if err != nil {
		return []Finding{{FaultList, 0, err.Error(), "give its name, its file, the text to replace and the replacement"}}
	}
	for _, f := range faults {
		if _, err := f.Apply(t.data(f.File)); err != nil {
			found = append(found, Finding{FaultList, 0, err.Error(), "update it, and run `make planted ONLY=NAME`"})
		}
	}
	return found
}

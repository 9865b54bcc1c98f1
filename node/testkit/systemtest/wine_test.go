//go:build linux && integration && ondemand

package systemtest

import (
	"bufio"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

// TestWindowsFlushesBeforeItAcknowledges reads the system calls of the Windows program. Wine turns
// FlushViewOfFile into msync, and FlushFileBuffers into fsync.
func TestWindowsFlushesBeforeItAcknowledges(t *testing.T) {
	if *windowsBuild == "" {
		t.Fatal("-windows is missing; run make windows-powercut")
	}
	const saves = 5
	dir := filepath.Join(t.TempDir(), "store")
	traceSaves(t, dir, saves) // the next start makes a table of the log that this one leaves
	calls := traceSaves(t, dir, saves)

	before := strings.Split(strings.Join(calls, ", "), "acknowledge")
	if len(before) <= saves {
		t.Fatalf("the trace has fewer than %d saves: %v", saves, calls)
	}
	for i, save := range before[:saves] {
		if !inOrder(save, "msync vlog", "fsync vlog", "msync mem", "fsync mem", "write heads", "fsync heads") {
			t.Errorf("save %d was acknowledged after only: %s", i+1, save)
		}
	}
	t.Logf("a save: %sacknowledge", strings.TrimPrefix(before[saves-1], ", "))

	table := slices.DeleteFunc(calls, func(call string) bool {
		return !strings.HasSuffix(call, " sst") && call != "write MANIFEST"
	})
	if want := []string{"msync sst", "fsync sst", "write MANIFEST"}; !slices.Equal(table, want) {
		t.Errorf("a new table: %q, want %q", table, want)
	}
	t.Logf("a new table: %s", strings.Join(table, ", "))
}

func inOrder(calls string, wanted ...string) bool {
	for _, call := range wanted {
		var found bool
		if _, calls, found = strings.Cut(calls, call); !found {
			return false
		}
	}
	return true
}

// traceSaves runs the writer under strace for a number of saves, and returns its calls.
func traceSaves(t *testing.T, dir string, saves int) []string {
	t.Helper()
	trace, writer := filepath.Join(t.TempDir(), "trace"), storeProgram(asWriter, dir)
	// With -D the writer itself is our child, and the tracer ends with it.
	options := []string{"-D", "-f", "-y", "-qq", "-o", trace, "-e", "trace=mmap,msync,fsync,write,pwrite64"}
	cmd := exec.Command("strace", append(options, writer.Args...)...)
	var stderr strings.Builder // being a pipe, it also makes Wait wait for the tracer
	cmd.Env, cmd.Stderr = writer.Env, &stderr
	out, err := cmd.StdoutPipe()
	if err == nil {
		err = cmd.Start()
	}
	testkit.Check(t, err)
	seen := 0
	for lines := bufio.NewScanner(out); seen <= saves && lines.Scan(); {
		seen++
	}
	_ = cmd.Process.Kill() // it may have ended, which is reported below
	_ = cmd.Wait()
	if seen <= saves {
		t.Fatalf("the writer ended after %d saves: %s", seen, &stderr)
	}
	b, err := os.ReadFile(trace)
	testkit.Check(t, err)
	return storeCalls(string(b), dir)
}

var (
	tracedMmap  = regexp.MustCompile(` mmap\((0x\w+), .*MAP_SHARED.*<(/[^>]+)>`) // Wine always names the address
	tracedMsync = regexp.MustCompile(` msync\((0x\w+),`)
	tracedFile  = regexp.MustCompile(` p?(fsync|write)(?:64)?\(\d+<([^>]+)>(, "saved )?`)
)

// storeCalls reduces a trace to the acknowledgements and the calls on files below dir, each as the
// call and the kind of file, such as "fsync sst".
func storeCalls(trace, dir string) (calls []string) {
	add := func(call, file string) {
		if name := filepath.Base(file); strings.HasPrefix(file, dir) {
			calls = append(calls, call+" "+name[strings.LastIndex(name, ".")+1:])
		}
	}
	mapped := map[string]string{} // files by address
	for line := range strings.Lines(trace) {
		if m := tracedMmap.FindStringSubmatch(line); m != nil {
			mapped[m[1]] = m[2]
		} else if m := tracedMsync.FindStringSubmatch(line); m != nil {
			add("msync", mapped[m[1]])
		} else if m := tracedFile.FindStringSubmatch(line); m != nil && m[3] != "" {
			calls = append(calls, "acknowledge")
		} else if m != nil {
			add(m[1], m[2])
		}
	}
	return calls
}

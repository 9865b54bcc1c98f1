//go:build linux && integration

package systemtest

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/vungxa/vungxa/node/testkit"
)

// failRaftFiles makes a system call fail on those files of a member's Raft log that match, until mend is called.
func (c *cluster) failRaftFiles(p *place, call, pattern string) (mend func()) {
	strace := exec.Command("strace", "-f", "-o", os.DevNull, "-e", "trace="+call, "-e", "inject="+call+":error=EIO",
		"-p", fmt.Sprint(p.process.Process.Pid))
	for _, name := range testkit.Must(filepath.Glob(filepath.Join(p.dir, "raft", "log", pattern))) {
		strace.Args = append(strace.Args, "-P", name)
	}
	messages := testkit.Must(strace.StderrPipe())
	if err := strace.Start(); err != nil {
		c.Skipf("it needs strace: %v", err)
	}
	mend = sync.OnceFunc(func() {
		c.must(strace.Process.Signal(os.Interrupt))
		c.Log("strace has ended:", strace.Wait())
	})
	c.Cleanup(mend)
	if line, err := bufio.NewReader(messages).ReadString('\n'); !strings.Contains(line, "attached") {
		c.Skipf("it needs the right to trace a process: %s%v", line, err)
	}
	return mend
}

// leavesRaft waits until a member says that it can't store, and checks that it still shows its records.
func (c *cluster) leavesRaft(p *place) {
	c.Helper()
	eventually(c.T, p.name+" to leave Raft", func() error {
		if said := p.process.err.String(); !strings.Contains(said, "the disk has failed under raft's log") {
			return fmt.Errorf("its log is: %s", said)
		}
		return nil
	})
	command(c.T, "doctor", "--json", "--dir", p.dir).says(c.T, 1, "cannot-store")
	command(c.T, "status", "--json", "--dir", p.dir).says(c.T, 0, "cannot-store")
	if all, err := p.page.all("petitions"); err != nil || len(all) == 0 {
		c.Errorf("%s shows %d petitions: %v", p.name, len(all), err)
	}
}

func TestMembersLeaveRaftWhileTheirDisksFailAndComeBack(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 1, t.TempDir)
	c.grow()
	stop := c.work()
	leader := c.leader()
	voter := c.but(leader)[0]
	// The leader can't append, and in the election that follows, one of the others can't store its term.
	mendVoter := c.failRaftFiles(voter, "fdatasync", "wal-meta.db")
	mendLeader := c.failRaftFiles(leader, "fsync", "*.wal")
	c.leavesRaft(leader)
	c.leavesRaft(voter)
	mendVoter()
	c.served("without the former leader")
	mendLeader()
	c.whole()
	stop()
	c.hold(c.members...)
}

//go:build linux && integration && ondemand

package systemtest

import (
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/vungxa/vungxa/node/storage/datadir"
	"github.com/vungxa/vungxa/node/testkit"
	"github.com/vungxa/vungxa/sync/linetest"
)

// This file has the contestants of TestLinks.

// ownPair is an office's box and its province.
type ownPair struct {
	*commune
	files    int
	dossiers []record // those with files
}

func newOwnPair(t *testing.T, link *linetest.Emulator, transport string) *ownPair {
	c := communeAcross(t, link, transport)
	c.run(c.province, c.box)
	eventually(t, "a connection", c.connected)
	eventually(t, "the first sync", c.unsent)
	return &ownPair{commune: c}
}

func (p *ownPair) prepare(l workload) {
	p.must(p.box.page.cut("province", true))
	p.files, p.dossiers = 0, nil
	for name, content := range l.files {
		if p.files%10 == 0 {
			p.dossiers = append(p.dossiers, p.box.dossier(p.t, "Lò Thị Mẫu"))
		}
		p.attachPaper(p.dossiers[p.files/10], name, content)
		p.files++
	}
	for _, fields := range l.records {
		_, err := p.box.page.create("dossiers", fields)
		p.must(err)
	}
}

func (p *ownPair) connect() { p.must(p.box.page.cut("province", false)) }

// arrived waits for the receipt of records. A file gets its name at the province once it is hashed and synced.
func (p *ownPair) arrived() error {
	if p.files == 0 {
		return p.unsent()
	}
	whole, err := fs.Glob(os.DirFS(filepath.Join(p.province.dir, datadir.DirAttachments)), "??/*")
	if err == nil && len(whole) < p.files {
		err = fmt.Errorf("%d of %d files", len(whole), p.files)
	}
	return err
}

func (p *ownPair) verify() {
	for _, dossier := range p.dossiers {
		eventually(p.t, "the files' confirmation", func() error { return p.box.filesAtProvince(dossier) })
	}
	total := func(at *place) int { return testkit.Must(at.page.total("dossiers", values{})) }
	testkit.Equal(p.t, "the province's dossiers", total(p.province), total(p.box))
}

func (p *ownPair) processorTime() (sender, receiver time.Duration) {
	return treeProcessorTime(p.box.process.Process.Pid), treeProcessorTime(p.province.process.Process.Pid)
}

// treeProcessorTime returns the processor time of a process and its descendants, also of those that have ended.
func treeProcessorTime(pid int) (total time.Duration) {
	const tick = 10 * time.Millisecond
	for _, path := range testkit.Must(filepath.Glob("/proc/[0-9]*/stat")) {
		stat, err := os.ReadFile(path)
		if err != nil {
			continue // It has just ended.
		}
		id := testkit.Must(strconv.Atoi(filepath.Base(filepath.Dir(path))))
		fields := strings.Fields(string(stat[strings.LastIndexByte(string(stat), ')')+1:]))
		if parent := fields[1]; parent == strconv.Itoa(pid) {
			total += treeProcessorTime(id)
		} else if id == pid {
			for _, ticks := range fields[11:15] { // utime, stime, cutime and cstime
				total += time.Duration(testkit.Must(strconv.Atoi(ticks))) * tick
			}
		}
	}
	return total
}

// folders are what a program that copies files works on.
type folders struct {
	t        *testing.T
	from, to string
	files    map[string][]byte
}

func newFolders(t *testing.T) folders { return folders{t: t, from: t.TempDir(), to: t.TempDir()} }

func (f *folders) prepare(l workload) {
	f.files = l.asFiles()
	for name, content := range f.files {
		testkit.Check(f.t, os.WriteFile(filepath.Join(f.from, name), content, 0o600))
	}
}

func (f *folders) arrived() error {
	found, err := os.ReadDir(f.to)
	whole := 0
	for _, file := range found {
		if f.files[file.Name()] != nil {
			whole++
		}
	}
	if err == nil && whole < len(f.files) {
		err = fmt.Errorf("%d of %d files", whole, len(f.files))
	}
	return err
}

func (f *folders) verify() { toolOutput(f.t, "", "diff", "-r", "--exclude=.*", f.from, f.to) }

// serveAt starts a server, and waits until it listens on a port of its namespace's loopback. It gets its own
// namespace of processes, so that its children end with it.
func serveAt(t *testing.T, end *linetest.End, port string, command ...string) (pid int) {
	words := append(append(end.Wrap(), "unshare", "--pid", "--kill-child"), command...)
	server, err := start(exec.Command(words[0], words[1:]...), "")
	testkit.Check(t, err)
	t.Cleanup(server.kill)
	eventually(t, command[0]+"'s server", func() error {
		testkit.Check(t, server.running())
		conn, err := end.Dial(t.Context(), "tcp", "127.0.0.1:"+port)
		if err != nil {
			return err
		}
		return conn.Close()
	})
	return server.Process.Pid
}

// rsyncPair sends to rsync's own server, which doesn't encrypt.
type rsyncPair struct {
	folders
	command []string
	running sync.WaitGroup
	server  int          // its process
	used    atomic.Int64 // the processor time of the senders that have ended
}

func newRsync(t *testing.T, link *linetest.Emulator, intermittent bool) *rsyncPair {
	r, config := &rsyncPair{folders: newFolders(t)}, filepath.Join(t.TempDir(), "rsyncd.conf")
	settings := "reverse lookup = no\n[files]\npath = " + r.to + "\nread only = no\nuid = 0\ngid = 0\n"
	testkit.Check(t, os.WriteFile(config, []byte(settings), 0o600))
	r.server = serveAt(t, link.B, "873",
		"rsync", "--daemon", "--no-detach", "--log-file=/dev/null", "--config="+config)
	r.command = append(link.A.Wrap(), "rsync", "-rtz", "--fsync", r.from+"/", "rsync://"+link.B.Address+"/files")
	if seconds := fmt.Sprint(retryEvery.Seconds()); intermittent {
		r.command = append(r.command, "--partial-dir=.partial", "--timeout="+seconds, "--contimeout="+seconds)
	}
	t.Cleanup(r.running.Wait)
	return r
}

func (r *rsyncPair) prepare(l workload) {
	r.running.Wait()
	r.folders.prepare(l)
}

func (r *rsyncPair) connect() {
	ctx := r.t.Context()
	send := func() error {
		sender := exec.CommandContext(ctx, r.command[0], r.command[1:]...)
		err := sender.Run()
		if ended := sender.ProcessState; ended != nil {
			r.used.Add(int64(ended.UserTime() + ended.SystemTime()))
		}
		return err
	}
	r.running.Go(func() {
		for again := time.Tick(retryEvery); send() != nil; {
			select {
			case <-again:
			case <-ctx.Done():
				return
			}
		}
	})
}

func (r *rsyncPair) processorTime() (sender, receiver time.Duration) {
	if r.arrived() == nil {
		r.running.Wait()
	}
	return time.Duration(r.used.Load()), treeProcessorTime(r.server)
}

// syncthingConfig turns off everything that would call anybody but the peer.
const syncthingConfig = `<configuration version="36">
<folder id="files" path="%[1]s" type="sendreceive" rescanIntervalS="0" fsWatcherEnabled="false">
  <device id="%[2]s"/>
</folder>
<device id="%[2]s" compression="always"><address>%[3]s</address></device>
<gui enabled="true" tls="false"><address>127.0.0.1:8384</address><apikey>benchmark</apikey></gui>
<options>
  <listenAddress>tcp://%[4]s:22000</listenAddress>
  <reconnectionIntervalS>%[5]v</reconnectionIntervalS>
  <globalAnnounceEnabled>false</globalAnnounceEnabled>
  <localAnnounceEnabled>false</localAnnounceEnabled>
  <relaysEnabled>false</relaysEnabled>
  <natEnabled>false</natEnabled>
  <stunKeepaliveStartS>0</stunKeepaliveStartS>
  <urAccepted>-1</urAccepted>
  <crashReportingEnabled>false</crashReportingEnabled>
  <autoUpgradeIntervalH>0</autoUpgradeIntervalH>
  <startBrowser>false</startBrowser>
  <setLowPriority>false</setLowPriority>
</options>
</configuration>`

type syncthingPair struct {
	folders
	sender                 *http.Client
	senderPID, receiverPID int
}

func newSyncthing(t *testing.T, link *linetest.Emulator) *syncthingPair {
	s := &syncthingPair{folders: newFolders(t)}
	s.sender = &http.Client{Transport: &http.Transport{DialContext: link.A.Dial}}
	t.Cleanup(s.sender.CloseIdleConnections)
	generate := func(end *linetest.End) (dir, id string) {
		dir = t.TempDir()
		words := append(end.Wrap(), "syncthing", "generate", "--home="+dir, "--no-default-folder")
		toolOutput(t, "", words[0], words[1:]...)
		return dir, strings.TrimSpace(toolOutput(t, "", "syncthing", "serve", "--home="+dir, "--device-id"))
	}
	serve := func(end *linetest.End, dir, folder, peer, address string) int {
		config := fmt.Appendf(nil, syncthingConfig, folder, peer, address, end.Address, retryEvery.Seconds())
		testkit.Check(t, os.WriteFile(filepath.Join(dir, "config.xml"), config, 0o600))
		return serveAt(t, end, "8384",
			"syncthing", "serve", "--home="+dir, "--no-browser", "--no-restart", "--no-upgrade")
	}
	senderDir, sender := generate(link.A)
	receiverDir, receiver := generate(link.B)
	s.receiverPID = serve(link.B, receiverDir, s.to, sender, "dynamic")
	s.senderPID = serve(link.A, senderDir, s.from, receiver, "tcp://"+link.B.Address+":22000")
	s.folders.prepare(workload{files: map[string][]byte{"first": {1}}})
	s.post("db/scan")
	eventually(t, "Syncthing's first sync", s.arrived)
	return s
}

func (s *syncthingPair) post(path string) {
	request := testkit.Must(http.NewRequest(http.MethodPost, "http://127.0.0.1:8384/rest/"+path, nil))
	request.Header.Set("X-API-Key", "benchmark")
	answer, err := s.sender.Do(request)
	testkit.Check(s.t, err)
	defer answer.Body.Close()
	testkit.Equal(s.t, path+": "+string(testkit.Must(io.ReadAll(answer.Body))), answer.StatusCode, http.StatusOK)
}

func (s *syncthingPair) prepare(l workload) {
	s.post("system/pause")
	s.folders.prepare(l)
	s.post("db/scan")
	<-time.After(retryEvery) // Syncthing wouldn't call again sooner.
}

func (s *syncthingPair) connect() { s.post("system/resume") }

func (s *syncthingPair) processorTime() (sender, receiver time.Duration) {
	return treeProcessorTime(s.senderPID), treeProcessorTime(s.receiverPID)
}

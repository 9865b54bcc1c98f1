//go:build linux && ondemand

package disk_test

import (
	"bufio"
	"cmp"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"
)

// longest guards against hanging: an emulated processor on a busy machine is slow.
const longest = 15 * time.Minute

// talker is a program that is read and answered line by line.
type talker struct {
	t   *testing.T
	cmd *exec.Cmd
	in  io.Writer

	mu     sync.Mutex // guards unread
	unread string
	more   chan struct{} // closed when the program has ended
}

var escapes = regexp.MustCompile(`\x1b\[[0-9;=?]*[a-zA-Z]|\r`)

func talkTo(t *testing.T, name string, args ...string) *talker {
	t.Helper()
	p := &talker{t: t, cmd: exec.Command(name, args...), more: make(chan struct{}, 1)}
	p.cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	p.in = must(p.cmd.StdinPipe())
	out := must(p.cmd.StdoutPipe())
	p.cmd.Stderr = p.cmd.Stdout
	check(p.cmd.Start())
	began := time.Now()
	go func() {
		defer close(p.more)
		for lines := bufio.NewScanner(out); lines.Scan(); {
			line := escapes.ReplaceAllString(lines.Text(), "")
			if line != "" {
				fmt.Printf("%4.0fs %.6s| %s\n", time.Since(began).Seconds(), filepath.Base(name), line)
			}
			p.mu.Lock()
			p.unread += line + "\n"
			p.mu.Unlock()
			select {
			case p.more <- struct{}{}:
			default:
			}
		}
	}()
	t.Cleanup(p.kill)
	return p
}

// trouble is what a box says when to wait longer is of no use.
var trouble = regexp.MustCompile(`Hộp không chạy được|Không làm được|Kernel panic|Shell>`)

// expect waits for a pattern, and gives its last group.
func (p *talker) expect(pattern string) string {
	p.t.Helper()
	wanted, late := regexp.MustCompile(pattern), time.After(longest)
	for running := true; ; {
		p.mu.Lock()
		text := p.unread
		at := wanted.FindStringSubmatchIndex(text)
		if at != nil {
			p.unread = text[at[1]:]
			text = text[:at[1]]
		}
		p.mu.Unlock()
		if trouble.MatchString(text) || at == nil && !running {
			p.t.Fatalf("waited for %q, and got:\n%s", pattern, text)
		}
		if at != nil {
			return text[at[len(at)-2]:at[len(at)-1]]
		}
		select {
		case _, running = <-p.more:
		case <-late:
			p.t.Fatalf("no %q in %v", pattern, longest)
		}
	}
}

// answer waits for a question, and types a line.
func (p *talker) answer(question, line string) {
	p.t.Helper()
	p.expect(question)
	p.typeIn(line)
}

func (p *talker) typeIn(line string) { must(io.WriteString(p.in, line+"\n")) }

// kill is a power cut, to a machine.
func (p *talker) kill() {
	_ = p.cmd.Process.Kill() // it may have ended
	for range p.more {
	}
	_ = p.cmd.Wait()
}

// machine is a PC with one processor, a watchdog, and a network that leads only to this test.
type machine struct {
	*talker
	control net.Conn
	events  *json.Decoder
}

// start turns a machine on. It ends where a real one would start again.
func start(t *testing.T, drive string, sticks ...string) *machine {
	t.Helper()
	return startAt(t, time.Now(), drive, sticks...)
}

var accelerator = flag.String("accel", "tcg", "qemu's accelerator: kvm, or tcg to emulate the processor")

func startAt(t *testing.T, clock time.Time, drive string, sticks ...string) *machine {
	t.Helper()
	return startWith(t, clock, nil, drive, sticks...)
}

// startWithTPM turns on a machine with a software TPM, whose memory is a directory.
func startWithTPM(t *testing.T, memory, drive string) *machine {
	t.Helper()
	dir := must(os.MkdirTemp("", "tpm")) // A socket's path has to be short.
	defer os.RemoveAll(dir)
	socket := filepath.Join(dir, "socket")
	check(os.MkdirAll(memory, 0o700))
	talkTo(t, "swtpm", "socket", "--tpm2", "--terminate", "--tpmstate", "dir="+memory,
		"--ctrl", "type=unixio,path="+socket)
	eventually(t, "the TPM", func() bool { _, err := os.Stat(socket); return err == nil })
	tpm := []string{
		"-chardev", "socket,id=tpm,path=" + socket, "-tpmdev", "emulator,id=tpm,chardev=tpm",
		"-device", "tpm-crb,tpmdev=tpm",
	}
	return startWith(t, time.Now(), tpm, drive)
}

func startWith(t *testing.T, clock time.Time, devices []string, drive string, sticks ...string) *machine {
	t.Helper()
	socket := filepath.Join(must(os.MkdirTemp("", "qemu")), "control")
	defer os.RemoveAll(filepath.Dir(socket))
	l := must(net.ListenUnix("unix", &net.UnixAddr{Name: socket}))
	defer l.Close()
	args := strings.Fields(`-machine q35 -smp 1 -m 768 -nodefaults -no-reboot -display none -vga std -serial stdio
		-global ICH9-LPC.noreboot=on -device i6300esb -device qemu-xhci -device usb-kbd -device virtio-rng-pci -device virtio-net-pci,netdev=n,romfile=`)
	network := "user,id=n,restrict=on,hostfwd=tcp:127.0.0.1:8790-:8790,hostfwd=tcp:127.0.0.1:8791-:8791"
	const forward = ",guestfwd=tcp:%s:%d-cmd:%s nc %s %[2]d"
	for i := range 2 {
		network += fmt.Sprintf(forward, provinceAddress, 8740+i, at("busybox"), "127.0.0.1") + fmt.Sprintf(forward, pcAddress, 8790+i, at("busybox"), "127.0.0.2")
	}
	args = append(append(args, devices...), "-accel", *accelerator)
	args = append(args, "-qmp", "unix:"+socket, "-netdev", network, "-rtc", "base="+clock.UTC().Format("2006-01-02T15:04:05"),
		"-drive", "if=pflash,format=raw,readonly=on,file="+ovmf+"CODE_4M.fd", "-drive", "if=pflash,format=raw,snapshot=on,file="+ovmf+"VARS_4M.fd",
		"-drive", "if=none,id=inside,format=raw,file="+drive, "-device", "ide-hd,drive=inside,bootindex=9")
	for i, stick := range sticks {
		args = append(args, "-drive", fmt.Sprintf("if=none,id=s%d,format=raw,file=%s", i, stick), "-device", fmt.Sprintf("usb-storage,drive=s%d,id=stick%[1]d,bootindex=%[1]d", i))
	}
	m := &machine{talker: talkTo(t, "qemu-system-x86_64", args...)}
	check(l.SetDeadline(time.Now().Add(time.Minute)))
	m.control = must(l.Accept())
	t.Cleanup(func() { m.control.Close() })
	m.events = json.NewDecoder(m.control)
	m.do("qmp_capabilities", `{}`)
	return m
}

const (
	ovmf            = "/usr/share/OVMF/OVMF_"
	provinceAddress = "10.0.2.100" // as the box sees it
	pcAddress       = "10.0.2.101"
)

func (m *machine) do(command, arguments string) {
	must(fmt.Fprintf(m.control, `{"execute": %q, "arguments": %s}`, command, arguments))
}

// plug plugs a stick in.
func (m *machine) plug(name, file string) {
	m.do("blockdev-add", fmt.Sprintf(`{"node-name": %q, "driver": "raw", "file": {"driver": "file", "filename": %q}}`, name, file))
	m.do("device_add", fmt.Sprintf(`{"driver": "usb-storage", "id": %q, "drive": %[1]q}`, name))
}

func (m *machine) pull(name string) { m.do("device_del", fmt.Sprintf(`{"id": %q}`, name)) }

// photograph keeps what the monitor shows.
func (m *machine) photograph(file string) {
	m.do("screendump", fmt.Sprintf(`{"filename": %q, "format": "png"}`, file))
}

// cutAfter cuts the power once the disk has been given some more bytes.
func (m *machine) cutAfter(bytes int) {
	written := func() (n int) {
		_, rest, _ := strings.Cut(string(must(os.ReadFile(fmt.Sprintf("/proc/%d/io", m.cmd.Process.Pid)))), "wchar:")
		must(fmt.Sscan(rest, &n))
		return n
	}
	for before := written(); written() < before+bytes; {
		<-time.After(5 * time.Millisecond)
	}
	m.kill()
}

// event waits for one that qemu tells of, and gives its reason, or else its name.
func (m *machine) event(names ...string) string {
	m.t.Helper()
	check(m.control.SetReadDeadline(time.Now().Add(longest)))
	for {
		var e struct {
			Event string
			Error any
			Data  struct{ Reason string }
		}
		if err := m.events.Decode(&e); err != nil || e.Error != nil {
			m.t.Fatalf("waited for %s: %v %v", names, err, e.Error)
		}
		if slices.Contains(names, e.Event) {
			return cmp.Or(e.Data.Reason, strings.ToLower(e.Event))
		}
	}
}

// ends waits until the machine has gone off, for a reason as qemu names it.
func (m *machine) ends(want string) {
	m.t.Helper()
	reason := m.event("WATCHDOG", "SHUTDOWN")
	if m.kill(); reason != want {
		m.t.Fatalf("the machine has ended by %s; want %s", reason, want)
	}
}

func must[T any](v T, err error) T {
	check(err)
	return v
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

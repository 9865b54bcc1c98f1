//go:build linux && integration

package systemtest

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"
	"unsafe"

	"golang.org/x/sys/unix"

	"github.com/vungxa/vungxa/internal/lazyregexp"
)

// This file makes one real system call of a program fail. A seccomp filter hands each of the program's calls on files
// to the test, which lets the kernel go on with it or answers with an error. Unlike strace, it can count the calls of
// all threads and processes together, and choose among files whose names aren't known beforehand.

// asRefused is the first argument with which the test binary becomes another program, under a refusingDisk.
const asRefused = "under-refusing-disk"

// systemCall says how to find the file that a system call is about.
type systemCall struct {
	name string
	file func(*notification) string
	// needsSpace is true if the call can fail because the disk is full.
	needsSpace bool
}

var systemCalls = map[int32]systemCall{
	unix.SYS_OPENAT:     {"open", (*notification).path, false},
	unix.SYS_NEWFSTATAT: {"stat", (*notification).path, false},
	unix.SYS_UNLINKAT:   {"unlink", (*notification).path, false},
	unix.SYS_MKDIRAT:    {"mkdir", (*notification).path, true},
	unix.SYS_RENAMEAT:   {"rename", (*notification).path, true},
	unix.SYS_RENAMEAT2:  {"rename", (*notification).path, true},
	unix.SYS_LINKAT:     {"link", (*notification).path, true},
	unix.SYS_FSTAT:      {"stat", descriptorAt(0), false},
	unix.SYS_GETDENTS64: {"list", descriptorAt(0), false},
	unix.SYS_READ:       {"read", descriptorAt(0), false},
	unix.SYS_PREAD64:    {"read", descriptorAt(0), false},
	unix.SYS_WRITE:      {"write", descriptorAt(0), true},
	unix.SYS_PWRITE64:   {"write", descriptorAt(0), true},
	unix.SYS_FTRUNCATE:  {"truncate", descriptorAt(0), true},
	unix.SYS_FALLOCATE:  {"allocate", descriptorAt(0), true},
	unix.SYS_FSYNC:      {"sync", descriptorAt(0), true},
	unix.SYS_FDATASYNC:  {"sync", descriptorAt(0), true},
	unix.SYS_MMAP:       {"map", descriptorAt(4), false},
	unix.SYS_MSYNC:      {"msync", (*notification).mappedFile, true},
}

// diskCall is a kind of call on a kind of file.
type diskCall struct {
	call, file string
	needsSpace bool
}

func (c diskCall) String() string { return c.call + " " + c.file }

// refusingDisk watches the calls on the files below a directory.
type refusingDisk struct {
	root     string
	listener *net.UnixListener
	serving  sync.WaitGroup

	mu     sync.Mutex // guards decide and err
	decide func(diskCall) unix.Errno
	err    error
}

// newRefusingDisk has decide answer each call, one at a time, with an error or with 0. The caller closes the disk after
// its programs have ended.
func newRefusingDisk(root string, decide func(diskCall) unix.Errno) (*refusingDisk, error) {
	listener, err := net.ListenUnix("unix", &net.UnixAddr{}) // The kernel chooses an abstract name.
	if err != nil {
		return nil, err
	}
	d := &refusingDisk{root: root, listener: listener, decide: decide}
	d.serving.Go(func() {
		for {
			program, err := listener.AcceptUnix()
			if err != nil {
				return
			}
			d.serving.Go(func() {
				err := errors.Join(d.serve(program), program.Close())
				d.mu.Lock()
				defer d.mu.Unlock()
				d.err = errors.Join(d.err, err)
			})
		}
	})
	return d, nil
}

// wrap returns the words that run a command line on this disk.
func (d *refusingDisk) wrap() []string {
	return []string{"/proc/self/exe", asRefused, d.listener.Addr().String()}
}

func (d *refusingDisk) close() error {
	err := d.listener.Close()
	d.serving.Wait()
	return errors.Join(err, d.err)
}

// execRefused installs the filter, sends its descriptor to the disk's address, and becomes the command.
func execRefused(address string, command []string) error {
	disk, err := net.DialUnix("unix", nil, &net.UnixAddr{Name: address})
	if err != nil {
		return err
	}
	runtime.LockOSThread() // The next three settings belong to the thread, and exec keeps them.
	err = errors.Join(unix.Prctl(unix.PR_SET_PDEATHSIG, uintptr(unix.SIGKILL), 0, 0, 0),
		unix.Prctl(unix.PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0))
	if err != nil {
		return err
	}
	filter := []unix.SockFilter{{Code: unix.BPF_LD | unix.BPF_W | unix.BPF_ABS}} // This loads the call's number.
	for _, number := range slices.Sorted(maps.Keys(systemCalls)) {
		filter = append(filter, unix.SockFilter{Code: unix.BPF_JMP | unix.BPF_JEQ, K: uint32(number), Jf: 1},
			unix.SockFilter{Code: unix.BPF_RET, K: unix.SECCOMP_RET_USER_NOTIF})
	}
	filter = append(filter, unix.SockFilter{Code: unix.BPF_RET, K: unix.SECCOMP_RET_ALLOW})
	// Everything is allocated first, because this thread can't map memory until the disk has the descriptor.
	rights := unix.UnixRights(0)
	descriptor := (*int32)(unsafe.Pointer(&rights[unix.CmsgLen(0)]))
	program := &unix.SockFprog{Len: uint16(len(filter)), Filter: &filter[0]}
	const flags = unix.SECCOMP_FILTER_FLAG_NEW_LISTENER | unix.SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV
	fd, _, errno := unix.Syscall(unix.SYS_SECCOMP, unix.SECCOMP_SET_MODE_FILTER, flags, uintptr(unsafe.Pointer(program)))
	if errno != 0 {
		return fmt.Errorf("install a seccomp filter, which needs Linux 5.19: %w", errno)
	}
	*descriptor = int32(fd)
	if _, _, err := disk.WriteMsgUnix(nil, rights, nil); err != nil {
		return err
	}
	return unix.Exec(command[0], command, os.Environ())
}

// notification and response are the kernel's seccomp_notif and seccomp_notif_resp.
type (
	notification struct {
		id        uint64
		thread, _ uint32
		number, _ int32
		_         uint64
		args      [6]uint64
	}
	response struct {
		id    uint64
		_     int64
		errno int32
		flags uint32
	}
)

// serve answers the calls of one program and its children until they have ended.
func (d *refusingDisk) serve(program *net.UnixConn) error {
	fd, err := receiveDescriptor(program)
	if err != nil {
		return err
	}
	defer unix.Close(fd) // Nothing was written.
	for {
		ready := []unix.PollFd{{Fd: int32(fd), Events: unix.POLLIN}}
		if _, err := unix.Poll(ready, -1); err != nil && err != unix.EINTR {
			return err
		}
		if ready[0].Revents&unix.POLLHUP != 0 {
			return nil
		}
		if ready[0].Revents&unix.POLLIN == 0 {
			continue
		}
		// ENOENT means that a signal has taken the call back.
		if err := d.answer(fd); err != nil && err != unix.ENOENT && err != unix.EINTR {
			return err
		}
	}
}

func receiveDescriptor(from *net.UnixConn) (int, error) {
	control := make([]byte, unix.CmsgSpace(4))
	_, n, _, _, err := from.ReadMsgUnix(make([]byte, 1), control)
	if err != nil {
		return 0, err
	}
	messages, err := unix.ParseSocketControlMessage(control[:n])
	if err != nil || len(messages) != 1 {
		return 0, errors.Join(err, errors.New("the program has sent no descriptor"))
	}
	fds, err := unix.ParseUnixRights(&messages[0])
	if err != nil {
		return 0, err
	}
	return fds[0], nil
}

func (d *refusingDisk) answer(fd int) error {
	var n notification
	if err := ioctl(fd, unix.SECCOMP_IOCTL_NOTIF_RECV, unsafe.Pointer(&n)); err != nil {
		return err
	}
	r := response{id: n.id, flags: unix.SECCOMP_USER_NOTIF_FLAG_CONTINUE}
	if call, onDisk := d.classify(&n); onDisk {
		d.mu.Lock()
		errno := d.decide(call)
		d.mu.Unlock()
		if errno != 0 {
			r.errno, r.flags = -int32(errno), 0
		}
	}
	for {
		if err := ioctl(fd, unix.SECCOMP_IOCTL_NOTIF_SEND, unsafe.Pointer(&r)); err != unix.EINTR {
			return err
		}
	}
}

func ioctl(fd int, request uintptr, argument unsafe.Pointer) error {
	if _, _, errno := unix.Syscall(unix.SYS_IOCTL, uintptr(fd), request, uintptr(argument)); errno != 0 {
		return errno
	}
	return nil
}

// These match the parts of a path that are the beginning of a hash; and counters, hashes or random.
var shard, varying = lazyregexp.New(`/[0-9a-f]{2}\b`), lazyregexp.New(`[0-9a-f]{8,}|[A-Z0-9]{20,}|[0-9]+`)

// kindOfFile returns one name for the files that the program treats alike.
func kindOfFile(path string) string {
	switch node, rest, _ := strings.Cut(path, "/"); {
	case strings.HasSuffix(rest, "-key.sealed"):
		return node + "/N-key.sealed"
	case strings.HasSuffix(rest, "/node.json"): // The program looks for other nodes inside its directory.
		return node + "/N/node.json"
	}
	return varying.ReplaceAllString(shard.ReplaceAllString(path, "/N"), "N")
}

func (d *refusingDisk) classify(n *notification) (call diskCall, onDisk bool) {
	known := systemCalls[n.number]
	file, onDisk := strings.CutPrefix(strings.TrimSuffix(known.file(n), " (deleted)"), d.root+"/")
	if !onDisk {
		return call, false
	}
	call = diskCall{known.name, kindOfFile(file), known.needsSpace}
	if n.number == unix.SYS_OPENAT && n.args[2]&unix.O_CREAT != 0 {
		call.call, call.needsSpace = "create", true
	}
	return call, true
}

// The following functions return "" for a call that isn't about a file, or whose thread has been killed meanwhile.

func descriptorAt(argument int) func(*notification) string {
	return func(n *notification) string {
		fd := int32(n.args[argument])
		if fd < 0 {
			return ""
		}
		file, err := os.Readlink(fmt.Sprintf("/proc/%d/fd/%d", n.thread, fd))
		if err != nil {
			return ""
		}
		return file
	}
}

// path is for the calls that begin with a directory's descriptor and a path.
func (n *notification) path() string {
	text := make([]byte, 512)
	local := unix.Iovec{Base: &text[0]}
	local.SetLen(len(text))
	remote := unix.RemoteIovec{Base: uintptr(n.args[1]), Len: len(text)}
	if _, err := unix.ProcessVMReadv(int(n.thread), []unix.Iovec{local}, []unix.RemoteIovec{remote}, 0); err != nil {
		return ""
	}
	name, _, _ := bytes.Cut(text, []byte{0})
	if filepath.IsAbs(string(name)) {
		return filepath.Clean(string(name))
	}
	return filepath.Join(descriptorAt(0)(n), string(name))
}

func (n *notification) mappedFile() string {
	mappings, err := os.ReadFile(fmt.Sprintf("/proc/%d/maps", n.thread))
	if err != nil {
		return ""
	}
	start := fmt.Sprintf("%08x-", n.args[0])
	for line := range strings.Lines(string(mappings)) {
		if i := strings.IndexByte(line, '/'); i >= 0 && strings.HasPrefix(line, start) {
			return strings.TrimSpace(line[i:])
		}
	}
	return ""
}

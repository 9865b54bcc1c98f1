//go:build linux

// Command boxinit is the first and only service on an office's box (see firmware/disk). When booted from a USB drive,
// it installs the system. When booted from the disk, it keeps the node running, decides whether a newly installed
// system works, feeds the watchdog, and offers the node's commands on the screen and the serial console. It touches the
// office's data only through those commands.
package main

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"strings"
	"sync"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"github.com/vungxa/vungxa/firmware/disk"
	"github.com/vungxa/vungxa/firmware/update"
)

// version is the version of the box's system image. It is set when the image is built.
var version = "dev"

// officer is the user and group that run the node.
const officer = 1000

// dataOnly are the flags for mounting a disk from which nothing may run.
const dataOnly = unix.MS_NOSUID | unix.MS_NODEV | unix.MS_NOEXEC | unix.MS_NOATIME

// The box's paths, and what needs root. Only tests change them.
var (
	officeDir    = "/data/office"
	faultFile    = "/data/fault" // why a new system failed, until a node has been told
	program      = "/bin/vungxa"
	bootDir      = "/boot"
	slots        = disk.Slots("/boot/EFI/Linux")
	runningImage = "/run/running.efi"
	keyInMemory  = "/run/key" // a copy of the key from a USB drive, until the box loses power
	mediaDir     = "/media"
	blockDir     = "/sys/block"
	efiVariables = "/sys/firmware/efi/efivars"

	mount    = unix.Mount
	chown    = os.Chown
	nodeUser = &syscall.Credential{Uid: officer, Gid: officer}
)

// box holds the init process's state: the console, the devices, the watchdog, the node process and the booted slot.
type box struct {
	*screen
	devices  *devices
	watchdog *watchdog
	node     keeper

	// password is the line that admits the commands of the current choice on a protected box. Only the menu uses it.
	password string

	// patience is how long the node may be silent, or a new system take to start. The kernel's
	// command line may set it.
	patience time.Duration

	settingClock sync.Mutex // held while the clock is set, since only one process can open its device

	mu      sync.Mutex // guards the slots and running; held for good once the machine goes down
	running disk.Slot
}

func main() {
	if os.Getpid() != 1 {
		fmt.Fprintln(os.Stderr, "boxinit runs only as the first process of a box: see `make image`")
		os.Exit(2)
	}
	// If this process exits, the kernel panics and reboots, which uses up one try of a slot on trial.
	if err := mountKernel(); err != nil {
		fmt.Fprintln(os.Stderr, "boxinit:", err)
		os.Exit(1)
	}
	b := &box{screen: openScreen(), patience: setting("VUNGXA_PATIENCE", 10*time.Minute)}
	b.say("\nVùng Xa %s đang khởi động…", "\nVùng Xa %s is starting…", version)
	err := b.run()
	b.say("Hộp không chạy được: %v\nHãy chụp màn hình này và gửi cho tỉnh.", "The box can't run: %v\nPhotograph this screen and send it to the province.", err)
	b.failTrial()
	b.watchdog.rest()
	b.ask("Nhấn Enter để khởi động lại.", "Press Enter to start again.")
	b.down(unix.LINUX_REBOOT_CMD_RESTART)
}

// run boots the box, then runs the installer, or the node and the console menu. It returns only if the box can't work.
func (b *box) run() (err error) {
	b.watchdog = &watchdog{}
	if b.devices, err = watchDevices(b.screen); err != nil {
		return err
	}
	if err := b.watchdog.start(b.hangs); err != nil {
		return err
	}
	b.watchdog.expect(b.patience)
	go b.powerButton()
	own, err := b.mountSystem()
	if err != nil {
		return err
	}
	data, installed := own.partition(disk.DataPartition)
	if !installed {
		b.watchdog.rest()
		return b.install(own)
	}
	if !b.onTrial() {
		b.watchdog.rest() // checking a large disk takes a long time
	}
	if err := mountData(data); err != nil {
		return err
	}
	b.devices.serve(own.name)
	if b.obey(false) { // finish an order that a power cut interrupted, but don't install: the office may be open
		b.restart()
	}
	b.fail(b.serveClock()) // The office can work without it.
	b.startNode()
	b.menu()
	return nil
}

// hangs announces that the watchdog is about to reset the machine, and records the fault if the system is on trial.
func (b *box) hangs() {
	if b.onTrial() {
		b.noteFault(update.Silent, "")
	}
	b.say("Chương trình không trả lời. Hộp sẽ tự khởi động lại.", "The program doesn't answer. The box will start again by itself.")
}

// setting reads a duration from the kernel's command line, whose unknown parameters arrive as environment variables.
func setting(name string, usual time.Duration) time.Duration {
	if d, err := time.ParseDuration(os.Getenv(name)); err == nil {
		return d
	}
	return usual
}

func mountKernel() error {
	const closed = unix.MS_NOSUID | unix.MS_NODEV | unix.MS_NOEXEC
	return errors.Join(
		os.Setenv("PATH", "/sbin:/bin"),
		mount("dev", "/dev", "devtmpfs", unix.MS_NOSUID, ""),
		mount("proc", "/proc", "proc", closed, ""),
		mount("sys", "/sys", "sysfs", closed, ""),
		mount("tmp", "/tmp", "tmpfs", closed, ""),
		tool("", "modprobe", "-a", "efivarfs", "crc32c_generic", "evdev", "realtek"), // no device asks for these by name
		mount("efi", efiVariables, "efivarfs", closed|unix.MS_RDONLY, ""),
		tool("", "ip", "link", "set", "lo", "up"),
		unix.Sethostname([]byte("vungxa")),
	)
}

func mountData(partition string) error {
	if err := mended(tool("", "e2fsck", "-p", partition)); err != nil {
		return err
	}
	if err := mount(partition, "/data", "ext4", dataOnly, "errors=remount-ro"); err != nil {
		return fmt.Errorf("mount %s: %w", partition, err)
	}
	return errors.Join(os.MkdirAll(officeDir, 0o700), chown(officeDir, officer, officer))
}

// mended returns the error of a file system check, or nil if it only corrected errors.
func mended(err error) error {
	if exit := (*exec.ExitError)(nil); errors.As(err, &exit) && exit.ExitCode() == 1 {
		return nil
	}
	return err
}

// tool runs one of Debian's programs as root, with input on its standard input. An error includes the program's output.
func tool(input, name string, args ...string) error {
	cmd := exec.Command(name, args...)
	cmd.Stdin = strings.NewReader(input)
	if said, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w: %s", name, err, strings.TrimSpace(string(said)))
	}
	return nil
}

// powerButton shuts the box down cleanly when acpid signals that the button was pressed.
func (b *box) powerButton() {
	pressed := make(chan os.Signal, 1)
	signal.Notify(pressed, unix.SIGTERM)
	go func() { _ = tool("", "acpid", "-f", "-l", "/dev/null") }() // a board without the button has the menu
	<-pressed
	b.down(unix.LINUX_REBOOT_CMD_POWER_OFF)
}

// down stops the node, and then powers the machine off or reboots it. how is the command for reboot(2).
func (b *box) down(how int) {
	b.say("Đang dừng…", "Stopping…")
	b.stopNode()
	b.mu.Lock()
	b.halt(how)
}

// halt unmounts the disks, and powers off or reboots by the reboot(2) command how. It doesn't return.
func (b *box) halt(how int) {
	b.watchdog.expect(time.Minute)
	unix.Sync()
	for _, place := range append(sticks(), "/data") {
		_ = unix.Unmount(place, 0) // what is busy has been synced
	}
	b.fail(unix.Reboot(how))
	os.Exit(1)
}

//go:build linux

package main

import (
	"errors"
	"fmt"
	"os"
	"strings"
	"time"

	"golang.org/x/sys/unix"

	"github.com/vungxa/vungxa/firmware/disk"
	"github.com/vungxa/vungxa/firmware/update"
	"github.com/vungxa/vungxa/internal/atomicfile"
)

// Mount flags for the boot partition that holds the system images, which is writable only for the moment of a change.
const (
	slotsOpen   = unix.MS_NOSUID | unix.MS_NODEV | unix.MS_NOEXEC | unix.MS_NOATIME
	slotsClosed = slotsOpen | unix.MS_RDONLY
)

// loaderSays reads an EFI variable that systemd-boot has set: four bytes of attributes, then ASCII as UTF-16.
func loaderSays(name string) string {
	value := sysfs(efiVariables, name+"-4a67b082-0a4c-41cf-b6c7-440b29bb8c4f")
	return strings.ReplaceAll(value[min(4, len(value)):], "\x00", "")
}

// mountSystem finds the drive and slot that the box booted from, mounts its boot partition, and returns its partitions.
func (b *box) mountSystem() (own table, err error) {
	entry := loaderSays("LoaderEntrySelected")
	started, ok := disk.ParseSlot(entry)
	if !ok {
		return own, fmt.Errorf("started from %q, which is no slot", entry)
	}
	own, partition, err := b.find(loaderSays("LoaderDevicePartUUID"))
	if err != nil {
		return own, err
	}
	if _, installed := own.partition(disk.DataPartition); installed {
		b.fail(mended(tool("", "fsck.fat", "-a", partition))) // after a power cut, it frees what was half written
	}
	if err := mount(partition, bootDir, "vfat", slotsClosed, "umask=022"); err != nil {
		return own, fmt.Errorf("mount %s: %w", partition, err)
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.running, _, err = slots.Read(started.Number); err != nil {
		return own, err
	}
	if b.running.Trial {
		b.say("Đang thử bản mới (lần %d trong %d).", "Trying the new version (try %d of %d).", b.running.Made, disk.Tries)
	}
	return own, b.link()
}

// find waits up to two minutes for the partition with this UUID to appear, and returns its drive and its device path.
func (b *box) find(uuid string) (drive table, partition string, err error) {
	for late := time.After(2 * time.Minute); ; {
		changed := b.devices.next()
		for _, name := range drives() {
			drive = tableOf(name)
			for _, p := range drive.Partitions {
				if _, err := os.Stat(p.Node); err == nil && strings.EqualFold(p.UUID, uuid) {
					return drive, p.Node, nil
				}
			}
		}
		select {
		case <-changed:
		case <-late:
			return table{}, "", errors.New("this system has no driver for the disk that it was started from")
		}
	}
}

func (b *box) onTrial() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.running.Trial
}

// link points runningImage at the running slot, which gives the node a stable name for it.
func (b *box) link() error {
	next := runningImage + ".new"
	return errors.Join(os.Symlink(slots.Path(b.running), next), os.Rename(next, runningImage))
}

// obey carries out the node's pending update.Order, and reports whether to reboot into another system. It is the node
// that checks a release's signature, chooses the hour and judges a new version. An install is skipped unless mayInstall
// is set.
func (b *box) obey(mayInstall bool) (restart bool) {
	o, err := update.TakeOrder(officeDir + "/programs")
	if b.fail(err) || o == nil {
		return false
	}
	switch {
	case o.Do == "install" && mayInstall:
		if b.onTrial() { // only a node that passed its trial asks this, and it has overwritten its "good" order
			b.fail(b.changeSlots(b.bless))
		}
		err := b.changeSlots(func() error { return b.put(o.File, o.Version) })
		if b.fail(err) {
			b.noteFault(update.Disk, err.Error())
			return false
		}
		b.noteFault(update.Start, "") // the default, unless the new system records another
		return true
	case o.Do == "back":
		return !b.fail(b.changeSlots(b.giveUp))
	case o.Do == "good" && o.Version == version && b.onTrial():
		b.fail(b.changeSlots(b.bless))
	}
	return false
}

// noteFault records a failure for the previous system's node to report to the province. Without one, that node takes
// the trial as interrupted and starts it again.
func (b *box) noteFault(why update.Reason, detail string) {
	line, _, _ := strings.Cut(detail, "\n")
	b.fail(atomicfile.WriteFile(faultFile, fmt.Appendf(nil, "%s %.250s", why, line)))
}

func (b *box) changeSlots(change func() error) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	if err := mount("", bootDir, "", unix.MS_REMOUNT|slotsOpen, ""); err != nil {
		return fmt.Errorf("open the slots: %w", err)
	}
	err := change()
	b.fail(errors.Join(mount("", bootDir, "", unix.MS_REMOUNT|slotsClosed, ""), b.link()))
	return err
}

func (b *box) put(file, version string) error {
	b.say("Đang ghi bản mới %s…", "Writing the new version %s…", version)
	for _, rest := range glob(bootDir + "/FSCK*.REC") {
		b.fail(os.Remove(rest))
	}
	return slots.Put(b.running, file, version)
}

func (b *box) bless() (err error) {
	if b.running, err = slots.Bless(b.running); err == nil {
		b.say("Bản %s chạy tốt và được giữ lại.", "Version %s works, and stays.", version)
	}
	return err
}

func (b *box) giveUp() (err error) {
	if b.running, err = slots.GiveUp(b.running); err == nil {
		b.say("Bỏ bản %s: hộp quay về bản trước.", "Giving version %s up: the box returns to the former one.", version)
	}
	return err
}

// failTrial abandons a system on trial and reboots. It returns only if the running system isn't on trial.
func (b *box) failTrial() {
	if b.onTrial() {
		b.fail(b.changeSlots(b.giveUp)) // else its tries run out
		b.restart()
	}
}

// restart reboots the machine. The node must not be running.
func (b *box) restart() {
	b.mu.Lock()
	b.halt(unix.LINUX_REBOOT_CMD_RESTART)
}

// tellOther shows a notice on the console if the system image in the other boot slot was given up as failed.
func (b *box) tellOther() {
	b.mu.Lock()
	defer b.mu.Unlock()
	_, others, err := slots.Read(b.running.Number)
	b.fail(err)
	for _, s := range others {
		if v, err := disk.VersionOf(slots.Path(s)); err == nil && s.Trial && s.Left == 0 {
			b.say("  Bản %s đã bị bỏ; hộp chạy bản trước nó.", "  Version %s was given up; the box runs the one before it.", v)
		}
	}
}

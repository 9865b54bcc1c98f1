//go:build linux

package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"time"

	"golang.org/x/sys/unix"
)

// devices handles hotplugging: it loads drivers, runs DHCP on network interfaces, and mounts USB drives under /media.
// It rescans everything at each kernel event.
type devices struct {
	screen *screen

	mu      sync.Mutex
	own     string            // the boot disk; "" until serve enables networking and USB drives
	known   map[string]bool   // devices whose drivers were tried, and interfaces that run DHCP
	mounted map[string]string // mount points by partition and diskseq; "" if it isn't FAT
	changed chan struct{}     // closed after each scan
}

func watchDevices(s *screen) (*devices, error) {
	events, err := unix.Socket(unix.AF_NETLINK, unix.SOCK_DGRAM|unix.SOCK_CLOEXEC, unix.NETLINK_KOBJECT_UEVENT)
	if err == nil {
		err = unix.Bind(events, &unix.SockaddrNetlink{Family: unix.AF_NETLINK, Groups: 1})
	}
	if err != nil {
		return nil, fmt.Errorf("listen for devices: %w", err)
	}
	d := &devices{screen: s, known: map[string]bool{}, mounted: map[string]string{}, changed: make(chan struct{})}
	d.look()
	go func() {
		event := make([]byte, 1) // the rest of each is dropped
		for {
			_, _ = unix.Read(events, event) // an overflow also calls for a scan
			time.Sleep(300 * time.Millisecond)
			for err := error(nil); err == nil; {
				_, _, err = unix.Recvfrom(events, event, unix.MSG_DONTWAIT)
			}
			d.look()
		}
	}()
	return d, nil
}

// next returns a channel that is closed when devices may have changed.
func (d *devices) next() <-chan struct{} {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.changed
}

// serve enables networking and the mounting of USB drives, except for own, the disk that the box booted from.
func (d *devices) serve(own string) {
	d.mu.Lock()
	d.own = own
	d.mu.Unlock()
	d.look()
}

func (d *devices) look() {
	d.mu.Lock()
	defer d.mu.Unlock()
	for d.loadDrivers() {
	}
	if d.own != "" {
		d.connect()
		d.mountSticks()
	}
	close(d.changed)
	d.changed = make(chan struct{})
}

// loadDrivers loads kernel modules for new devices, and reports whether there were any: their drivers may reveal more.
func (d *devices) loadDrivers() bool {
	var fresh []string
	for _, file := range glob("/sys/bus/*/devices/*/modalias") {
		if alias := sysfs(file); alias != "" && !d.known[alias] {
			d.known[alias], fresh = true, append(fresh, alias)
		}
	}
	if fresh != nil {
		_ = tool("", "modprobe", append([]string{"-a", "-q"}, fresh...)...) // most have no driver here
	}
	return fresh != nil
}

func (d *devices) connect() {
	for _, path := range glob("/sys/class/net/*/device") {
		cable := filepath.Base(filepath.Dir(path))
		if id := cable + " " + sysfs(filepath.Dir(path), "ifindex"); !d.known[id] {
			d.known[id] = true
			// It ends when its device goes.
			go func() {
				_ = exec.Command("udhcpc", "-f", "-i", cable, "-s", "/etc/dhcp", "-A", "30", "-x", "hostname:vungxa").Run()
			}()
		}
	}
}

func (d *devices) mountSticks() {
	there := map[string]string{}
	for _, name := range drives() {
		if name != d.own && onUSB(name) {
			for _, path := range glob(blockDir+"/"+name, blockDir+"/"+name+"/"+name+"*") {
				there[filepath.Base(path)+" "+sysfs(blockDir, name, "diskseq")] = "/dev/" + filepath.Base(path)
			}
		}
	}
	for id, place := range d.mounted {
		if there[id] == "" {
			delete(d.mounted, id)
			if place != "" {
				d.screen.fail(errors.Join(unix.Unmount(place, unix.MNT_DETACH), os.Remove(place)))
			}
		}
	}
	for id, device := range there {
		if _, tried := d.mounted[id]; !tried {
			d.mounted[id] = d.mountStick(device)
		}
	}
}

func (d *devices) mountStick(device string) (place string) {
	for n := 1; n < 100 && place == ""; n++ {
		if free := fmt.Sprint(mediaDir+"/USB", n); os.Mkdir(free, 0o755) == nil {
			place = free
		}
	}
	owner := fmt.Sprintf("uid=%d,gid=%[1]d,umask=077", officer)
	for _, fs := range [][2]string{{"vfat", owner + ",flush"}, {"exfat", owner}} {
		// Without dirsync, a file that was just renamed is empty on a drive that is pulled out.
		if mount(device, place, fs[0], unix.MS_DIRSYNC|dataOnly, fs[1]) == nil {
			d.screen.say("Đã nhận %s.", "%s is plugged in.", filepath.Base(place))
			return place
		}
	}
	_ = os.Remove(place) // it is empty
	return ""
}

func sticks() []string { return glob(mediaDir + "/*") }

// drives returns the kernel's names of all disks and USB drives.
func drives() (names []string) {
	for _, path := range glob(blockDir + "/*/device") {
		name := filepath.Base(filepath.Dir(path))
		if bytesOf(name) > 0 && !strings.Contains(name, "boot") { // eMMC has small disks for firmware
			names = append(names, name)
		}
	}
	return names
}

func bytesOf(drive string) int64 {
	sectors, _ := strconv.ParseInt(sysfs(blockDir, drive, "size"), 10, 64) // 0 if it has gone
	return sectors * 512
}

func onUSB(drive string) bool {
	path, _ := os.Readlink(blockDir + "/" + drive)
	return strings.Contains(path, "/usb")
}

// table is a drive's partitions, as sfdisk tells them.
type table struct {
	name       string
	Partitions []struct{ Node, UUID, Name string }
}

// tableOf returns a drive's partition table, which is empty if it has none.
func tableOf(drive string) table {
	said := struct{ PartitionTable table }{table{name: drive}}
	if out, err := exec.Command("sfdisk", "--json", "/dev/"+drive).Output(); err == nil {
		_ = json.Unmarshal(out, &said)
	}
	return said.PartitionTable
}

func (t table) partition(name string) (device string, found bool) {
	for _, p := range t.Partitions {
		if p.Name == name {
			return p.Node, true
		}
	}
	return "", false
}

// sysfs returns the trimmed content of a file, or "" if it can't be read.
func sysfs(path ...string) string {
	b, _ := os.ReadFile(filepath.Join(path...))
	return strings.TrimSpace(string(b))
}

func glob(patterns ...string) (all []string) {
	for _, p := range patterns {
		found, _ := filepath.Glob(p) // fails for bad patterns alone
		all = append(all, found...)
	}
	return all
}

//go:build linux

package main

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"slices"
	"strings"
	"time"

	"golang.org/x/sys/unix"
)

// choice is an item of the console menu: the key to type, its Vietnamese and English labels, and the action it runs.
type choice struct {
	key, vi, en string
	do          func(*box)
}

// guarded makes a choice need an administrator's password on a protected box.
func guarded(do func(*box)) func(*box) { return func(b *box) { b.asAdministrator(do) } }

var (
	beforeOffice = []choice{
		{"1", "Lập văn phòng mới", "Set up a new office", (*box).found},
		{"2", "Vào văn phòng đã có", "Join an office", (*box).enter},
		{"3", "Khôi phục từ bản sao lưu", "Restore a backup", (*box).restore},
	}
	beforeProtection = []choice{
		{"4", "Bảo vệ hộp, để bắt đầu làm việc", "Protect the box, so that it can work", guarded((*box).finishFounding)},
	}
	withOffice = []choice{
		{"1", "Thêm máy", "Add a machine", guarded((*box).invite)},
		{"2", "Mã đăng nhập", "Sign-in code", guarded((*box).signIn)},
		{"3", "Kết nối với tỉnh", "Join the province", guarded((*box).joinProvince)},
		{"4", "Bảo vệ hộp, hoặc đổi khóa", "Protect the box, or change its key", guarded((*box).protect)},
		{"5", "Cập nhật từ USB", "Update from a USB drive", guarded((*box).updateFromStick)},
		{"6", "Mở khóa", "Unlock", (*box).unlock},
		{"7", "Tờ khôi phục của văn phòng", "The office's recovery sheet", guarded((*box).officeSheet)},
	}
	// Turning the box off needs no password, since its power button does the same.
	always = []choice{
		{"8", "Đặt giờ", "Set the clock", guarded((*box).setClock)},
		{"9", "Tắt hộp", "Turn the box off", func(b *box) { b.down(unix.LINUX_REBOOT_CMD_POWER_OFF) }},
		{"e", "English", "Tiếng Việt", (*box).switchLanguage},
	}
)

var vietnam = time.FixedZone("", 7*60*60)

const clockLayout = "02/01/2006 15:04"

// menu runs the console menu for ever. It is redrawn when the box's address changes.
func (b *box) menu() {
	moved := addressChanges()
	for {
		choices, shown := currentChoices(), addresses()
		b.status(shown)
		for _, c := range choices {
			fmt.Fprintf(b, "    %s  %s\n", c.key, b.text(c.vi, c.en))
		}
		b.say("Gõ một số rồi Enter:", "Type a number, then Enter:")
		typed := b.typed(moved, shown)
		if i := slices.IndexFunc(choices, func(c choice) bool { return c.key == typed }); i >= 0 {
			choices[i].do(b)
		}
	}
}

func currentChoices() []choice {
	switch {
	case !hasOffice():
		return slices.Concat(beforeOffice, always)
	case readMarks().AwaitsProtection:
		return slices.Concat(beforeProtection, always)
	}
	return slices.Concat(withOffice, always)
}

// typed returns the next line typed, or "" once the box's addresses differ from shown. moved signals their changes.
func (b *box) typed(moved <-chan struct{}, shown string) string {
	for addresses() == shown {
		select {
		case line := <-b.lines:
			return strings.ToLower(strings.TrimSpace(line))
		case <-moved:
		}
	}
	return ""
}

func (b *box) status(address string) {
	if address == "" {
		address = b.text("chưa có; hãy cắm dây mạng", "none yet; plug the cable in")
	}
	b.say("\nHộp Vùng Xa %s, %s\n  Địa chỉ: %s", "\nVùng Xa box %s, %s\n  Address: %s", version, time.Now().In(vietnam).Format(clockLayout), address)
	b.say("  Canh treo máy: %s", "  Watchdog: %s", b.watchdog.name)
	marks := readMarks()
	if marks.Practice {
		b.say("  Bản tập huấn, dữ liệu giả.", "  Practice: no real data.")
	}
	switch {
	case b.node.locked.Load() != nil:
		b.sayLocked()
	case marks.AwaitsProtection:
		b.say("  Hộp chỉ làm việc sau khi được bảo vệ. Hãy chọn số 4.",
			"  The box works only once it is protected. Choose 4.")
	case marks.Protected:
		b.say("  Hộp đã được bảo vệ.", "  The box is protected.")
	case hasOffice():
		says := protection().Says()
		fmt.Fprintln(b, " ", b.text(says.VI, says.EN))
	}
	b.tellOther()
}

func addresses() string {
	found, _ := net.InterfaceAddrs() // none is shown then
	var all []string
	for _, a := range found {
		if n, ok := a.(*net.IPNet); ok && n.IP.To4() != nil && !n.IP.IsLoopback() {
			all = append(all, n.IP.String())
		}
	}
	return strings.Join(all, ", ")
}

// addressChanges signals changes of IP address. Without netlink it never does, but Enter shows the address too.
func addressChanges() <-chan struct{} {
	moved := make(chan struct{}, 1)
	news, err := unix.Socket(unix.AF_NETLINK, unix.SOCK_DGRAM|unix.SOCK_CLOEXEC, unix.NETLINK_ROUTE)
	if err == nil && unix.Bind(news, &unix.SockaddrNetlink{Family: unix.AF_NETLINK, Groups: unix.RTMGRP_IPV4_IFADDR}) == nil {
		go func() {
			for {
				_, _ = unix.Read(news, make([]byte, 1))
				moved <- struct{}{}
			}
		}()
	}
	return moved
}

func (b *box) switchLanguage() { b.english.Store(!b.english.Load()) }

// talk runs one of the node's commands interactively, and reports whether it succeeded. The command reads input and
// then what is typed; typing x stops it.
func (b *box) talk(input string, args ...string) bool {
	ctx, stop := context.WithCancel(context.Background())
	defer stop()
	cmd := b.command(ctx, args...)
	cmd.Stdout, cmd.Stderr = b, b
	in, err := cmd.StdinPipe()
	if b.fail(err) || b.fail(cmd.Start()) {
		return false
	}
	ended := make(chan error)
	go func() { ended <- cmd.Wait() }()
	for {
		_, _ = io.WriteString(in, input) // it may have ended
		select {
		case err := <-ended:
			return err == nil
		case input = <-b.lines:
			if input += "\n"; strings.EqualFold(input, "x\n") {
				stop()
			}
		}
	}
}

// result runs one of the node's commands with --json and input, decodes its output into into, and reports success. Only
// its errors are shown: its advice is for a terminal.
func (b *box) result(into any, input string, args ...string) bool {
	b.say("Đang làm…", "Working…")
	cmd := b.command(context.Background(), append(args, "--json")...)
	cmd.Stdin, cmd.Stderr = strings.NewReader(input), b
	out, err := cmd.Output()
	return err == nil && !b.fail(json.Unmarshal(out, into))
}

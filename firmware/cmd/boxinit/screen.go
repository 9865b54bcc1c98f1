//go:build linux

package main

import (
	"bufio"
	"fmt"
	"os"
	"strings"
	"sync/atomic"

	"golang.org/x/sys/unix"
)

// screen is the monitor with its keyboard, and the serial console. Both show everything, and either may answer.
type screen struct {
	terminals []*os.File
	lines     chan string
	english   atomic.Bool
}

func openScreen() *screen {
	s := &screen{lines: make(chan string)}
	for _, name := range []string{"/dev/tty1", "/dev/ttyS0"} {
		if t, err := os.OpenFile(name, os.O_RDWR|unix.O_NOCTTY, 0); err == nil {
			s.terminals = append(s.terminals, t)
			go s.read(t)
		}
	}
	s.echo(true)
	if font, err := os.ReadFile("/etc/font.psf"); err == nil && glob("/sys/class/graphics/fb0") != nil {
		s.fail(tool(string(font), "loadfont")) // the kernel's own has no Vietnamese
	}
	return s
}

func (s *screen) read(terminal *os.File) {
	for {
		lines := bufio.NewScanner(terminal)
		for lines.Scan() {
			s.lines <- lines.Text()
		}
		if lines.Err() != nil { // else it was Ctrl-D
			return
		}
	}
}

// Write shows p on both the monitor and the serial console. It ignores a terminal that is missing.
func (s *screen) Write(p []byte) (int, error) {
	for _, t := range s.terminals {
		_, _ = t.Write(p)
	}
	return len(p), nil
}

func (s *screen) text(vi, en string) string {
	if s.english.Load() {
		return en
	}
	return vi
}

func (s *screen) say(vi, en string, args ...any) { fmt.Fprintf(s, s.text(vi, en)+"\n", args...) }

// fail shows err if it isn't nil, and reports whether it did.
func (s *screen) fail(err error) bool {
	if err != nil {
		s.say("Không làm được: %v", "That failed: %v", err)
	}
	return err != nil
}

func (s *screen) ask(vi, en string, args ...any) string {
	s.say(vi, en, args...)
	return strings.TrimSpace(<-s.lines)
}

func (s *screen) askSecret(vi, en string) string {
	s.echo(false)
	defer s.echo(true)
	s.say(vi, en)
	return <-s.lines
}

// clear wipes the screen and what has scrolled off it.
func (s *screen) clear() { fmt.Fprint(s, "\x1b[H\x1b[2J\x1b[3J") }

// echo turns echoing on or off. It also keeps a stray Ctrl-S from blocking all output.
func (s *screen) echo(on bool) {
	for _, t := range s.terminals {
		raw, err := t.SyscallConn()
		if err != nil {
			continue
		}
		_ = raw.Control(func(fd uintptr) {
			if mode, err := unix.IoctlGetTermios(int(fd), unix.TCGETS); err == nil {
				mode.Iflag = mode.Iflag&^unix.IXON | unix.IUTF8
				if mode.Lflag &^= unix.ECHO; on {
					mode.Lflag |= unix.ECHO
				}
				_ = unix.IoctlSetTermios(int(fd), unix.TCSETS, mode)
			}
		})
	}
}

// Package child runs the PC's node as a child process of the desktop window, and keeps it running.
//
// The two talk through the child's standard input and output, which no other program can write to. The window can
// therefore trust the address that it is given, and a password never goes to another program that listens on this
// machine. The child logs to a file rather than a pipe. A pipe would close with the window, and the next log message
// would then kill the node while it is closing its store.
package child

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// Node is a node's program and the place of its data.
type Node struct {
	Program string
	Home    string // holds the node's directory, "office", and its messages, "log"
	English bool
}

// Told is one message of a node: its page, its question or its office's status.
type Told struct {
	Page   string // it listens at this address
	Locked bool   // the page only unlocks or sets up the machine
	Ask    bool   // it waits for the password of its store, as a line of its input
	Office *Office
}

// Office is the status of a running node. Older nodes report none.
type Office struct {
	Main        bool `json:"main"` // this is the office's main machine
	Protected   bool `json:"protected"`
	OfficeHours bool `json:"office_hours"`
	Unsent      bool `json:"unsent"` // some saves or files have reached no other machine
}

// Run runs the node until ctx ends, and then waits until it has closed. The node also closes if the program quits
// meanwhile. If the node ends before ctx does, the error says why.
func (n Node) Run(ctx context.Context, told func(Told), answers <-chan string) error {
	if err := os.MkdirAll(n.Home, 0o700); err != nil {
		return fmt.Errorf("make the folder for the office: %w", err)
	}
	log, size, err := openLog(filepath.Join(n.Home, "log"))
	if err != nil {
		return fmt.Errorf("open the node's log: %w", err)
	}
	defer log.Close()
	cmd := exec.Command(n.Program, "run", "--json", "--until-eof", "--ask", "--lang", n.language(), "--dir", n.office())
	cmd.Stderr = log
	apart(cmd)
	in, err := cmd.StdinPipe()
	if err != nil {
		return err
	}
	out, err := cmd.StdoutPipe()
	if err != nil {
		return err
	}
	if err := cmd.Start(); err != nil {
		return fmt.Errorf("start the node: %w", err)
	}
	ended := make(chan error, 1)
	go func() {
		listen(out, told)
		ended <- cmd.Wait()
	}()
	for {
		select {
		case <-ctx.Done():
			_ = in.Close() // or it has ended already
			<-ended        // Its log has any error.
			return nil
		case answer := <-answers:
			if _, err := io.WriteString(in, answer+"\n"); err != nil {
				continue // it has just ended, and says why
			}
		case err := <-ended:
			return lastWords(log.Name(), size, err)
		}
	}
}

// logMax is the size from which a log begins anew, in bytes.
const logMax = 1 << 20

// openLog opens a log to add to it: another node may be writing to it still.
func openLog(name string) (log *os.File, size int64, err error) {
	if i, err := os.Stat(name); err == nil && i.Size() <= logMax {
		size = i.Size()
	} else if err == nil {
		if err := os.Truncate(name, 0); err != nil {
			return nil, 0, err
		}
	}
	log, err = os.OpenFile(name, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
	return log, size, err
}

func (n Node) language() string {
	if n.English {
		return "en"
	}
	return "vi"
}

// listen reads what the node says until it ends. It ignores what later versions may add.
func listen(out io.Reader, told func(Told)) {
	lines := bufio.NewScanner(out)
	for lines.Scan() {
		var says struct {
			URL, Setup, Ask string
			Locked          bool
			Office          *Office
		}
		if json.Unmarshal(lines.Bytes(), &says) != nil {
			continue
		}
		for _, page := range []string{says.URL, says.Setup} {
			if isOwn(page) {
				told(Told{Page: page, Locked: says.Locked || says.Setup != ""})
			}
		}
		if says.Office != nil {
			told(Told{Office: says.Office})
		}
		if says.Ask == "password" {
			told(Told{Ask: true})
		}
	}
	_, _ = io.Copy(io.Discard, out) // after a line too long: the node must not wait for a reader
}

// isOwn tells whether an address is on this machine.
func isOwn(page string) bool {
	u, err := url.Parse(page)
	return err == nil && u.Scheme == "http" && net.ParseIP(u.Hostname()).IsLoopback()
}

// tellMax is how much of a node's last words people are shown, in bytes.
const tellMax = 2000

// lastWords is why a node has ended, by the last lines of its log, in which it began at
// size.
func lastWords(log string, size int64, ended error) error {
	b, err := os.ReadFile(log)
	if err != nil {
		return errors.Join(ended, err)
	}
	said := string(b[min(size, int64(len(b))):])
	if i := strings.LastIndex(said, "vungxa: "); i >= 0 {
		said = said[i+len("vungxa: "):]
	}
	said = string(bytes.ToValidUTF8([]byte(said[max(0, len(said)-tellMax):]), nil))
	if said = strings.TrimSpace(said); said == "" {
		return errors.Join(errors.New("the node has ended and gives no reason"), ended)
	}
	return errors.New(said)
}

// Running is the page of the node if it runs already, else "".
func (n Node) Running() string {
	cmd := exec.Command(n.Program, "signin", "--page", "--json", "--dir", n.office())
	apart(cmd)
	b, err := cmd.Output()
	var link struct {
		SignIn string `json:"sign_in"`
	}
	if err != nil || json.Unmarshal(b, &link) != nil || !isOwn(link.SignIn) {
		return ""
	}
	page, _, _ := strings.Cut(link.SignIn, "#") // never with a code that signs in
	return page
}

func (n Node) office() string { return filepath.Join(n.Home, "office") }

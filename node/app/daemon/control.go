package daemon

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"github.com/vungxa/vungxa/internal/atomicfile"
	"github.com/vungxa/vungxa/node/storage/datadir"
)

// Control is control.json, by which the command line finds a running node. Only the user
// who runs the node can read it.
type Control struct {
	URL    string `json:"url"`    // the address of the node's page
	Secret string `json:"secret"` // the bearer token of the command line's endpoint
}

func newSecret(rand io.Reader) (string, error) {
	b := make([]byte, 32)
	if _, err := io.ReadFull(rand, b); err != nil {
		return "", fmt.Errorf("draw a secret: %w", err)
	}
	return base64.RawURLEncoding.EncodeToString(b), nil
}

func (d *Daemon) writeControl() error {
	d.control.URL = d.URL()
	b, err := json.Marshal(d.control)
	if err != nil {
		return err
	}
	name := filepath.Join(d.dir, datadir.FileControl)
	d.onRelease(d.removeControl)
	if held, _ := os.ReadFile(name); bytes.Equal(held, b) { // It has outlasted a reopening.
		return nil
	}
	if err := removeIfExists(name); err != nil { // A killed node may have left it.
		return err
	}
	return d.orLater(func() error { return atomicfile.WriteFile(name, b) })
}

func (d *Daemon) removeControl() error {
	return removeIfExists(filepath.Join(d.dir, datadir.FileControl))
}

// ReadControl returns the control file of the node that runs in a directory, or nil if there is none. A killed node
// leaves its file behind, which the caller notices when nothing answers.
func ReadControl(dir string) (*Control, error) {
	b, err := os.ReadFile(filepath.Join(dir, datadir.FileControl))
	if errors.Is(err, os.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read control.json: %w", err)
	}
	c := &Control{}
	if err := json.Unmarshal(b, c); err != nil {
		return nil, fmt.Errorf("read control.json: %w", err)
	}
	return c, nil
}

// Running returns the control file of the node that runs in a directory, or nil if none does. It fails if another
// command is using the directory.
func Running(dir string) (*Control, error) {
	if _, err := datadir.ReadConfig(dir); err != nil {
		return nil, err // Checked first, so that locking creates no directory for a mistyped name.
	}
	unlock, held := datadir.Lock(dir)
	if held == nil {
		return nil, unlock()
	}
	c, err := ReadControl(dir)
	if err != nil || c == nil {
		return nil, errors.Join(held, err)
	}
	return c, nil
}

// removeIfExists is like os.Remove, but a missing file is no error.
func removeIfExists(name string) error {
	if err := os.Remove(name); !errors.Is(err, os.ErrNotExist) {
		return err
	}
	return nil
}

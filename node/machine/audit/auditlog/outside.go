package auditlog

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/base/loop"
	"github.com/vungxa/vungxa/node/feature/audit"
	"github.com/vungxa/vungxa/node/storage/store"
)

// waitingPrefix begins the name of an empty file in a data directory. The rest of the name is an event: a sortable
// time, "=", and its fields as a URL's query. So the node can read it even if root has run the command.
const waitingPrefix = "audit-event."

// Outside records commands that must work while the store is locked, damaged or in use, such as those on the province's
// key. Their events wait in the data directory for [Collect].
type Outside struct {
	Dir  string
	User string // who works at the command line
	Now  func() time.Time
}

// Run records a command before it begins, and again if it fails. A disk that takes no writes doesn't stop the command,
// which may be the rescue.
func (o Outside) Run(command string, run func() error) error {
	if err := o.leave(audit.Command, command); err != nil {
		return err
	}
	if err := run(); err != nil {
		return errors.Join(err, o.leave(audit.Failed, command))
	}
	return nil
}

func (o Outside) leave(kind, command string) error {
	now := o.Now()
	event := url.Values{
		"kind": {kind}, "by": {o.User}, "command": {command}, "at": {now.In(deadline.Vietnam).Format("15:04 02/01/2006")},
	}
	name := fmt.Sprintf("%s%020d=%s", waitingPrefix, now.UnixNano(), event.Encode())
	err := errors.Join(os.WriteFile(filepath.Join(o.Dir, name), nil, 0o600), osfile.SyncDir(o.Dir))
	diskFails := osfile.IsError(err, syscall.ENOSPC) || osfile.IsError(err, syscall.EROFS) ||
		osfile.IsError(err, syscall.EIO)
	if err != nil && !diskFails {
		return fmt.Errorf("note the command for the audit log: %w", err)
	}
	return nil
}

// Collect moves the events that wait in dir into the audit log, the oldest first. A crash may record one twice.
func Collect(ctx context.Context, dir string, log *audit.Log) error {
	files, err := os.ReadDir(dir)
	if err != nil {
		return err
	}
	for _, file := range files {
		if !strings.HasPrefix(file.Name(), waitingPrefix) {
			continue
		}
		_, query, _ := strings.Cut(file.Name(), "=")
		event, err := url.ParseQuery(query)
		if err == nil {
			err = log.Note(ctx, audit.Act{
				Kind: event.Get("kind"), By: event.Get("by"), About: "vungxa " + event.Get("command"),
				Why: Collected + event.Get("at"),
			})
		}
		if err == nil {
			err = osfile.Remove(filepath.Join(dir, file.Name()))
		}
		if err != nil {
			return fmt.Errorf("record %s: %w", file.Name(), err)
		}
	}
	return nil
}

// CollectLoop runs [Collect] at a start and every minute. Events keep waiting while the store takes no writes.
func CollectLoop(dir string, log *audit.Log) loop.Loop {
	return loop.Loop{Name: "auditlog.collect", Every: time.Minute, InStep: true, Run: func(ctx context.Context) error {
		return store.IgnoreReadOnly(Collect(ctx, dir, log))
	}}
}

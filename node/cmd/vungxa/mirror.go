package main

import (
	"context"
	"os"
	"time"

	"github.com/vungxa/vungxa/internal/osfile"
	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/api/client"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/machine/postgres"
)

// This file keeps an export to PostgreSQL going while the node and the database come and go.

// runningNode sends jobs to a node across its restarts. It never takes the directory's lock, which would keep the node
// from starting.
type runningNode struct {
	*console
	dir      string
	admitted client.Door
}

func (n *runningNode) do(ctx context.Context, job string, request, result any) error {
	running, err := daemon.ReadControl(n.dir)
	if err != nil {
		return err
	}
	fresh := running != nil && running.Secret != n.admitted.Secret
	if fresh {
		if n.admitted, err = n.door(ctx, running, "database"); err != nil {
			n.admitted = client.Door{}
		}
	}
	if running != nil && err == nil {
		err = n.admitted.Do(ctx, job, request, nil, result)
	}
	switch code := node.CodeOf(err); {
	case running == nil || code == node.Unauthenticated: // It is locked, or has just started with another secret.
		return node.Errorf(node.Unavailable, "Nút trong %s không chạy.", "the node in %s is not running", n.dir)
	case code == node.Forbidden && !fresh: // The grant may have expired while the database was away.
		n.admitted = client.Door{}
		return n.do(ctx, job, request, result)
	}
	return err
}

// mirrorReporter tells the node that its export runs, and how the database is.
type mirrorReporter struct {
	source *runningNode
	now    func() time.Time
	last   postgres.Report
	sentAt time.Time
}

// send reports a change at once, and otherwise twice a minute at most. It returns only a refusal of the credentials.
// After another error the export goes on: the report is repeated, and the node notices if none arrives.
func (r *mirrorReporter) send(ctx context.Context, failure string) error {
	if failure == r.last.Failure && r.now().Sub(r.sentAt) < 30*time.Second {
		return nil
	}
	r.last.Failure, r.sentAt = failure, time.Time{}
	err := r.source.do(ctx, postgres.JobReport, r.last, &struct{}{})
	if err == nil {
		r.sentAt = r.now()
	} else if node.CodeOf(err) == node.Forbidden {
		return err
	}
	return nil
}

// keepInStep tries again after what may pass, and says each reason once.
func keepInStep(ctx context.Context, source *runningNode, e *postgres.Export, now func() time.Time) error {
	const shortest, longest = time.Second / 2, 30 * time.Second
	pause, said, tell, ask := shortest, "", e.InStep, e.Ask
	reporter := mirrorReporter{source: source, now: now, last: postgres.Report{Database: e.Target.String()}}
	var nodeErr error
	e.Ask = func(ctx context.Context, o postgres.Order) (page postgres.Page, _ error) {
		if page, nodeErr = ask(ctx, o); nodeErr == nil {
			nodeErr = reporter.send(ctx, reporter.last.Failure) // A database that answers may still refuse to write.
		}
		return page, nodeErr
	}
	e.InStep = func(done postgres.Done) {
		pause, said = shortest, ""
		nodeErr = reporter.send(ctx, "")
		tell(done)
	}
	for {
		nodeErr = nil
		err := e.Run(ctx)
		if ctx.Err() != nil {
			return nil
		}
		why, failure := explain(source.console, err), ""
		if nodeErr == nil && !postgres.IsBusy(err) {
			failure = why
		}
		if node.CodeOf(nodeErr) != node.Forbidden {
			nodeErr = reporter.send(ctx, failure)
		}
		if nodeErr != nil {
			return needsToken(source.dir, nodeErr)
		}
		if code := node.CodeOf(err); code != node.Unavailable && code != node.ReadOnly {
			return err
		}
		if why != said {
			said = why
			source.warn("Sẽ thử lại: %s", "Will try again: %s", why)
		}
		select {
		case <-time.After(pause):
			pause = min(2*pause, longest)
		case <-ctx.Done():
			return nil
		}
	}
}

// tokenError tells systemd not to start the service again, since each attempt would add to the audit log.
type tokenError struct{ error }

func (e tokenError) Unwrap() error { return e.error }

// needsToken adds to a node's refusal what a service of systemd needs.
func needsToken(dir string, refusal error) error {
	if os.Getenv(credentialsVariable) == "" {
		return refusal
	}
	steps := "\n  runuser -u vungxa -- vungxa token new postgres --commands postgres --dir " + osfile.Quote(dir) +
		" >/etc/credstore/" + tokenCredential + "\n  systemctl restart vungxa-postgres"
	reason := node.Reason(refusal)
	return tokenError{&node.Error{Code: node.Forbidden, Message: node.Textf(
		"%s\nDịch vụ cần mã truy cập mới, như sau mỗi lần khôi phục. Hãy chạy bằng root:%s",
		"%s\nThe service needs a new token, as it does after every restore. Run as root:%s", reason, steps)}}
}

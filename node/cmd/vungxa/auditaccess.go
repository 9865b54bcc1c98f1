package main

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/machine/audit/accesslog"
)

// runAccess lists the access log, and verifies that nobody has changed it.
func (a auditCmd) runAccess(ctx context.Context, c *console) error {
	show := func(line accesslog.AccessLine) error {
		if a.JSON {
			return json.NewEncoder(c.out).Encode(line)
		}
		c.say("%s", "%s", accessText(c, line))
		return nil
	}
	stopped := func(d *daemon.Daemon) (accesslog.Result, error) {
		return d.AuditAccess(ctx, a.Days, func(line any) error { return show(line.(accesslog.AccessLine)) })
	}
	at := atNode{ctx: ctx, console: c, dir: a.Dir, unlock: a.unlock, open: daemon.OpenStored}
	result, err := ask(at, "audit-access", accesslog.Request{Days: a.Days}, stopped, func(b json.RawMessage) error {
		var line accesslog.AccessLine
		if err := json.Unmarshal(b, &line); err != nil {
			return err
		}
		return show(line)
	})
	if err != nil {
		return err
	}
	if a.JSON {
		if err := json.NewEncoder(c.out).Encode(result); err != nil {
			return err
		}
	}
	for _, finding := range result.Findings {
		c.warn("%s", "%s", c.text(finding))
	}
	if len(result.Findings) > 0 {
		c.warn("Nhật ký truy cập đã bị sửa. Hãy báo tỉnh, và giữ nguyên máy này.",
			"The access log was tampered with. Tell the province, and leave this machine as it is.")
		return errDamage
	}
	if !a.JSON {
		c.say("%d dòng, đúng như khi được ghi.", "%d lines, as they were written.", result.Lines)
	}
	return nil
}

func accessText(c *console, line accesslog.AccessLine) string {
	words := []string{
		time.UnixMilli(line.AtMS).In(deadline.Vietnam).Format(time.DateTime), cmp.Or(c.who(line.Officer), "?"),
		c.text(node.Text(line.What)), c.text(node.Text(line.About)), line.Record, line.Operation,
	}
	if line.Restricted {
		words = append(words, c.text(node.Text{VI: "hạn chế", EN: "restricted"}))
	}
	if line.Repeats > 0 {
		words = append(words, fmt.Sprintf("×%d", line.Repeats+1))
	}
	return strings.Join(slices.DeleteFunc(words, func(word string) bool { return word == "" }), " · ")
}

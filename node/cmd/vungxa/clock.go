package main

import (
	"context"
	"encoding/json"
	"strings"
	"time"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/app/daemon"
	"github.com/vungxa/vungxa/node/base/deadline"
	"github.com/vungxa/vungxa/node/machine/timekeeper"
)

type clockCmd struct {
	Confirm bool   `xor:"answer" help:"The system's clock is right." vi:"Đồng hồ của máy đang đúng."`
	Set     string `xor:"answer" placeholder:"TIME" help:"The time in Vietnam now." vi:"Ngày giờ Việt Nam lúc này."`
	inspectFlags
}

// Run confirms or corrects the node's time if a flag says so, and shows it.
func (k clockCmd) Run(ctx context.Context, c *console) error {
	request := timekeeper.Request{Confirm: k.Confirm}
	if k.Set != "" {
		t, err := parseOfficeTime(k.Set)
		if err != nil {
			return err
		}
		request.Set = &t
	}
	at := atNode{ctx: ctx, console: c, dir: k.Dir, unlock: k.unlock, open: daemon.OpenOffice}
	stopped := func(d *daemon.Daemon) (timekeeper.ClockState, error) { return d.Timekeeper().Command(ctx, request) }
	state, err := ask(at, timekeeper.Job, request, stopped, nil)
	if err != nil || k.JSON {
		return firstOf(err, func() error { return json.NewEncoder(c.out).Encode(state) })
	}
	show := func(ms int64) string { return time.UnixMilli(ms).In(deadline.Vietnam).Format("02/01/2006 15:04") }
	c.say("Giờ của Vùng Xa:  %s", "Vùng Xa's time:     %s", show(state.NowMS))
	c.say("Đồng hồ của máy:  %s", "The system's clock: %s", show(state.SystemMS))
	if peer := state.Peer; peer != nil {
		c.say("Máy khác:         %s (%s)", "Another machine:    %s (%s)", show(peer.TimeMS), peer.Name)
	}
	if state.Doubt != "" {
		c.say("Ngày giờ chưa chắc đúng. Nếu đồng hồ của máy đúng, hãy thêm --confirm; nếu sai, thêm --set %q.",
			"The time is in doubt. Add --confirm if the system's clock is right, and otherwise --set %q.",
			"DD/MM/YYYY HH:MM")
	} else if state.NowMS != state.SystemMS {
		c.say("Vùng Xa đang không theo đồng hồ của máy. Hãy xem lại ngày và năm; --confirm quay về đồng hồ đó.",
			"Vùng Xa isn't following the system's clock. Check the day and the year; --confirm returns to that clock.")
	}
	return nil
}

func parseOfficeTime(text string) (time.Time, error) {
	for _, layout := range []string{"2/1/2006 15:04", "2006-01-02 15:04", "2006-01-02T15:04", time.RFC3339} {
		if t, err := time.ParseInLocation(layout, strings.TrimSpace(text), deadline.Vietnam); err == nil {
			return t, nil
		}
	}
	return time.Time{}, node.Errorf(node.Invalid, `Hãy ghi cả ngày và giờ, ví dụ --set "30/12/2026 08:15".`,
		`give both the day and the hour, such as --set "30/12/2026 08:15"`)
}

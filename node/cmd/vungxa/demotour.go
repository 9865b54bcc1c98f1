package main

import (
	"cmp"
	"context"
	"encoding/json"
	"net"

	"github.com/vungxa/vungxa/node/app/demo"
	"github.com/vungxa/vungxa/node/machine/maintenance"
)

// listenTour opens the tour's port. It returns nil without --tour, and for a demo that was made without it.
func (r demoCmd) listenTour(c *console) (net.Listener, error) {
	made, err := demo.Ready(r.Dir)
	if !r.Tour || err != nil {
		return nil, err
	}
	if made {
		hasTour, err := demo.HasTour(r.Dir)
		if err == nil && !hasTour && !r.JSON {
			c.say("Bộ dùng thử ở %s không có phần tham quan. Muốn có, hãy xóa thư mục đó hoặc chọn --dir khác.",
				"The demo in %s was made without the tour. For the tour, remove it or choose another --dir.", r.Dir)
		}
		if !hasTour {
			return nil, err
		}
	}
	return demo.ListenTour(r.Listen)
}

// tour prints the link of the tour's first page, and serves that while the demo is made and started.
func (r demoCmd) tour(ctx context.Context, c *console) error {
	maintenance.ShareProcess()
	if err := demo.Free(r.Listen); err != nil {
		return err
	}
	tour, err := demo.OpenTour(r.Dir, options(c, nil))
	if err != nil {
		return err
	}
	link := tour.Link(r.tourPort)
	if !r.JSON {
		// Someone who reads no Vietnamese doesn't know of --lang yet.
		c.say("Hãy mở liên kết này (open this link):\n\n    %s\n\nNhấn Ctrl-C để dừng (press Ctrl-C to stop).",
			"Open this link:\n\n    %s\n\nPress Ctrl-C to stop.", link)
	}
	if made, err := demo.Ready(r.Dir); err != nil {
		return err
	} else if !made {
		r.announceMaking(c)
	}
	return r.inProcess(ctx, c, func(ctx context.Context, g *nodeGroup) error {
		g.Go(func() error { return tour.Serve(ctx, r.tourPort) })
		if err := tour.Start(ctx, r.order(), r.Listen, g.start); err != nil {
			return cmp.Or(ctx.Err(), err) // Any request may fail while the nodes stop.
		}
		if r.JSON {
			return json.NewEncoder(c.out).Encode(map[string]any{"nodes": g.nodes, "tour": link})
		}
		c.say("Mọi máy đã sẵn sàng (all machines are ready).", "All machines are ready.")
		return nil
	})
}

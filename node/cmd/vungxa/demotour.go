package main

import (
	"context"
	"encoding/json"
	"net"

	"github.com/vungxa/vungxa/node/demo"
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

func (r demoCmd) serveTour(ctx context.Context, c *console, nodes []opened) error {
	return demo.ServeTour(ctx, r.Dir, r.tourPort, options(c, nil), func(link string) error {
		if r.JSON {
			return json.NewEncoder(c.out).Encode(map[string]any{"nodes": nodes, "tour": link})
		}
		// Someone who reads no Vietnamese doesn't know of --lang yet.
		c.say("\nBản dùng thử đã sẵn sàng. Hãy mở liên kết này (open this link):\n\n    %s\n\n"+
			"Nhấn Ctrl-C để dừng (press Ctrl-C to stop).",
			"\nThe demo is ready. Open this link:\n\n    %s\n\nPress Ctrl-C to stop.", link)
		return nil
	})
}

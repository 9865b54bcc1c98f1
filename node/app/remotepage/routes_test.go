package remotepage

import (
	"context"
	"testing"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/route"
)

func TestOnlyABrowserAtTheMachineOpensAnotherPage(t *testing.T) {
	for name, ctx := range map[string]context.Context{
		"through a proxy":      route.WithProxy(t.Context()),
		"from another machine": route.WithVisit(t.Context()),
	} {
		if _, err := new(Service).serveVisit(ctx, route.Caller{}, &visitInput{}); node.CodeOf(err) != node.Unavailable {
			t.Errorf("%s: got %v", name, err)
		}
	}
}

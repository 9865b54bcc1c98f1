package findings

import (
	"context"
	"slices"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/feature/route"
	"github.com/vungxa/vungxa/node/records/schema"
)

// ForAdministrators returns the Check of a choice that changes the office's settings.
func ForAdministrators(pack *schema.Pack) func(context.Context, route.Caller) error {
	return func(_ context.Context, caller route.Caller) error {
		if slices.Contains(pack.Rights(caller.Officer.Roles), schema.Manage) {
			return nil
		}
		return node.Errorf(node.Forbidden, "Việc này do người quản trị quyết định.", "an administrator decides this")
	}
}

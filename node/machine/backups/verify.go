package backups

import (
	"context"

	"github.com/vungxa/vungxa/node"
	"github.com/vungxa/vungxa/node/base/trouble"
	"github.com/vungxa/vungxa/node/machine/recovery"
	"github.com/vungxa/vungxa/node/storage/keyring"
)

// verify checks a running node. That has its keys in memory, so their file is read too.
func (s Service) verify(ctx context.Context, _ struct{}, send func(any) error) (recovery.Verified, error) {
	done, err := s.Node.Verify(ctx, func(f recovery.Finding) error { return send(f) })
	if err != nil {
		return done, err
	}
	if keys, err := keyring.Read(s.Node.Dir); err == nil && !keys.Damaged {
		return done, nil
	}
	done.Findings++
	return done, send(recovery.Finding{
		Part: "store", Kind: "keys", Do: trouble.Of(trouble.KeyFile).Advice,
		What: node.Text{VI: "Tệp khóa bị mất hoặc hỏng.", EN: "The key file is missing or damaged."},
	})
}
